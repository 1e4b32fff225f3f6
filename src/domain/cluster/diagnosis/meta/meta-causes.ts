import type { DomainName } from '#domain/base/ids.ts';
import type { ClusterModel, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { routeBrokenId, serverDownId } from '#domain/cluster/diagnosis/subjects.ts';

export function metaSplitId(domain: DomainName): string {
  return `metaSplit:${domain}`;
}

export function metaSizeId(domain: DomainName): string {
  return `metaSizeWrong:${domain}`;
}

/** The findings that explain an election: a broken route among the peers, or a peer that is down or just back. */
export function electionCauses({ servers }: ClusterModel, { peers }: MetaGroup): readonly string[] {
  const names = peers.flatMap(({ server }) => server ?? []);
  const routes = new Set(names.map((name) => routeBrokenId(servers.get(name)?.cluster ?? null)));
  return [...routes, ...names.map(serverDownId)];
}
