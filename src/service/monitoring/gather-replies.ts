import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import { onAbort } from '#transport/listeners.ts';
import { afterReading } from '#transport/silence.ts';
import type { Gathered, GatherOptions, Reply, UnpackError } from '#transport/transport.ts';

/** One port's part. `null`: no reply. */
export type AskPort = (signal: AbortSignal) => Promise<Result<Reply, UnpackError> | null>;

const lateWindow: DurationMs = 10_000;

/** Also ends when every port has responded or failed, so it needs no `quietMs`. */
export function gatherReplies(
  asks: readonly AskPort[],
  clock: Clock,
  options: GatherOptions,
): Promise<Omit<Gathered, 'interrupted'>> {
  const { expect, late, signal, enough } = options;
  const startedAt = clock.now();
  const replies: Reply[] = [];
  const damaged: UnpackError[] = [];
  const requests = asks.map((ask) => ({ ask, own: new AbortController() }));
  const drop = () => requests.forEach(({ own }) => own.abort());
  let isOver = false;
  return new Promise((resolve, reject) => {
    const cleanUps: Cancel[] = [];
    const cleanUp = () => cleanUps.splice(0).forEach((cancel) => cancel());
    const end = (complete: boolean) => {
      if (isOver) return;
      isOver = true;
      cleanUp();
      resolve({ replies, damaged, complete, startedAt, endedAt: clock.now() });
      if (signal?.aborted !== true && late?.isPossible() === true) cleanUps.push(clock.after(lateWindow, drop));
      else drop();
    };
    const take = (reply: Reply) => {
      replies.push(reply);
      if (typeof expect === 'function' ? expect(reply) : replies.length === expect) end(true);
    };
    cleanUps.push(onDeadline(clock, options, () => end(false)));
    for (const one of [signal, enough]) if (one) cleanUps.push(onAbort(one, () => end(false)));
    const settled = requests.map(async ({ ask, own }) => {
      const answer = await ask(own.signal);
      if (answer === null || own.signal.aborted) return;
      if (answer.ok) (isOver ? late?.take : take)?.(answer.value);
      else if (!isOver) damaged.push(answer.error);
    });
    void Promise.all(settled)
      .then(() => end(false))
      .catch(reject)
      .finally(cleanUp);
  });
}

const step: DurationMs = 100;

/** Counts in steps, so that time in which this process was busy, and could neither send nor read, counts as one. */
function onDeadline(clock: Clock, { deadlineMs, extraMs }: GatherOptions, run: () => void): Cancel {
  const wait = (waited: DurationMs): Cancel =>
    afterReading(clock, step, () => {
      if (waited >= deadlineMs + (extraMs?.() ?? 0)) run();
      else cancel = wait(waited + step);
    });
  let cancel = wait(step);
  return () => cancel();
}
