import { describe, expect, it } from 'vitest';
import type { MessagePage, PageRequest } from '#domain/messages/reading/messages.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { isSubset } from '#domain/base/subjects.ts';
import { err, ok } from '#lib/result.ts';
import { replyOf } from '#testing/command-session.ts';
import type { Reply } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { messageLines } from './message-lines.ts';
import { messagePage } from './message-page.ts';

interface Held {
  readonly seq: number;
  readonly subject: string;
  readonly size: number;
}

interface World {
  readonly held: readonly Held[];
  readonly last: number;
  /**
   * How DIRECT.GET responds: in batches, with one reply per request (an import without streamed responses), or not at
   * all.
   */
  readonly direct: 'batch' | 'single' | 'nobody';
  /** Makes it a replicated stream, and names the sequences that the replica which responds has lost. */
  readonly lost?: readonly number[];
}

interface Query {
  readonly seq: number;
  readonly next_by_subj?: string;
  readonly batch?: number;
  readonly max_bytes?: number;
}

/** Simulates a stream's API and counts the requests. */
function serve({ held, last, direct, lost }: World) {
  const asked = { info: 0, get: 0, batch: 0 };
  const first = held[0]?.seq ?? 1;
  const deleted = last - first + 1 - held.length;
  const from = ({ seq, next_by_subj: filter = '>' }: Query) =>
    held.filter((one) => one.seq >= seq && isSubset(one.subject, filter));
  const time = (seq: number) => new Date(1_700_000_000_000 + seq * 1000).toISOString();
  const bytes = held.reduce((sum, { size }) => sum + size, 0);

  const ask = (_account: unknown, { subject, body }: { subject: readonly string[]; body: string }) => {
    if (subject.includes('INFO')) {
      asked.info += 1;
      const state = { messages: held.length, bytes, first_seq: first, last_seq: last, num_deleted: deleted };
      const config = { name: 'S', allow_direct: direct !== 'nobody', num_replicas: lost === undefined ? 1 : 3 };
      return Promise.resolve(replyOf({ config, state }));
    }
    asked.get += 1;
    const query = JSON.parse(body) as Query;
    const [found] = query.next_by_subj === undefined ? held.filter(({ seq }) => seq === query.seq) : from(query);
    if (found === undefined) return Promise.resolve(replyOf({ error: { code: 404, err_code: 10037 } }));
    const data = btoa('x'.repeat(found.size));
    return Promise.resolve(
      replyOf({ message: { seq: found.seq, subject: found.subject, time: time(found.seq), data } }),
    );
  };

  const reply = (status: string, headers: Record<string, string | number>, size = 0): Reply => {
    const lines = Object.entries(headers).map(([name, value]) => `Nats-${name}: ${String(value)}\r\n`);
    const headerBlock = new TextEncoder().encode(`NATS/1.0${status}\r\n${lines.join('')}\r\n`);
    return { subject: '_INBOX.x', payload: new Uint8Array(size), headerBlock, receivedAt: localMs(0) };
  };
  const gather = (_account: unknown, { body }: { body: string }, options: { expect: (reply: Reply) => boolean }) => {
    asked.batch += 1;
    const query = JSON.parse(body) as Required<Query>;
    const all = from(query).filter(({ seq }) => lost?.includes(seq) !== true);
    const replies: Reply[] = [];
    let sent = 0;
    for (const [index, one] of all.slice(0, query.batch).entries()) {
      const headers = { Stream: 'S', Subject: one.subject, Sequence: one.seq, 'Time-Stamp': time(one.seq) };
      replies.push(reply('', { ...headers, 'Num-Pending': all.length - index - 1, 'Last-Sequence': 0 }, one.size));
      sent += one.size;
      if (sent >= query.max_bytes) break;
    }
    const pending = String(all.length - replies.length);
    const end = all.length === 0 ? reply(' 404', {}) : reply(' 204 EOB', { 'Num-Pending': pending });
    const whole = direct === 'batch' ? [...replies, end] : replies.slice(0, 1);
    if (direct === 'nobody') return Promise.resolve(err({ code: 'noResponders' }));
    const gathered = {
      damaged: [],
      complete: whole.some(options.expect),
      interrupted: false,
      startedAt: 0,
      endedAt: 0,
    };
    return Promise.resolve(ok({ replies: whole, ...gathered }));
  };
  const deps = {
    clock: { now: () => localMs(0) },
    apiPrefix: () => ['$JS', 'API'],
    senders: { ask, gather, reaching: () => ({ link: { maxPayload: 2 ** 20 } }) },
  } as unknown as PipelineDeps;
  return { deps, asked };
}

const stream = streamKey(domainName(''), accountId('A'), streamName('S'));
const newest: PageRequest = { stream, order: 'newest', from: null, filter: '', limit: 50 };
const never = new AbortController().signal;

async function pageOf(deps: PipelineDeps, request: PageRequest, signal = never): Promise<MessagePage> {
  const page = await messagePage(deps, request, signal);
  if (!page.ok) throw new Error(JSON.stringify(page.error));
  return page.value;
}

const dense = (count: number, size = 10): readonly Held[] =>
  Array.from({ length: count }, (_, index) => ({ seq: index + 1, subject: `a.${String(index % 7)}`, size }));
const sequences = ({ messages }: MessagePage) => messages.map(({ seq }) => seq);

