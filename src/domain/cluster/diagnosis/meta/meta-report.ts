import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { MetaFacts } from '#domain/replies/raft.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';

/** One server's own view of its meta group. The model has only the leader's. */
export interface MetaReport {
  readonly server: ServerName;
  /** `null`: its JetStream is not clustered. */
  readonly meta: MetaFacts | null;
  readonly asOf: LocalMs;
}

type Sources = Pick<RuleSources, 'model' | 'facts'>;

/** `null` unless the server responds, runs JetStream and has reported since it started. */
export function metaReportOf({ facts }: Sources, server: ServerModel | undefined): MetaReport | null {
  if (server?.jetstream !== true || server.isDisabled || !isResponding(server.presence)) return null;
  const report = facts.servers.get(server.name)?.meta;
  return report?.stamp.id === server.id ? { server: server.name, meta: report.value, asOf: report.stamp.at } : null;
}

export function metaReportsIn(sources: Sources, domain: DomainName): readonly MetaReport[] {
  const servers = [...sources.model.servers.values()].filter((server) => server.domain === domain);
  return servers.flatMap((server) => metaReportOf(sources, server) ?? []);
}

export function domainsOf({ model }: Sources): readonly DomainName[] {
  return [...new Set([...model.servers.values()].map(({ domain }) => domain))];
}
