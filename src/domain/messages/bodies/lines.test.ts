import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { jsonLines } from './json-lines.ts';
import { initialFolds, LineWriter, TooLarge, visibleLines, type BodyLine } from './lines.ts';
import { valueLines } from './value-lines.ts';

const openings = (lines: readonly BodyLine[]) =>
  lines.flatMap(({ content }, index) => (content.kind === 'open' ? [{ index, ...content }] : []));
const nested = (depth: number) => `${'['.repeat(depth)}${']'.repeat(depth)}`;

describe('the lines of a value', () => {
  test.prop([fc.json({ maxDepth: 6 })])(
    'close each bracket at the same depth and have the right number of children',
    (text) => {
      const lines = jsonLines(text) ?? [];
      for (const { index, close, size, bracket } of openings(lines)) {
        const inner = lines.slice(index + 1, close);
        expect(lines[close]?.content).toEqual({ kind: 'close', bracket: bracket === '{' ? '}' : ']' });
        expect(lines[close]?.depth).toBe(lines[index]?.depth);
        const depth = (lines[index]?.depth ?? 0) + 1;
        expect(inner.filter((line) => line.depth === depth && line.content.kind !== 'close')).toHaveLength(size);
        expect(inner.every((line) => line.depth >= depth)).toBe(true);
      }
    },
  );

  it('are allowed up to exactly the display limit', () => {
    const writer = new LineWriter();
    for (let index = 0; index < 200_000; index += 1) writer.value(null, 'word', 'null');
    expect(() => {
      writer.value(null, 'word', 'null');
    }).toThrow(TooLarge);
    expect(jsonLines(`[${'1,'.repeat(199_997)}1]`)).toHaveLength(200_000);
    expect(jsonLines(`[${'1,'.repeat(199_998)}1]`)).toBeNull();
  });

  it('nest up to exactly 200 levels', () => {
    expect(jsonLines(nested(200))).toHaveLength(400);
    expect(jsonLines(nested(201))).toBeNull();
    const deep = (depth: number) => Array.from({ length: depth }).reduce<unknown>((inner) => [inner], null);
    expect(valueLines(deep(200))).toHaveLength(401);
    expect(valueLines(deep(201))).toBeNull();
  });

  it('are rejected immediately for nesting that would overflow the stack', () => {
    expect(jsonLines(nested(300_000))).toBeNull();
    expect(jsonLines('['.repeat(200_000))).toBeNull();
    expect(jsonLines('{"a":'.repeat(200_000))).toBeNull();
  });

  it('ignore an unmatched closing bracket', () => {
    const writer = new LineWriter();
    writer.close();
    writer.value(null, 'number', '1');
    writer.close();
    expect(writer.lines()).toHaveLength(1);
  });
});

describe('folding', () => {
  test.prop([fc.json({ maxDepth: 6 }), fc.array(fc.nat(30))])(
    'hides only the contents of a fold, including nested folds',
    (text, chosen) => {
      const lines = jsonLines(text) ?? [];
      const opened = openings(lines);
      const folds = new Set(chosen.filter((index) => opened.some((one) => one.index === index)));
      const hidden = opened.filter(({ index }) => folds.has(index));
      const expected = lines
        .map((_, index) => index)
        .filter((index) => !hidden.some((fold) => fold.index < index && index <= fold.close));
      expect(visibleLines(lines, folds)).toEqual(expected);
    },
  );

  it('initially applies below the second level when there are more than 400 lines', () => {
    const list = (length: number) => JSON.stringify({ rows: Array.from({ length }, () => [1]), none: [[]] });
    // Two lines for the object, two for the list, three per row, and four for the nested empty list.
    expect(initialFolds(jsonLines(list(130)) ?? []).size).toBe(0);
    expect(initialFolds(jsonLines(list(131)) ?? []).size).toBe(131);
  });
});
