import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import { maxClockSkew } from '#domain/failures/follow-model.ts';
import { isKeptCopyOf, keepStreamOf } from '#domain/failures/keep-stream.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { ReplayTarget } from '#domain/failures/resend.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';
import { nullIf } from '#commands/stream-client.ts';

/** Requests that are on their way at one time. Fewer, if the messages are large. */
const maxParallel = 32;

type Read = StoredMessage | null;

/** Reads a tracked message from its kept copy or its stream, and notes in the ledger what is gone. `null`: both are. */
export async function readTracked(deps: PipelineDeps, ledger: FailureLedger, message: TrackedMessage): Queried<Read> {
  const { stream, sequence, kept, time } = message;
  if (kept !== null) {
    const copy = await readAt(deps, keepStreamOf(stream), kept);
    if (!copy.ok || (copy.value !== null && isKeptCopyOf(message, copy.value))) return copy;
    ledger.change(message, { kept: null, isMissed: true });
  }
  if (message.isRemoved) return ok(null);
  const original = await readAt(deps, stream, sequence);
  if (!original.ok) return original;
  // A message that was stored later is another one with the same sequence.
  const latest = (time ?? Infinity) + (message.consumer === null ? 0 : maxClockSkew);
  if (original.value !== null && original.value.time <= latest) return original;
  if (ledger.convertedUntil.get(stream) === Infinity) return err({ kind: 'notSent', reason: 'heldByRun' });
  // A copy may have failed meanwhile, and have taken the original's place.
  if (message.sequence === sequence) ledger.change(message, { isRemoved: true });
  return ok(null);
}

export async function readAt(deps: PipelineDeps, stream: StreamKey, seq: Count): Queried<Read> {
  const read = await getMessage(deps, streamPlace(stream), { seq });
  return deps.model()?.streams.has(stream) === false ? nullIf(read, 'streamNotFound') : read;
}

export interface EachReading<Item> {
  readonly read: (item: Item) => Queried<Read>;
  /** Called in the order of the items. */
  readonly take: (item: Item, message: Read) => void | Promise<void>;
  readonly isOver?: () => boolean;
}

/** Reads many messages of a stream, several at a time, until one cannot be read. */
export async function readEach<Item>(
  deps: PipelineDeps,
  stream: StreamKey,
  items: readonly Item[],
  { read, take, isOver }: EachReading<Item>,
): Queried<null> {
  const maxWidth = (await mayCloseLink(deps, stream)) ? 1 : maxParallel;
  let [next, width, largest] = [0, Math.min(4, maxWidth), 1];
  while (next < items.length && isOver?.() !== true) {
    const reads = items.slice(next, next + width).map(async (item) => ({ item, found: await read(item) }));
    for (const { item, found } of await Promise.all(reads)) {
      if (!found.ok) return found;
      largest = Math.max(largest, found.value === null ? 0 : sizeOf(found.value));
      await take(item, found.value);
    }
    next += width;
    width = Math.max(1, Math.min(4 * width, maxWidth, Math.floor(batchBytes / largest)));
  }
  return ok(null);
}

export function sizeOf({ subject, headerBlock, body }: StoredMessage): number {
  return subject.length + headerBlock.length + body.length;
}

/** The subject that a message is published to. `null`: it lacks the header that should name one. */
export function targetSubject(message: StoredMessage, target: ReplayTarget | null): string | null {
  if (target === null || target.kind === 'original') return message.subject;
  return target.kind === 'subject' ? target.subject : (headerValue(message, target.name)?.trim() ?? null);
}
