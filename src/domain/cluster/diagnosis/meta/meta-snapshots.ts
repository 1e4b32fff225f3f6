import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { metaSubject } from '#domain/cluster/diagnosis/subjects.ts';

/** An idle group takes no further snapshot, so its last one soon says nothing about the present (ms). */
const maxSnapshotAge: DurationMs = 900_000;
/** A busy group takes a snapshot every minute (ms). */
const timeToCompact: DurationMs = 300_000;

/** The meta leader's latest snapshot took long. Reported from 2.14 on. */
export const metaSnapshotSlow: FindingRule = ({ model: { metas }, facts, thresholds, isRaised }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, snapshot }) => {
    const id = `metaSnapshotSlow:${domain}`;
    if (leadership.kind !== 'led') return unknown(id);
    const { lastDuration: took = null, lastTime = null } = snapshot ?? {};
    const leadersTime = facts.servers.get(leadership.by)?.meta?.stamp.time;
    if (took === null || lastTime === null || leadersTime === undefined) return [];
    const limit = thresholdFor(thresholds, 'meta-snapshot-warn') * (isRaised(id) ? 0.8 : 1);
    if (took < limit || leadersTime - lastTime > maxSnapshotAge) return [];
    return bad({
      id,
      code: 'metaSnapshotSlow',
      severity: took < thresholdFor(thresholds, 'meta-snapshot-critical') ? 'P3' : 'P2',
      subjects: [metaSubject(domain)],
      values: { leader: leadership.by, took: { duration: took } },
    });
  });

/** The meta group's log stays large, so snapshots do not compact it. Reported from 2.14 on. */
export const metaLogLarge: FindingRule = ({ model: { metas }, thresholds, isRaised }) =>
  [...metas.values()].flatMap<RuleResult>(({ domain, leadership, snapshot, asOf }) => {
    const id = `metaLogLarge:${domain}`;
    if (leadership.kind !== 'led' || asOf === null) return unknown(id);
    if (snapshot === null) return [];
    const bytes = approximate(snapshot.pendingBytes);
    if (bytes < thresholdFor(thresholds, 'meta-log-bytes') * (isRaised(id) ? 0.5 : 1)) return [];
    return bad({
      id,
      code: 'metaLogLarge',
      severity: 'P3',
      subjects: [metaSubject(domain)],
      values: { leader: leadership.by, size: { bytes }, entries: approximate(snapshot.pendingEntries) },
      holdFor: timeToCompact,
      asOf,
    });
  });
