import type { DurationMs } from '#domain/base/time.ts';
import { bad, unknown, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serversAway } from '#domain/cluster/diagnosis/replicas/assets.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { clusterSubject } from './cluster-subject.ts';

const code = 'apiUnavailable';
/** A meta leader is elected within 9 s (ms). */
const longFailure: DurationMs = 15_000;

/** All that an ordinary user can tell of a meta group without a leader. */
export const apiUnavailable: FindingRule = ({ model }) => {
  const { listing } = model.summary;
  if (!listing?.failure) return [];
  const { since, reason } = listing.failure;
  if (model.now - since < longFailure) return unknown(code);
  return bad({
    id: code,
    code,
    severity: 'P1',
    subjects: [clusterSubject(model)],
    values: { reason: { text: reason } },
    causedBy: serversAway(model, listing.domain).map(serverDownId),
    since,
  });
};
