import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { isLiteral, isReservedSubject, isSubject, isSubset, overlapBetween, subjectsOverlap } from './subjects.ts';

const token = fc.constantFrom('a', 'b', 'c', '*');
const pattern = fc
  .tuple(fc.array(token, { minLength: 1, maxLength: 4 }), fc.boolean())
  .map(([tokens, tail]) => [...tokens, ...(tail ? ['>'] : [])].join('.'));
const literal = fc
  .array(fc.constantFrom('a', 'b', 'c'), { minLength: 1, maxLength: 5 })
  .map((tokens) => tokens.join('.'));

/** Independent implementation of subject matching. */
function matches(subject: string, wide: string): boolean {
  const parts = wide.split('.').map((one) => (one === '*' ? '[^.]+' : one === '>' ? '.+' : one));
  return new RegExp(`^${parts.join('\\.')}$`).test(subject);
}

test.prop([pattern, pattern, literal])('two patterns that match the same subject overlap', (a, b, subject) => {
  if (matches(subject, a) && matches(subject, b)) expect(subjectsOverlap(a, b)).toBe(true);
});

test.prop([pattern, literal])('a pattern overlaps a subject if it matches it', (wide, subject) => {
  expect(subjectsOverlap(wide, subject)).toBe(matches(subject, wide));
  expect(isSubset(subject, wide)).toBe(matches(subject, wide));
});

test.prop([pattern, pattern, literal])(
  'a wider pattern matches everything a narrower one does',
  (narrow, wide, subject) => {
    expect(subjectsOverlap(narrow, wide)).toBe(subjectsOverlap(wide, narrow));
    if (isSubset(narrow, wide) && matches(subject, narrow)) expect(matches(subject, wide)).toBe(true);
  },
);

describe('a subject', () => {
  it.each(['a', 'a.b', '*', '>', 'a.*.b', 'a.>', '$KV.x.>', 'ü.*x', 'a>b'])('%s is valid', (text) => {
    expect(isSubject(text)).toBe(true);
  });
  it.each(['', '.', 'a.', '.a', 'a..b', 'a.>.b', 'a b', 'a.\tb', '>.a'])('%j is invalid', (text) => {
    expect(isSubject(text)).toBe(false);
  });
  it('is literal unless a whole token is a wildcard', () => {
    expect(['a*', '>a', 'a.b'].map(isLiteral)).toEqual([true, true, true]);
    expect(['a.*', '>', '*.a'].map(isLiteral)).toEqual([false, false, false]);
  });
  it('overlap between two lists is reported as the first overlapping pair', () => {
    expect(overlapBetween(['a', 'b.*'], ['c', 'b.x'])).toEqual({ own: 'b.*', other: 'b.x' });
    expect(overlapBetween(['a'], ['b'])).toBeNull();
  });
});

it('server-internal subjects are reserved, whatever their suffix', () => {
  expect(
    ['$JS.ACK.x', '$JS.FC.x.y', '$JS.leaf.API.INFO', '_R_.x', '_GR_.x', '$GR.x'].filter(isReservedSubject),
  ).toHaveLength(6);
  expect(['$JS', '$JS.x', '$JS.leaf.x', '$JSX.API', '_R.x', 'API.x', '$KV.ACK.x'].filter(isReservedSubject)).toEqual(
    [],
  );
});
