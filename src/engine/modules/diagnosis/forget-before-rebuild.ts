import { keyOfHeld } from '#domain/cluster/losses/loss.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ModelHost } from '#engine/session/model-host.ts';

/**
 * Stops waiting for the servers and streams that a rebuilt cluster does not have. Its streams would otherwise count as
 * unavailable on servers that have come back under new names, and could not be created again.
 */
export function forgetBeforeRebuild(host: ModelHost, { servers, streams }: ClusterModel): void {
  const storing = [...servers.values()].filter(({ jetstream }) => jetstream === true);
  // Of a leaf node's domain that is cut off, nothing is known.
  const domains = new Set(storing.flatMap(({ presence, domain }) => (presence.kind === 'answering' ? [domain] : [])));
  for (const { name, presence, domain } of storing)
    if (presence.kind === 'silent' && domains.has(domain)) host.forgetServer(name);
  const blocks = [...host.inventory.blocks].map(([key, block]) => {
    const kept = [...block].filter(
      ([, one]) => !domains.has(one.domain) || streams.get(keyOfHeld(one))?.source === 'reported',
    );
    return [key, new Map(kept)] as const;
  });
  host.replaceInventory({ blocks: new Map(blocks.filter(([, block]) => block.size > 0)) });
}
