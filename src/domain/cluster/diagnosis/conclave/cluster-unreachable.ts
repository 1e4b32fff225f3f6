import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { clusterSubject } from './cluster-subject.ts';

const id = 'clusterUnreachable';
/** A longer time between two runs means that the machine was asleep or the page was frozen. */
const maxPause: DurationMs = 10_000;

/** No server responds. Only the time in which Conclave was running without a pause counts. */
export function clusterUnreachable(): FindingRule {
  let watching: { readonly since: LocalMs; readonly until: LocalMs } | null = null;
  let respondedAt: LocalMs | null = null;
  return ({ model, thresholds, isRaised }) => {
    const { now, link, rounds } = model;
    const awakeSince = watching === null || Math.abs(now - watching.until) > maxPause ? now : watching.since;
    watching = { since: awakeSince, until: now };
    const round = rounds.get('liveness');
    if (round !== undefined && round.answered.length > 0) respondedAt = round.endedAt;
    const last = respondedAt ?? awakeSince;
    const limit = Math.max(thresholdFor(thresholds, 'unreachable-critical'), maxPause);
    if (Math.abs(now - last) < limit) return [];
    const since = localMs(Math.max(Math.min(last, now), awakeSince));
    if (now - since < limit && !isRaised(id)) return unknown(id);
    return bad({
      id,
      code: link === 'refused' ? 'conclaveRefused' : 'clusterUnreachable',
      severity: 'P1',
      subjects: [clusterSubject(model)],
      values: { last: { time: last }, servers: [...model.servers.keys()] },
      since,
      raiseAfter: 1,
    });
  };
}
