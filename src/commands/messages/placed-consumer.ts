import type { Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { readerPrefix } from '#domain/cluster/verification/readers.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { placedConsumerReply, type PlacedConsumer } from '#wire/ops/verification.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { nullIf } from '#commands/stream-client.ts';
import { hindranceOf, type ReadContext, type Tried } from '#commands/verification/reader.ts';
import { ConsumerReader } from './consumer-reader.ts';

/** After this long without a pull, the server deletes the consumer by itself (ms). */
const inactivity: DurationMs = 10_000;
/** One of five peers is missed this often in a row once in 50 million times. */
const maxPlacements = 80;

interface Wanted {
  /** `null`: any. */
  readonly server: ServerName | null;
  readonly from: Count;
  /** A subject, which may have wildcards; empty: all. */
  readonly filter: string;
  /** The stream's limit for its consumers, or 0. */
  readonly maxInactivity: DurationMs;
}

/**
 * An R1 consumer reads the replica on its own server. The servers choose that at random, so it is created again until it
 * is the wanted one. They refuse such a consumer where reading would remove messages. The caller deletes it.
 */
export async function placeConsumer(context: ReadContext, wanted: Wanted): Tried<ConsumerReader> {
  for (let placements = 0; placements < maxPlacements && !context.signal.aborted; placements += 1) {
    // Short, because every delivery carries it.
    const name = readerPrefix + randomId().slice(0, 6);
    const placed = await create(context, name, wanted);
    const consumer = placed.ok ? placed.value : null;
    if (consumer !== null && (wanted.server === null || consumer.server === wanted.server))
      return ok(new ConsumerReader(context, name, consumer.maxBatch));
    // Also after a failure: a request without a response may have created it.
    const deleted = await temporaryConsumer(context.deps, context.place, name).delete();
    if (!placed.ok) return placed;
    if (!deleted.ok && deleted.error.kind !== 'refused') return err(hindranceOf(deleted.error));
  }
  return err({ kind: 'unread', servers: wanted.server === null ? [] : [wanted.server] });
}

/** `null`: the server that was chosen does not run its replica, which says nothing about consumers on the others. */
async function create(
  context: ReadContext,
  name: string,
  { from, filter, maxInactivity }: Wanted,
): Tried<PlacedConsumer | null> {
  const config = {
    description: 'Conclave is reading this stream',
    deliver_policy: 'by_start_sequence',
    opt_start_seq: from,
    ...(filter !== '' && { filter_subject: filter }),
    ack_policy: 'none',
    num_replicas: 1,
    mem_storage: true,
    inactive_threshold: Math.floor(Math.min(inactivity, maxInactivity || inactivity)) * 1_000_000,
  };
  const created = nullIf(
    await temporaryConsumer(context.deps, context.place, name).create(config, placedConsumerReply),
    'streamNotFound',
  );
  if (created.ok) return created;
  const why = hindranceOf(created.error);
  return err(why.kind === 'refused' ? { ...why, kind: 'consumerRefused' } : why);
}
