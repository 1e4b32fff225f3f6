import type { LocalMs } from '#domain/base/time.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import { peersOf } from '#domain/actions/preconditions/group.ts';
import type { Shortfall } from './arrival.ts';
import type { Baseline } from './baseline.ts';

/** What a change of peers has lost, as the ledger of losses keeps it. */
export function lossOfShortfall({ stream, at: lastSeen }: Baseline, shortfall: Shortfall, at: LocalMs): Loss {
  const { domain, account, accountName, name, configuredReplicas: replicas, created, state } = stream;
  const { servers, messages, consumers } = shortfall;
  return {
    code: 'lostInMove',
    held: { domain, account, accountName, name, replicas, created, holders: peersOf(stream), lastSeen, state },
    servers,
    at,
    messages,
    isPartial: true,
    ...(consumers.length > 0 && { consumers: consumers.map((consumer) => consumer.name) }),
  };
}