describe('a page of messages', () => {
  it('takes one batch for a stream without gaps, even newest first', async () => {
    const { deps, asked } = serve({ held: dense(1000), last: 1000, direct: 'batch' });
    const page = await pageOf(deps, newest);
    expect(sequences(page)).toEqual(Array.from({ length: 50 }, (_, index) => 1000 - index));
    expect(page).toMatchObject({ next: 950, ended: 'full', from: 'copies' });
    expect(asked).toEqual({ info: 1, get: 0, batch: 1 });
  });

  it('finds a rare message in a long stream with a bounded number of requests', async () => {
    const rare = [{ seq: 3, subject: 'rare', size: 1 }];
    const held = [...dense(2), ...rare, ...dense(20_000).slice(3)];
    const { deps, asked } = serve({ held, last: 20_000, direct: 'batch' });
    const page = await pageOf(deps, { ...newest, filter: 'rare' });
    expect(sequences(page)).toEqual([3]);
    expect(page.ended).toBe('end');
    expect(asked.batch).toBeLessThan(10);
  });

  it('skips deleted ranges, whether a replica or the leader responds', async () => {
    const held = [...dense(60), { seq: 900_000, subject: 'a.1', size: 1 }];
    for (const direct of ['batch', 'single', 'nobody'] as const) {
      const { deps, asked } = serve({ held, last: 900_000, direct });
      const page = await pageOf(deps, newest);
      expect(sequences(page)).toEqual([900_000, ...Array.from({ length: 49 }, (_, index) => 60 - index)]);
      expect(page).toMatchObject({ next: 11, from: direct === 'batch' ? 'copies' : 'leader' });
      expect(asked.get).toBeLessThan(300);
      const upwards = await pageOf(deps, { ...newest, order: 'oldest', from: 55, limit: 10 });
      expect(sequences(upwards)).toEqual([55, 56, 57, 58, 59, 60, 900_000]);
      expect(upwards.ended).toBe('end');
    }
  });

  it('does not try again to read batches from replicas that do not return them', async () => {
    const { deps, asked } = serve({ held: dense(100), last: 100, direct: 'single' });
    await pageOf(deps, newest);
    await pageOf(deps, { ...newest, from: 50 });
    expect(asked.batch).toBe(1);
  });

  it('ends early with large payloads, and the next page continues from there', async () => {
    const { deps } = serve({ held: dense(30, 1024 * 1024), last: 30, direct: 'batch' });
    const page = await pageOf(deps, { ...newest, limit: 30 });
    expect(page.ended).toBe('bytes');
    expect(page.messages.length).toBeGreaterThanOrEqual(4);
    expect(page.messages.length).toBeLessThanOrEqual(12);
    expect((await pageOf(deps, { ...newest, from: page.next, limit: 30 })).messages[0]?.seq).toBe(page.next);
    const upwards = await pageOf(deps, { ...newest, order: 'oldest', limit: 30 });
    expect(upwards).toMatchObject({ ended: 'bytes', next: upwards.messages.length + 1 });
  });

  it('is empty past the end and returns the sequence of the next message', async () => {
    const { deps } = serve({ held: dense(10), last: 10, direct: 'batch' });
    expect(await pageOf(deps, { ...newest, order: 'oldest', from: 11 })).toMatchObject({ next: 11, ended: 'end' });
    const gone = serve({ held: [], last: 10, direct: 'batch' });
    expect(await pageOf(gone.deps, newest)).toMatchObject({ messages: [], ended: 'end' });
  });

  it('stops loading when aborted', async () => {
    const { deps, asked } = serve({ held: dense(10), last: 10, direct: 'nobody' });
    const page = await messagePage(deps, newest, AbortSignal.abort());
    expect(page).toEqual({ ok: false, error: { kind: 'aborted' } });
    expect(asked.get).toBe(0);
  });
});

describe.each([
  ['in the middle', [100, 101, 102, 103, 104, 105, 106]],
  ['at the start', [1, 2, 3]],
  ['at the end', [297, 298, 299, 300]],
])('a replica that has lost messages %s', (_, lost) => {
  const held = dense(300).filter(({ seq }) => seq !== 50);
  const { deps } = serve({ held, last: 300, direct: 'batch', lost });
  const matching = (filter: string) =>
    held.filter(({ subject }) => filter === '' || subject === filter).map(({ seq }) => seq);

  it.each(['', 'a.2'])('hides none from a saved range with the filter "%s"', async (filter) => {
    const range = { stream, from: 1, to: 300, filter, only: null };
    const step = await messageLines(deps, range, never, { service: null });
    expect(step).toMatchObject({ value: { next: 301, messages: matching(filter).length } });
  });

  it.each(['', 'a.2'])('hides none from a page with the filter "%s"', async (filter) => {
    const page = await pageOf(deps, { ...newest, order: 'oldest', filter, limit: 500 });
    expect(sequences(page)).toEqual(matching(filter));
  });
});

it('asks the leader once for each gap of an intact replica', async () => {
  const held = dense(300).filter(({ seq }) => seq !== 50 && seq !== 51 && seq !== 200);
  const { deps, asked } = serve({ held, last: 300, direct: 'batch', lost: [] });
  const range = { stream, from: 1, to: 300, filter: '', only: null };
  expect(await messageLines(deps, range, never, { service: null })).toMatchObject({ value: { messages: 297 } });
  expect(asked).toMatchObject({ batch: 1, get: 2 });
});
