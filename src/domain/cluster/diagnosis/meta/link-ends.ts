import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import type { FindingCandidate } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';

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
