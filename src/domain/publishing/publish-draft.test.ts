import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { headerFault, publicationHeaders } from './publish.ts';
import {
  emptyDraft,
  faultsOf,
  isFaultless,
  isPublishable,
  publicationOf,
  publishManyArgsOf,
  type PublishDraft,
} from './publish-draft.ts';
import { matchesStreamSubjects } from './publish-subject.ts';

const draft = (part: Partial<PublishDraft>): PublishDraft => ({ ...emptyDraft, subject: 'foo', ...part });
const faults = (part: Partial<PublishDraft>) => faultsOf(draft(part)).fields;
const numerous = (part: Partial<PublishDraft>) => draft({ mode: 'many', ...part });

describe('a draft', () => {
  it('needs a subject without wildcards', () => {
    for (const subject of ['foo', 'a.b-c', '$KV.b.k', 'ü.日本']) expect(isPublishable(subject)).toBe(true);
    const none = ['', '.', 'a.', '.a', 'a..b', 'a b', 'a\tb', 'a.*', '>', 'a.>', 'a\r\nb', '\ud800', 'x'.repeat(2049)];
    for (const subject of none) expect(isPublishable(subject)).toBe(false);
  });

  it('checks whether the stream listens on its subject', () => {
    expect(matchesStreamSubjects(['foo', 'a.*', 'b.>'], 'foo')).toBe(true);
    expect(matchesStreamSubjects(['a.*'], 'a.b')).toBe(true);
    expect(matchesStreamSubjects(['b.>'], 'b.c.d')).toBe(true);
    expect(matchesStreamSubjects(['foo', 'a.*', 'b.>'], 'a.b.c')).toBe(false);
    expect(matchesStreamSubjects([], 'foo')).toBe(false);
  });

  it('reports invalid fields, checking only those of its mode', () => {
    expect(isFaultless(faultsOf(draft({})))).toBe(true);
    expect(faults({ subject: 'a b' })).toEqual({ subject: 'subject' });
    expect(faults({ lastSequence: '-1', lastSubjectSequence: 'x', ttl: '0' })).toEqual({
      lastSequence: 'number',
      lastSubjectSequence: 'number',
      ttl: 'ttl',
    });
    expect(faults({ mode: 'many', lastSequence: '-1', ttl: 'x' })).toEqual({});
    expect(faults({ mode: 'many', count: '0', every: '-1', from: '' })).toEqual({
      count: 'count',
      every: 'number',
      from: 'number',
    });
    expect(faults({ mode: 'many', count: '1000001' })).toEqual({ count: 'count' });
    expect(
      faultsOf(
        draft({
          headers: [
            { name: ' X ', value: '' },
            { name: 'a b', value: '' },
          ],
        }),
      ).headers,
    ).toEqual([null, 'name']);
  });

  it('converts to the publication that was typed', () => {
    const typed = draft({
      ...{ body: 'ü', headers: [{ name: ' X ', value: 'y' }], id: 'i', ttl: '30s' },
      ...{ lastSequence: ' 7 ', lastSubjectSequence: '18446744073709551' },
    });
    expect(publicationOf(typed)).toEqual({
      subject: 'foo',
      body: new Uint8Array([0xc3, 0xbc]),
      headers: [['X', 'y']],
      id: 'i',
      lastSequence: 7,
      lastSubjectSequence: 18446744073709551n,
      ttl: 30,
    });
    const body = new Uint8Array([1]);
    const file = { name: 'f', size: 1, content: { ok: true, value: body } } as const;
    expect(publicationOf(draft({ body: 'x', file, ttl: 'Never' }))).toMatchObject({ body, ttl: 'never' });
  });

  it.each(['reading', 'tooLarge', 'unreadable'] as const)(
    'does not fall back to its text while its file is %s',
    (error) => {
      const file = { name: 'f', size: 1, content: { ok: false, error } } as const;
      expect(faultsOf(draft({ body: 'x', file })).fields).toEqual({ file: 'file' });
    },
  );

  it('for multiple messages is a template with a count and an interval', () => {
    const typed = draft({ mode: 'many', body: '{{n}}', from: '5', count: '10', every: '0', id: 'x{{n}}' });
    expect(publishManyArgsOf(typed)).toEqual({
      ...{ subject: 'foo', body: '{{n}}', headers: [], id: 'x{{n}}' },
      ...{ from: 5, count: 10, every: 0 },
    });
  });
});

