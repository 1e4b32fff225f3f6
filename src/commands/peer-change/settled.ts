import type { ArrivalReading } from '#domain/actions/arrival/arrival.ts';
import { isAtRest, isInSync } from '#domain/actions/preconditions/group.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ChangeProgress } from './progress.ts';
import { readStreams } from './reading.ts';

/** The copying is over by now, so this only has to cover elections and the restart of a server (ms). */
const timeout: DurationMs = 120_000;

/** Waits until every replica of the stream and of its durable consumers is in sync. Resolves with whether they are. */
export async function awaitSettled(deps: PipelineDeps, key: StreamKey, { signal }: ChangeProgress): Promise<boolean> {
  const look = async () => {
    const stream = deps.model()?.streams.get(key);
    if (stream === undefined || signal.aborted) return false;
    const reading = (await readStreams(deps, [stream])).get(key);
    return (reading !== undefined && isSettled(reading)) || null;
  };
  const wait = { clock: deps.clock, signal, timeout, pause: 100, maxPause: 5000 };
  return (await waitUntil(wait, look, (seen) => seen !== null)) ?? false;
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
