import type { ServerName } from '#domain/base/ids.ts';
import type { EvacuationCluster, EvacuationRow, Remains } from './evacuation.ts';

/** Nothing remains only if the server's own totals show no stream or consumer replicas, and another server is the meta leader. */
export function remainsOn(
  { link, servers }: Pick<EvacuationCluster, 'link' | 'servers'>,
  name: ServerName,
  rows: readonly EvacuationRow[],
): Remains {
  const server = servers.find((one) => one.name === name);
  if (link !== 'live' || server?.presence.kind !== 'answering') return { kind: 'notKnown' };
  const { totals, replicaCount, leads, metaRole } = server;
  if (totals === null || replicaCount === null || leads === null || metaRole === 'unknown') return { kind: 'notKnown' };
  const here = rows.filter(({ phase }) => phase.kind !== 'gone' && phase.kind !== 'fills');
  const left = {
    replicas: Math.max(here.length, totals.streams),
    singleReplicas: here.filter(({ stream }) => stream.replicas.length === 1).length,
    leads: Math.max(leads, here.filter((row) => row.leads).length),
    consumers: totals.consumers,
    leadsMeta: metaRole === 'leader',
    filling: rows.filter(({ phase }) => phase.kind === 'fills').length,
  };
  const nothing = left.replicas + left.leads + left.consumers + left.filling === 0;
  return nothing && !left.leadsMeta ? { kind: 'nothing' } : { kind: 'left', ...left };
}
