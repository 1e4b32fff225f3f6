import type { DomainName, ServerId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { hasAnnouncedShutdown, isNotResponding } from '#domain/cluster/model/presence.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { electionCauses, metaSplitId } from './meta-causes.ts';

/** One run of a server as the leader. */
interface Leader {
  readonly server: ServerName;
  readonly run: ServerId | null;
}

interface Change extends Leader {
  /** When its successor was first seen. */
  readonly at: LocalMs;
}

/** The meta leader keeps changing. Every server that stops may hand over once. */
export function metaLeaderUnstable(): FindingRule {
  const memories = new Map<DomainName, { readonly leader: Leader; readonly changes: readonly Change[] }>();
  return ({ model, thresholds, isRaised }) =>
    [...model.metas.values()].flatMap<RuleResult>((meta) => {
      const { domain, leadership } = meta;
      const id = `metaLeaderUnstable:${domain}`;
      if (leadership.kind !== 'led') return unknown(id);
      const period = thresholdFor(thresholds, 'meta-leader-changes-window');
      const before = memories.get(domain);
      const leader = { server: leadership.by, run: model.servers.get(leadership.by)?.id ?? null };
      const changes = (before?.changes ?? []).filter(({ at }) => Math.abs(model.now - at) < period);
      if (before && before.leader.server !== leader.server) changes.push({ ...before.leader, at: model.now });
      memories.set(domain, { leader, changes });

      const unexplained = changes.filter((change, index) => !isHandOver(model, change, changes.slice(index + 1)));
      const limit = thresholdFor(thresholds, 'meta-leader-changes');
      if (unexplained.length === 0 || unexplained.length < (isRaised(id) ? limit * 0.6 : limit)) return [];
      const leaders = [...new Set([...unexplained.map(({ server }) => server), leader.server])].sort();
      return bad({
        id,
        code: 'metaLeaderUnstable',
        severity: 'P2',
        subjects: [metaSubject(domain)],
        causedBy: [metaSplitId(domain), ...electionCauses(model, meta)],
        values: { changes: unexplained.length, period: { duration: period }, leaders },
        since: unexplained[0]?.at ?? null,
      });
    });
}

/** Whether this was the last time that a server led before it stopped. */
function isHandOver({ servers }: ClusterModel, { server, run }: Change, later: readonly Change[]): boolean {
  const now = servers.get(server);
  const hasStopped = now?.id !== run || hasAnnouncedShutdown(now.presence) || isNotResponding(now.presence);
  return hasStopped && !later.some((change) => change.run === run);
}
