import type { Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { nullIf } from '#commands/stream-client.ts';
import { ConsumerReader, type ReadContext } from './consumer-reader.ts';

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

/** Creates a reader again until it is on the wanted server. `null`: that server does not run its replica. */
export async function placeConsumer(context: ReadContext, wanted: Wanted): Queried<ConsumerReader | null> {
  const { server, from, filter, maxInactivity } = wanted;
  const settings = {
    ...(filter !== '' && { filter_subject: filter }),
    inactive_threshold: Math.floor(Math.min(inactivity, maxInactivity || inactivity)) * 1_000_000,
  };
  for (let placements = 0; placements < maxPlacements && !context.signal.aborted; placements += 1) {
    // A server that does not run its replica says so, which says nothing about consumers on the others.
    const placed = nullIf(await ConsumerReader.create(context, from, settings), 'streamNotFound');
    if (!placed.ok) return placed;
    if (placed.value === null) continue;
    if (server === null || placed.value.server === server) return placed;
    const deleted = await placed.value.delete();
    if (!deleted.ok && deleted.error.kind !== 'refused') return deleted;
  }
  return ok(null);
}
