import type { DomainName } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { countingReports, restartedServers } from '#domain/cluster/diagnosis/restart-grace.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { metaSubject, routeBrokenId } from '#domain/cluster/diagnosis/subjects.ts';
import { metaSplitId } from './meta-causes.ts';
import { domainsOf, metaReportsIn, type MetaReport } from './meta-report.ts';

/** Longer than a former leader keeps its claim once another has been elected (ms). */
const settling: DurationMs = 15_000;

/** The servers of one JetStream domain follow different meta leaders, or do not form one group at all. */
export const metaSplit: FindingRule = (input) => domainsOf(input).flatMap((domain) => judge(input, domain));

function judge(input: RuleInput, domain: DomainName): readonly RuleResult[] {
  const { servers, metas } = input.model;
  const id = metaSplitId(domain);
  const reports = metaReportsIn(input, domain);
  const asOf = localMs(Math.min(...reports.map((report) => report.asOf)));
  const common = { id, subjects: [metaSubject(domain)], holdFor: settling, asOf } as const;
  const peers = metas.get(domain)?.peers ?? [];
  const standalone = reports.filter(({ server, meta }) => meta === null && !peers.some((one) => one.server === server));
  const leaders = reports.filter(({ server, meta }) => meta?.leader === server);
  const separate = [
    ...leaders.filter((leader) => leaders.every((other) => !knowEachOther(leader, other))),
    ...standalone,
  ];
  if (separate.length > 1)
    return bad({ ...common, code: 'metaDomainShared', severity: 'P2', values: { servers: namesOf(separate) } });

  const counting = countingReports(reports, peers.length, restartedServers(input));
  const named = [...new Set(counting.flatMap(({ meta }) => meta?.leader ?? []))].sort();
  if (named.length > 1) {
    const views = named.map((leader) => {
      const side = counting.filter(({ meta }) => meta?.leader === leader);
      return `${namesOf(side).join(' + ')} → ${leader}`;
    });
    const causedBy = named.map((leader) => routeBrokenId(servers.get(leader)?.cluster ?? null));
    return bad({ ...common, code: 'metaSplit', severity: 'P1', causedBy, values: { leaders: named, views } });
  }
  const isPartial = [...servers.values()].some((one) => one.domain === domain && isNotResponding(one.presence));
  return isPartial && input.isRaised(id) ? unknown(id) : [];
}

function knowEachOther(a: MetaReport, b: MetaReport): boolean {
  const lists = ({ meta }: MetaReport, { server }: MetaReport) => meta?.replicas?.some(({ name }) => name === server);
  return a !== b && (lists(a, b) === true || lists(b, a) === true);
}

function namesOf(reports: readonly MetaReport[]): readonly string[] {
  return reports.map(({ server }) => server).sort();
}
