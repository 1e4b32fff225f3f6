import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { SubjectWatchReport, WatchedMessage } from './watch.ts';
import { watchLines } from './watch-file.ts';
import { emptyWatchList, filterWatched, maxListed, withReport } from './watch-list.ts';

const bytes = (text: string) => new TextEncoder().encode(text);

function message(number: number, rest: Partial<WatchedMessage> = {}): WatchedMessage {
  const body = rest.body ?? bytes('body');
  return { number, at: localMs(0), subject: 'a.b', reply: '', headers: [], body, size: body.length, ...rest };
}

function reportOf(messages: readonly WatchedMessage[], dropped = 0): SubjectWatchReport {
  const received = (messages.at(-1)?.number ?? 0) + dropped;
  return { kind: 'watch', since: localMs(0), isOverrun: false, received, dropped, withheld: 0, messages };
}

const series = (count: number, rest?: Partial<WatchedMessage>) =>
  Array.from({ length: count }, (_, index) => message(index + 1, rest));

it('lists the newest first, and a repeated message once', () => {
  const list = [series(2), series(3)].reduce((before, some) => withReport(before, reportOf(some)), emptyWatchList);
  expect(list.messages.map(({ number }) => number)).toEqual([3, 2, 1]);
});

it('counts what makes way, by number or by size', () => {
  const long = withReport(emptyWatchList, reportOf(series(maxListed.messages + 7)));
  expect([long.messages.length, long.displaced, long.messages.at(-1)?.number]).toEqual([maxListed.messages, 7, 8]);
  const large = withReport(emptyWatchList, reportOf(series(40, { body: new Uint8Array(maxListed.bytes / 32) })));
  expect([large.messages.length, large.displaced]).toEqual([32, 8]);
});

it('filters by subject, header and body, also a binary one', () => {
  const all = [
    message(1, { subject: 'a.Mug' }),
    message(2, { headers: [['Kind', 'mug']] }),
    message(3, { body: new Uint8Array([0xff, 3, ...bytes('MUG')]) }),
    message(4),
  ];
  expect(filterWatched(all, ' mug ').map(({ number }) => number)).toEqual([1, 2, 3]);
});

it('saves the filtered messages oldest first, and accounts for all others', () => {
  const binary = message(3, { body: new Uint8Array([0xff]), size: 9, reply: 'r', headers: null });
  const list = withReport(emptyWatchList, reportOf([message(1), message(2, { subject: 'other' }), binary], 5));
  const lines = watchLines('>', list, filterWatched(list.messages, 'a.b')).map((line): unknown => JSON.parse(line));
  const same = { time: '1970-01-01T00:00:00.000Z', subject: 'a.b' };
  const counts = { received: 8, messages: 2, dropped: 5, withheld: 0, displaced: 0, filtered_out: 1 };
  expect(lines).toEqual([
    { ...same, number: 1, headers: [], body: 'body' },
    { ...same, number: 3, reply: 'r', headers: null, body_base64: '/w==', cut_from_bytes: 9 },
    { summary: { subject_filter: '>', ...counts } },
  ]);
});
