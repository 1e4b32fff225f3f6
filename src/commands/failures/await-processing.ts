import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isFailure, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** Together they last as long as the regular poll of consumers, which tells of slower workers (ms). */
const pauses: readonly DurationMs[] = [200, 600, 1200, 2000, 4000, 7000];
const maxConsumers = 5;

/** Reads the consumers of published copies soon after a run, so that the list shows without delay what they have processed. */
export async function awaitProcessing(
  deps: PipelineDeps,
  messages: readonly TrackedMessage[],
  signal: AbortSignal,
): Promise<void> {
  for (const pause of pauses) {
    await sleep(deps.clock, pause, signal);
    const awaited = messages.filter(isFailure).filter(({ attempt }) => attempt?.outcome === 'stored');
    if (signal.aborted || awaited.length === 0) return;
    for (const [consumer, stream] of [...new Map(awaited.map((one) => [one.consumer, one.stream]))].slice(
      0,
      maxConsumers,
    )) {
      const { account, name } = streamPlace(stream);
      await deps.read({ kind: 'account', account, stream: name, consumer });
    }
  }
}
