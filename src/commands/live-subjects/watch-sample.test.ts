import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { isWithheld, isWithheldFromTenant, maxWatchedBytes, maxWatchRate } from '#domain/live-subjects/watch.ts';
import { WatchSample } from './watch-sample.ts';

/** Offers messages at one time, each at the revision of its number. */
function offer(sample: WatchSample, count: number, at: number, body = new Uint8Array(1), subject = 'a') {
  const read = () => ({ subject, reply: '', headers: [], body });
  for (let sent = 0; sent < count; sent += 1) sample.offer(subject, read, localMs(at), sample.counts.received + 1);
}

it('holds the first messages of each second, and counts the rest', () => {
  const sample = new WatchSample(isWithheld);
  offer(sample, maxWatchRate.messages + 3, 0);
  offer(sample, 2, 999);
  offer(sample, 1, 1000);
  expect(sample.counts).toEqual({ received: maxWatchRate.messages + 6, dropped: 5, withheld: 0 });
  expect(sample.after(0)).toHaveLength(maxWatchRate.messages + 1);
  expect(sample.after(maxWatchRate.messages + 1).map(({ number }) => number)).toEqual([maxWatchRate.messages + 6]);
});

it('cuts a large body, and limits the bytes of a second', () => {
  const sample = new WatchSample(isWithheld);
  offer(sample, 5, 0, new Uint8Array(maxWatchedBytes + 1));
  const sizes = [maxWatchedBytes, maxWatchedBytes + 1];
  expect(sample.after(0).map(({ body, size }) => [body.length, size])).toEqual([sizes, sizes]);
  expect(sample.counts.dropped).toBe(3);
});

it('drops while the page does not read, and goes on once it has', () => {
  const sample = new WatchSample(isWithheld);
  for (let second = 0; second < 10; second += 1) offer(sample, maxWatchRate.messages, second * 1000);
  expect(sample.after(0)).toHaveLength(4 * maxWatchRate.messages);
  sample.after(Infinity);
  offer(sample, 1, 10_000);
  expect(sample.after(0)).toHaveLength(1);
});

it('withholds what is under $SYS, also behind a prefix', () => {
  const sample = new WatchSample(isWithheld);
  for (const subject of ['$SYS.REQ.USER.AUTH', 'imported.$SYS.ACCOUNT.A.CONNECT'])
    offer(sample, 1, 0, undefined, subject);
  expect([sample.counts.withheld, sample.after(0)]).toEqual([2, []]);
});

it('withholds from a tenant what can name the service or another account', () => {
  const sample = new WatchSample((subject) => isWithheldFromTenant(subject, 'replies.'));
  for (const subject of ['$SYS.REQ.USER.INFO', '$JS.EVENT.ADVISORY.API', 'replies.a.1', 'orders.replies.a'])
    offer(sample, 1, 0, undefined, subject);
  expect([sample.counts.withheld, sample.after(0).map(({ subject }) => subject)]).toEqual([3, ['orders.replies.a']]);
});
