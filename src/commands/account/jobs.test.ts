import { describe, expect, it } from 'vitest';
import type { JobReport } from '#domain/account/client-queries.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import { FakeLinkClock, settle } from '#testing/fakes/fake-link.ts';
import type { Transport } from '#transport/transport.ts';
import { Jobs, type JobContext } from './jobs.ts';

const never = new AbortController().signal;

function world() {
  const clock = new FakeLinkClock();
  const listeners = new Set<(state: ConnectionState) => void>();
  const link = {
    onState: (listener: (state: ConnectionState) => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  } as unknown as Transport;
  const closed = new AbortController();
  const jobs = new Jobs(clock, closed.signal);
  const contexts: JobContext[] = [];
  let finish: (failure: null | { kind: 'silent' }) => void = () => undefined;
  let sent = 0;
  const start = () =>
    jobs.start((context) => {
      contexts.push(context);
      return {
        report: () => ({ report: { kind: 'publishMany', sent } as JobReport }),
        run: () =>
          new Promise((resolve) => {
            finish = resolve;
            context.signal.addEventListener('abort', () => resolve(null));
          }),
        link,
      };
    });
  const advance = () => {
    sent += 1;
    contexts.at(-1)?.changed();
  };
  return {
    clock,
    closed,
    jobs,
    start,
    advance,
    contexts,
    finish: (how: null | { kind: 'silent' }) => finish(how),
    tell: (state: ConnectionState) => listeners.forEach((one) => one(state)),
  };
}

describe('a job', () => {
  it('is stopped as soon as its page is gone', async () => {
    const { clock, closed, start, contexts } = world();
    start();
    start();
    closed.abort();
    await clock.pass(0);
    expect(contexts.map(({ signal }) => signal.aborted)).toEqual([true, true]);
    expect(clock.timers).toBe(0);
  });

  it('does not get an id from before its page reconnected', async () => {
    const { clock, start } = world();
    const lost = start();
    await clock.pass(1000);
    const link = { onState: () => () => undefined } as unknown as Transport;
    const jobs = new Jobs(clock, never);
    const id = jobs.start(() => ({
      report: () => ({ report: {} as JobReport }),
      run: () => Promise.resolve(null),
      link,
    }));
    expect(id).not.toBe(lost);
  });

  it('returns pending updates immediately, and otherwise waits for one', async () => {
    const { clock, jobs, start, advance } = world();
    const id = start();
    const first = await jobs.read(id, 0, never);
    expect(first).toMatchObject({ revision: 1, report: { sent: 0 }, end: null });
    let second: unknown = null;
    void jobs.read(id, 1, never).then((news) => (second = news));
    await clock.pass(1000);
    expect(second).toBeNull();
    advance();
    await clock.pass(0);
    expect(second).toMatchObject({ revision: 2, report: { sent: 1 } });
  });

  it('returns after a few seconds without updates, so that the caller polls again', async () => {
    const { clock, jobs, start } = world();
    const reading = jobs.read(start(), 1, never);
    await clock.pass(10_000);
    expect(await reading).toMatchObject({ revision: 1, end: null });
  });

  it('reports its end at once, however recent its last response is', async () => {
    const { clock, jobs, start, advance, finish } = world();
    const id = start();
    await jobs.read(id, 0, never);
    advance();
    let second: unknown = null;
    void jobs.read(id, 1, never).then((news) => (second = news));
    await clock.pass(10);
    finish(null);
    await clock.pass(0);
    expect(second).toMatchObject({ end: { kind: 'done' } });
  });

  it('batches updates, with a minimum interval between responses', async () => {
    const { clock, jobs, start, advance } = world();
    const id = start();
    await jobs.read(id, 0, never);
    advance();
    let second: unknown = null;
    void jobs.read(id, 1, never).then((news) => (second = news));
    await clock.pass(100);
    expect(second).toBeNull();
    advance();
    await clock.pass(60);
    expect(second).toMatchObject({ revision: 3, report: { sent: 2 } });
  });

  it('is stopped by ID and returns its final update', async () => {
    const { jobs, start, advance, contexts } = world();
    const id = start();
    advance();
    jobs.stop(id);
    await settle();
    expect(contexts[0]?.signal.aborted).toBe(true);
    expect(await jobs.read(id, 0, never)).toMatchObject({ report: { sent: 1 }, end: { kind: 'stopped' } });
  });

  it('ends as failed with a reason, or as done', async () => {
    const failing = world();
    const id = failing.start();
    failing.finish({ kind: 'silent' });
    await settle();
    expect(await failing.jobs.read(id, 0, never)).toMatchObject({
      end: { kind: 'failed', failure: { kind: 'silent' } },
    });
    const fine = world();
    const other = fine.start();
    fine.finish(null);
    await settle();
    expect(await fine.jobs.read(other, 0, never)).toMatchObject({ end: { kind: 'done' } });
  });

  it('ends when its connection is lost, but not when the connection is briefly stale', async () => {
    const { jobs, start, tell } = world();
    const id = start();
    tell('stale');
    await settle();
    expect(await jobs.read(id, 0, never)).toMatchObject({ end: null });
    tell('reconnecting');
    await settle();
    expect(await jobs.read(id, 1, never)).toMatchObject({
      end: { kind: 'failed', failure: { kind: 'connectionLost' } },
    });
  });

  it('is stopped and discarded if it is not read for a minute', async () => {
    const { clock, jobs, start, contexts } = world();
    const id = start();
    await clock.pass(50_000);
    await jobs.read(id, 0, never);
    await clock.pass(50_000);
    expect(contexts[0]?.signal.aborted).toBe(false);
    await clock.pass(10_000);
    expect(contexts[0]?.signal.aborted).toBe(true);
    expect(await jobs.read(id, 0, never)).toBeNull();
  });

  it('ends a pause as soon as it is stopped', async () => {
    const { jobs, start, contexts } = world();
    const id = start();
    let over = false;
    void contexts[0]?.pause(60_000).then(() => (over = true));
    await settle();
    expect(over).toBe(false);
    jobs.stop(id);
    await settle();
    expect(over).toBe(true);
  });

  it('is not found under an unknown ID', async () => {
    const { jobs } = world();
    expect(await jobs.read(7, 0, never)).toBeNull();
    jobs.stop(7);
  });
});
