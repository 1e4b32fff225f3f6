import { expect, it } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { maxMatches } from '#domain/messages/reading/message-search.ts';
import { nothingFound } from '#flows/messages/search-task.ts';
import { matchRows, sumUp, type StreamFindings } from './findings.ts';

const named = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const [a, b] = [named('A'), named('B')];
const match = (seq: number, time = 0) =>
  ({ seq, time: serverMs(time), subject: 's', size: 0, preview: { kind: 'empty' } }) as const;
const matches = (count: number) => Array.from({ length: count }, (_, index) => match(index + 1));

function found(stream: typeof a, change: Partial<StreamFindings> = {}): StreamFindings {
  return { ...nothingFound, stream, messages: 1, bytes: 1, expired: 0, end: 'done', failure: null, ...change };
}

it('lists the matches of all streams in order of time', () => {
  const rows = matchRows([
    found(b, { matches: [match(1, 10), match(2, 30)] }),
    found(a, { matches: [match(7, 20), match(8, 30)] }),
  ]);
  expect(rows.map(({ message }) => message.seq)).toEqual([1, 7, 8, 2]);
});

it('is complete once every stream has been read to its end', () => {
  expect(sumUp([a, b], [found(a), found(b)], true)).toMatchObject({ isComplete: true, turn: null, messages: 2 });
});

it.each<[string, Partial<StreamFindings>]>([
  ['is still being read', { end: null }],
  ['cannot be read', { end: 'failed', failure: { kind: 'silent' } }],
  ['was replaced', { end: 'replaced' }],
  ['lost messages meanwhile', { expired: 1 }],
  ['has a body that cannot be opened', { unopened: 1 }],
])('is incomplete if a stream %s', (_, change) => {
  expect(sumUp([a, b], [found(a), found(b, change)], true).isComplete).toBe(false);
});

it('is incomplete if the account may have other streams', () => {
  expect(sumUp([a], [found(a)], false).isComplete).toBe(false);
});

it('continues after a stream that cannot be read, with the room that is left', () => {
  const sum = sumUp([a, b], [found(a, { end: 'failed', matches: matches(3) })], true);
  expect(sum).toMatchObject({ turn: 1, room: maxMatches - 3, unread: [a, b] });
});

it('ends when the list is full, and names what is left', () => {
  const sum = sumUp([a, b], [found(a, { matches: matches(maxMatches) })], true);
  expect(sum).toMatchObject({ turn: null, isFull: true, isComplete: false, unread: [b] });
});
