import { describe, expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { isChannelName, overlapsOf, takersOf, unservedChannels, unservedClaims } from './patterns.ts';
import type { ChannelPartition } from './system.ts';

const up = (member: string, ...patterns: string[]): ChannelPartition => ({ member, patterns, isServed: true });
const down = (member: string, ...patterns: string[]): ChannelPartition => ({ member, patterns, isServed: false });

describe('a channel name', () => {
  it.each(['a', 'orders.eu', '订单', 'a-b_c:d'])('may be %j', (name) => expect(isChannelName(name)).toBe(true));
  it.each(['', '.a', 'a.', 'a..b', 'a.*', 'a.>', 'a*b', 'a>', 'a/b', 'a b', 'a\u0000'])('may not be %j', (name) =>
    expect(isChannelName(name)).toBe(false),
  );
});

it.each([
  ['a.x.c', ['one a.*.c']],
  ['a.b.c', ['one a.*.c', 'two a.b.*']],
  ['a.b', []],
  ['z.1.2', ['three z.>']],
  ['z', []],
])('%s is taken by %j', (channel, takers) => {
  const partitions = [up('one', 'a.*.c', '*.b.c'), up('two', 'a.b.*'), down('three', 'z.>')];
  expect(takersOf(partitions, channel).map(({ member, pattern }) => `${member} ${pattern}`)).toEqual(takers);
});

describe('overlaps', () => {
  const examples = (...partitions: ChannelPartition[]) => overlapsOf(partitions).map(({ example }) => example);

  it.each([
    ['a.*.c', 'a.b.*', ['a.b.c']],
    ['a.>', '*.b.*', ['a.b.x']],
    ['*.b', 'a.>', ['a.b']],
    ['a.>', '*.b.>', ['a.b.x']],
    ['a.*', 'a.*.c', []],
    ['a.>', 'a', []],
    ['a.>', 'b.>', []],
  ])('of %s and %s are shown by %j', (first, second, shown) => {
    expect(examples(up('one', first), up('two', second))).toEqual(shown);
  });

  it('need two servers that are running', () => {
    expect(examples(up('one', 'a.*.c', 'a.b.*'))).toEqual([]);
    expect(examples(up('one', 'a.*.c'), down('two', 'a.b.*'))).toEqual([]);
  });

  const pattern = fc
    .tuple(fc.array(fc.constantFrom('a', 'b', '*'), { maxLength: 2 }), fc.constantFrom('a', 'b', '*', '>'))
    .map(([head, last]) => [...head, last].join('.'));
  const namesOf = (tokens: number): string[] =>
    ['a', 'b', 'x'].flatMap((head) => [
      head,
      ...(tokens > 1 ? namesOf(tokens - 1).map((rest) => `${head}.${rest}`) : []),
    ]);

  test.prop([pattern, pattern], tries(2000))('are found if and only if a channel has two takers', (first, second) => {
    const partitions = [up('one', first), up('two', second)];
    const shared = namesOf(3).filter((name) => takersOf(partitions, name).length === 2);
    const found = examples(...partitions);
    expect(found).toHaveLength(Math.min(shared.length, 1));
    expect(shared).toEqual(expect.arrayContaining(found));
  });
});

describe('nobody serves', () => {
  const partitions = [up('one', 'a.>'), down('two', 'b.>', 'a.old.*')];

  it('the patterns of a stopped server that no other has taken over', () => {
    expect(unservedClaims(partitions).map(({ pattern }) => pattern)).toEqual(['b.>']);
  });

  it('its channels, and those that match no pattern any more', () => {
    expect(unservedChannels(partitions, ['a.old.1', 'b.1', 'b.1', 'c'])).toEqual(['b.1', 'c']);
    expect(unservedChannels([], ['c'])).toEqual([]);
  });
});
