import { describe, expect, it, vi } from 'vitest';
import { at } from '#testing/builders.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { messageOf, type WebhookMessage } from './message.ts';
import { maxWaiting, Outbox } from './outbox.ts';
import type { FailedPost } from './post.ts';
import { Reports } from './reports.ts';

const origin = { url: () => 'http://console.test', tag: { id: 'prod', label: null }, targetName: 'prod' };
const report = new Reports(origin).noSession(at(0), null);
const firing = (incident: string) => messageOf(incident, 'firing', report);
const resolved = (incident: string) => messageOf(incident, 'resolved', report);
const hour = 3_600_000;

/** `failureOf` gets the time in seconds. The log has each attempt with that time. */
function anOutbox(
  failureOf: (message: WebhookMessage, second: number) => FailedPost | null,
  save = () => Promise.resolve(),
) {
  const clock = fakeClock(0);
  const log: string[] = [];
  const accepted: string[] = [];
  const send = (message: WebhookMessage) => {
    const failure = failureOf(message, clock.now() / 1000);
    log.push(`${String(clock.now() / 1000)} ${message.id}`);
    if (failure === null) accepted.push(message.id);
    return Promise.resolve(failure);
  };
  const onError = (error: unknown) => expect.unreachable(String(error));
  const deps = { clock, send, save, onChange: vi.fn(), onDone: vi.fn(), onDrop: vi.fn(), onError };
  const delivery = { lastSuccess: null, lastFailure: null, isFailing: false, dropped: 0 };
  return { ...deps, log, accepted, outbox: new Outbox([], delivery, deps) };
}

it('repeats the first message with growing pauses until the receiver is back, and then sends the next', async () => {
  const { clock, log, outbox, onChange } = anOutbox((_, second) => (second < 130 ? { kind: 'timeout' } : null));
  outbox.add([firing('a')]);
  await clock.advance(10_000);
  outbox.add([firing('b')]);
  await clock.advance(hour);
  const seconds = [0, 1, 3, 7, 15, 31, 63, 123, 183];
  expect(log).toEqual([...seconds.map((second) => `${String(second)} a-firing`), '183 b-firing']);
  expect(onChange.mock.calls).toEqual([[{ kind: 'timeout' }], [null]]);
});

it('when full, discards an incident that is over before one that is open', () => {
  const { outbox } = anOutbox(() => ({ kind: 'timeout' }));
  const open = Array.from({ length: maxWaiting - 1 }, (_, index) => firing(String(index)));
  outbox.add([...open, firing('over'), resolved('over')]);
  expect(outbox.waiting).toEqual(open);
  outbox.add([firing('x'), firing('y')]);
  expect(outbox.waiting).toHaveLength(maxWaiting);
  expect(outbox.delivery.dropped).toBe(3);
});

it('sends nothing for as long as the receiver asks', async () => {
  const busy = { kind: 'status', status: 429, retryAfter: 30_000 } as const;
  const { clock, log, outbox } = anOutbox((_, second) => (second === 0 ? busy : null));
  outbox.add([firing('a')]);
  await clock.advance(10_000);
  outbox.add([firing('b')]);
  await clock.advance(hour);
  expect(log).toEqual(['0 a-firing', '30 a-firing', '30 b-firing']);
});

it('sends although the disk does not respond', async () => {
  const never = () => new Promise<void>(() => undefined);
  const { clock, accepted, outbox } = anOutbox(() => null, never);
  outbox.add([firing('a'), firing('b')]);
  await clock.advance(10_000);
  expect(accepted).toEqual(['a-firing', 'b-firing']);
});

describe('a rejected message', () => {
  it.each([400, 403, 413, 422, 500])('blocks no other after HTTP %i, and is given up in the end', async (status) => {
    const { clock, log, outbox, onDrop } = anOutbox(({ id }) =>
      id === 'a-firing' ? { kind: 'status', status } : null,
    );
    outbox.add([firing('a'), firing('b')]);
    await clock.advance(90_000);
    outbox.add([firing('c')]);
    await clock.advance(1000);
    expect(log).toEqual(expect.arrayContaining(['1 b-firing', '91 c-firing']));
    expect(outbox.waiting).toEqual([firing('a')]);
    await clock.advance(2 * hour);
    expect(outbox).toMatchObject({ waiting: [], delivery: { dropped: 1 } });
    expect(onDrop.mock.calls).toEqual([['rejected']]);
  });

  it('is kept while the receiver rejects all, and still precedes its end', async () => {
    const { clock, accepted, outbox } = anOutbox((_, second) =>
      second < 9000 ? { kind: 'status', status: 400 } : null,
    );
    outbox.add([firing('a'), resolved('a')]);
    await clock.advance(3 * hour);
    expect(accepted).toEqual(['a-firing', 'a-resolved']);
  });
});

describe('a repetition', () => {
  it('yields to new messages, and never follows the end of its incident', async () => {
    const { clock, accepted, outbox } = anOutbox((_, second) => (second < 5 ? { kind: 'timeout' } : null));
    outbox.repeat([firing('a'), firing('b')]);
    await clock.advance(2000);
    outbox.add([resolved('a')]);
    await clock.advance(hour);
    expect(accepted).toEqual(['a-resolved', 'b-firing']);
  });

  it('blocks no other if it is rejected', async () => {
    const { clock, log, outbox } = anOutbox(({ id }) => (id === 'a-firing' ? { kind: 'status', status: 400 } : null));
    outbox.repeat([firing('a'), firing('b')]);
    await clock.advance(hour);
    expect(log).toEqual(['0 a-firing', '1 b-firing']);
  });
});
