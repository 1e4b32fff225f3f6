import { streamKey, type ServerName, type StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { fewMessages } from '#commands/messages/leader-consumer.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { consumerReader } from '#commands/verification/replica-reader.ts';
import { digested } from '#commands/verification/digest.ts';
import { hindranceOf, type ComparedRange, type DigestedMessage, type Tried } from '#commands/verification/reader.ts';

export interface DigestRequest extends ComparedRange {
  readonly place: StreamAddress;
  /** `null`: from the leader, one request for each message, which consumes nothing from a queue. */
  readonly consumer: {
    readonly server: ServerName | null;
    readonly maxInactivity: DurationMs;
    readonly isOfLeader: boolean;
  } | null;
}

/** The most digests that one request returns. It bounds the memory of a comparison. */
export const digestWindow = 50_000;

/** Reads the first {@link digestWindow} messages of a range. */
export async function readDigests(deps: PipelineDeps, request: DigestRequest): Tried<readonly DigestedMessage[]> {
  const { place, consumer, to } = request;
  const { signal } = deps;
  const all: DigestedMessage[] = [];
  const take = (batch: readonly DigestedMessage[]) =>
    all.push(...batch.slice(0, digestWindow - all.length)) < digestWindow;
  const isFew = consumer?.isOfLeader === true && to - request.from < fewMessages;
  const asksLeader = isFew && !(await mayCloseLink(deps, streamKey(place.domain, place.account, place.name)));
  if (consumer !== null && !asksLeader) {
    const read = consumerReader({ deps, place, signal }, consumer.maxInactivity);
    const outcome = await read(consumer.server, request, (batch) => Promise.resolve(take(batch)));
    // A stream that is at its limit of consumers can still be read from its leader.
    if (outcome.ok || outcome.error.kind !== 'consumerRefused') return outcome.ok ? ok(all) : outcome;
  }
  for (;;) {
    const from = (all.at(-1)?.seq ?? request.from - 1) + 1;
    const scan = await scanLeader(
      deps,
      place,
      { from, upTo: to, filter: '', maxMessages: 2000, maxBytes: batchBytes },
      signal,
    );
    if (!scan.ok) return err(hindranceOf(scan.error));
    if (!take(scan.value.messages.map(digested)) || !scan.value.more) return ok(all);
  }
}