describe('a draft field is valid up to its limit and no further', () => {
  it.each<[string, Partial<PublishDraft>, Partial<PublishDraft>]>([
    ['subject', { subject: 'x'.repeat(2_048) }, { subject: 'x'.repeat(2_049) }],
    ['subject', { subject: '漢'.repeat(682) + 'xx' }, { subject: '漢'.repeat(683) }],
    ['subject', { subject: 'a*b.c>' }, { subject: 'a.*.c' }],
    ['subject', { subject: 'a.\u00a0' }, { subject: 'a.\u0085' }],
    ['lastSequence', { lastSequence: ' 0 ' }, { lastSequence: '-0' }],
    ['lastSequence', { lastSequence: '9'.repeat(19) }, { lastSequence: '1'.repeat(20) }],
    ['lastSequence', { lastSequence: '007' }, { lastSequence: '0x7' }],
    ['lastSubjectSequence', { lastSubjectSequence: '' }, { lastSubjectSequence: '1.0' }],
    ['lastSubjectSequence', { lastSubjectSequence: '1' }, { lastSubjectSequence: '١' }],
    ['ttl', { ttl: '1' }, { ttl: '0' }],
    ['ttl', { ttl: ' 999999999s ' }, { ttl: '1000000000' }],
    ['ttl', { ttl: 'NEVER' }, { ttl: 'nevers' }],
    ['ttl', { ttl: '5S' }, { ttl: '5m' }],
    ['ttl', { ttl: '' }, { ttl: 's' }],
    ['ttl', { ttl: '1' }, { ttl: '1.5' }],
    ['count', { mode: 'many', count: '1000000' }, { mode: 'many', count: '1000001' }],
    ['count', { mode: 'many', count: '1' }, { mode: 'many', count: '0' }],
    ['from', { mode: 'many', from: '0' }, { mode: 'many', from: '-1' }],
    ['from', { mode: 'many', from: '999999999' }, { mode: 'many', from: '1000000000' }],
    ['every', { mode: 'many', every: '0' }, { mode: 'many', every: '0.5' }],
  ])('%s', (field, good, bad) => {
    expect(faultsOf(draft(good))).toEqual({ fields: {}, headers: [] });
    expect(Object.keys(faultsOf(draft(bad)).fields)).toEqual([field]);
    expect(isFaultless(faultsOf(draft(bad)))).toBe(false);
  });

  it.each([
    ['X', '', null],
    ['!#$%&', 'ü: any 漢', null],
    ['~', '\t\u0000', null],
    ['X:', '', 'name'],
    ['X\u007f', '', 'name'],
    ['', 'x', 'name'],
    ['X', 'a\rb', 'value'],
    ['X', '\n', 'value'],
    ['nats-msg-id', '', 'reserved'],
    ['NATS-TTL', '', 'reserved'],
    ['Nats-Msg-Idx', '', null],
  ])('header %j with value %j: %s', (name, value, fault) => {
    expect(headerFault(name, value)).toBe(fault);
    expect(faultsOf(draft({ headers: [{ name: ` ${name} `, value }] })).headers).toEqual([fault]);
  });
});

describe('an arbitrary draft', () => {
  const text = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 6 }),
    fc.constantFrom('0', '7', ' 12 ', '9'.repeat(19), '30s', 'never', 'a.b', '{{n}}', 'X-Trace', 'Nats-TTL'),
  );
  const header = fc.record({ name: text, value: text });
  const any = fc.record({
    ...{ mode: fc.constantFrom('one' as const, 'many' as const), subject: text, body: text, file: fc.constant(null) },
    ...{ headers: fc.array(header, { maxLength: 2 }), id: text, lastSequence: text, lastSubjectSequence: text },
    ...{ ttl: text, from: text, count: text, every: text, type: fc.constant('') },
  });

  test.prop([any])('is either invalid or sent as typed', (typed) => {
    const faults = faultsOf(typed);
    expect(faults.headers).toHaveLength(typed.headers.length);
    if (!isFaultless(faults)) return;
    expect(isPublishable(typed.subject)).toBe(true);
    if (typed.mode === 'many') {
      const { from, count, every } = publishManyArgsOf(typed);
      expect([from, count, every]).toEqual([typed.from, typed.count, typed.every].map(Number));
      return;
    }
    const publication = publicationOf(typed);
    expect(new TextDecoder('utf-8', { ignoreBOM: true }).decode(publication.body)).toBe(typed.body);
    const sent = new Map(publicationHeaders({ name: 'S', republish: null }, publication));
    expect(BigInt(sent.get('Nats-Expected-Last-Sequence') ?? 0)).toBe(BigInt(typed.lastSequence.trim()));
    expect(BigInt(sent.get('Nats-Expected-Last-Subject-Sequence') ?? 0)).toBe(BigInt(typed.lastSubjectSequence.trim()));
    expect(sent.get('Nats-TTL') ?? '').toMatch(/^(|never|[1-9]\d*s)$/);
    for (const [name, value] of publication.headers) expect(headerFault(name, value)).toBeNull();
  });

  test.prop([fc.array(fc.string({ unit: 'binary', maxLength: 3 }), { maxLength: 4 })])(
    'has a subject matched by the full wildcard and by itself',
    (tokens) => {
      const subject = tokens.join('.');
      if (!isPublishable(subject)) return;
      const parts = subject.split('.');
      expect(matchesStreamSubjects(['>'], subject)).toBe(true);
      expect(matchesStreamSubjects([subject], subject)).toBe(true);
      expect(matchesStreamSubjects([parts.map(() => '*').join('.')], subject)).toBe(true);
      expect(matchesStreamSubjects([`${subject}.>`], subject)).toBe(false);
      expect(matchesStreamSubjects([`${subject}.*`, `*.${subject}`], subject)).toBe(false);
    },
  );

  it('uses default numbers when nothing is typed', () => {
    expect(isFaultless(faultsOf(numerous({})))).toBe(true);
    expect(publishManyArgsOf(numerous({}))).toMatchObject({ from: 1, count: 60, every: 1_000 });
    expect(publicationOf(draft({}))).toMatchObject({ id: null, lastSequence: null, ttl: null });
    // Zero means nothing is stored yet, which differs from having no expectation.
    expect(publicationOf(draft({ lastSequence: '0' })).lastSequence).toBe(0);
  });
});
