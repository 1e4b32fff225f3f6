import type { ArrivalReading } from '#domain/actions/arrival/arrival.ts';
import { isAtRest, isInSync } from '#domain/actions/preconditions/group.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ChangeProgress } from './progress.ts';
import { readStreams } from './reading.ts';

const firstPause: DurationMs = 100;
const longestPause: DurationMs = 5000;
/** The copying is over by now, so this only has to cover elections and the restart of a server (ms). */
const patience: DurationMs = 120_000;

/** Waits until every replica of the stream and of its durable consumers is in sync. Resolves with whether they are. */
export async function awaitSettled(
  deps: PipelineDeps,
  key: StreamKey,
  { isAbandoned }: ChangeProgress,
): Promise<boolean> {
  const { clock } = deps;
  const endsAt = clock.now() + patience;
  for (let pause = firstPause; !isAbandoned() && clock.now() < endsAt; pause = Math.min(pause * 2, longestPause)) {
    const stream = deps.model()?.streams.get(key);
    if (stream === undefined) return false;
    const reading = (await readStreams(deps, [stream])).get(key);
    if (reading !== undefined && isSettled(reading)) return true;
    await sleep(clock, pause);
  }
  return false;
}

function isSettled({ stream, consumers, listed }: ArrivalReading): boolean {
  if (!isAtRest(stream) || !stream.replicas.every(isInSync)) return false;
  return (listed ?? consumers).every(
    (consumer) =>
      consumer.config?.durable !== true ||
      (consumers.includes(consumer) &&
        consumer.group.desired === null &&
        consumer.replicas.length === (consumer.config.replicas || stream.replicas.length) &&
        consumer.replicas.every(({ mark }) => mark === 'ok')),
  );
}
