import { streamKey, type ServerName, type StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { consumerReader } from '#commands/verification/consumer-reader.ts';
import { digestOfDelivered } from '#commands/verification/digest.ts';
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

/** Up to so many sequences are read from the leader sooner than a consumer is created. */
const fewSequences = 200;

/** The most digests that one request returns. It bounds the memory of a comparison. */
export const digestWindow = 50_000;

/** Reads the first {@link digestWindow} messages of a range. */
export async function readDigests(deps: PipelineDeps, request: DigestRequest): Tried<readonly DigestedMessage[]> {
  const { place, consumer, to } = request;
  const { signal } = deps;
  const all: DigestedMessage[] = [];
  const take = (batch: readonly DigestedMessage[]) =>
    all.push(...batch.slice(0, digestWindow - all.length)) < digestWindow;
  const isFew = consumer?.isOfLeader === true && to - request.from < fewSequences;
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

export function digested({ seq, time, subject, headers, body }: StoredMessage): DigestedMessage {
  const digest = digestAsDelivered(subject, headers.kind === 'read' ? headers.fields : [], body);
  return { seq: Number(seq), time, bytes: body.length, digest };
}

/** The digest that a consumer's reader gives the same message. The client library groups the values of a header. */
export function digestAsDelivered(subject: string, headers: HeaderLines, body: Uint8Array): number {
  const names = [...new Set(headers.map(([name]) => name))];
  const grouped = names.flatMap((name) =>
    headers.filter(([one]) => one === name).map(([, value]) => [name, value.trim()] as const),
  );
  return digestOfDelivered(subject, grouped, body);
}
