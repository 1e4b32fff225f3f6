import type { ClusterName, ServerName } from '../../../base/ids';
import type { DurationMs } from '../../../base/time';
import { thresholdFor } from '../../../session/installation/thresholds';
import type { ClusterModel } from '../../model/cluster-model';
import { isInService } from '../../model/presence';
import type { TopologyLink } from '../../topology/topology-model';
import type { FindingCandidate } from '../finding-rule';
import type { RuleSources } from '../rule-input';
import { serverSubject } from '../subjects';

/** A server connects to the others within seconds of its start (ms). */
const timeToConnect: DurationMs = 30_000;

/** Whether a server should have all its links: it is in service, and has not just started. */
export function isSettled({ model, thresholds }: RuleSources, name: ServerName): boolean {
  const server = model.servers.get(name);
  if (!server || server.upSince === null || !isInService(server.presence)) return false;
  return model.now - server.upSince >= Math.min(timeToConnect, thresholdFor(thresholds, 'restart-grace'));
}

export function endsOf({ from, to }: TopologyLink): readonly ServerName[] {
  return to === null ? [from] : [from, to];
}

/** Such as `n1 – n2`. */
export function linkName(link: TopologyLink): string {
  return endsOf(link).join(' – ');
}

/** Each of these servers once. */
export function serverSubjects(first: ServerName, names: readonly ServerName[]): FindingCandidate['subjects'] {
  return [serverSubject(first), ...[...new Set(names)].filter((name) => name !== first).map(serverSubject)];
}

export function clustersOf({ servers }: ClusterModel): readonly ClusterName[] {
  return [...new Set([...servers.values()].flatMap(({ cluster }) => cluster ?? []))];
}

/** In the largest clusters, links are polled only every ten minutes. */
export const maxLinkGap: DurationMs = 900_000;
