import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Inventory, RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ClusterFingerprint } from './fingerprint.ts';
import { isStillReported } from './identify-cluster.ts';

/** Streams from one poll were all seen within this time (ms). */
const onePoll: DurationMs = 15_000;

/**
 * Takes the streams that no server can report any more from a legacy inventory, which was keyed by name only and may
 * mix several clusters. The cluster viewed last dropped whatever its servers did not have. So all entries belong to
 * this cluster if the last poll did and none is contradicted now. Otherwise only those seen in the same poll as a
 * stream that still exists are taken.
 */
export function inheritLegacyInventory(
  old: Inventory,
  fingerprint: Pick<ClusterFingerprint, 'streams' | 'since'>,
  servers: ReadonlyMap<ServerName, Pick<ServerModel, 'presence'>>,
): Inventory {
  const all = [...old.blocks.values()].flatMap((block) => [...block.values()]);
  const here = new Set(all.filter((stream) => isStillReported(stream, fingerprint)));
  const polls = new Set([...here].map(pollOf));
  const isNear = (poll: number) => polls.has(poll) || polls.has(poll - 1) || polls.has(poll + 1);
  const isLost = ({ holders }: RememberedStream) =>
    holders.every((name) => servers.get(name)?.presence.kind !== 'answering');

  const last = all.reduce((latest, stream) => Math.max(latest, pollOf(stream)), Number.NEGATIVE_INFINITY);
  const isPure = isNear(last) && all.every((one) => here.has(one) || isNear(pollOf(one)) || isLost(one));
  const isKept = (stream: RememberedStream) => isLost(stream) && (isPure || isNear(pollOf(stream)));
  const blocks = [...old.blocks].map(
    ([key, block]) => [key, new Map([...block].filter(([, stream]) => isKept(stream)))] as const,
  );
  return { blocks: new Map(blocks.filter(([, block]) => block.size > 0)) };
}

function pollOf({ lastSeen }: RememberedStream): number {
  return Math.floor(lastSeen / onePoll);
}
