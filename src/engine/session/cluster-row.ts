import type { ClusterRow } from '#contract/features/cluster.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { deploymentServers } from '#domain/cluster/model/deployment-name.ts';

/** The row of the `cluster` topic. Returns `known` if only the time has changed. */
export function clusterRow(
  model: ClusterModel,
  name: string,
  store: string | null,
  problems: ProblemCount | null,
  known: ClusterRow | null,
  /** Set for a tenant's own user. */
  tenant?: AccountId,
): ClusterRow {
  const fresh: ClusterRow = {
    key: clusterKey(name),
    // What a page stores under it is not for the cluster's other users.
    store: store !== null && tenant !== undefined ? `${store}~${tenant}` : store,
    ...(tenant !== undefined && { tenant }),
    name: name || nameOfSingle(model),
    now: model.now,
    link: model.link,
    metas: sameList(known?.metas, [...model.metas.values()]),
    accounts: sameList(known?.accounts, [...model.accounts.values()]),
    rounds: sameList(known?.rounds, [...model.rounds.values()]),
    periods: model.periods,
    problems,
    summary: model.summary,
  };
  if (!known) return fresh;
  const parts = [
    'key',
    'store',
    'name',
    'link',
    'metas',
    'accounts',
    'rounds',
    'periods',
    'problems',
    'summary',
  ] as const;
  return parts.every((part) => known[part] === fresh[part]) ? known : fresh;
}

/** A standalone server goes by its own name. */
function nameOfSingle({ servers }: ClusterModel): string {
  const [one, another] = deploymentServers(servers.values());
  return one === undefined || another !== undefined ? '' : one.name;
}

/** Makes a name from the cluster safe for URLs. */
export function clusterKey(name: string): string {
  return name.replace(/[^A-Za-z0-9_.-]/g, '_').slice(0, 64) || 'cluster';
}

function sameList<T>(known: readonly T[] | undefined, fresh: readonly T[]): readonly T[] {
  return known?.length === fresh.length && known.every((item, i) => item === fresh[i]) ? known : fresh;
}
