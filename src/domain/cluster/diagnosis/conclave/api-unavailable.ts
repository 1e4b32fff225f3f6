import type { DurationMs } from '../../../base/time';
import { bad, unknown, type FindingRule } from '../finding-rule';
import { serversAway } from '../replicas/assets';
import { serverDownId } from '../subjects';
import { clusterSubject } from './cluster-subject';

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
