import type { StartRefusal } from '../../domain/handovers/plan';
import type { OpError } from '../../domain/session/access/errors';
import type { Translate } from '../../text/translator';
import { describeQueryFailure } from '../account/failure-text';

/** `streams` names the two streams of the step at which a run has stopped. */
export function describeTrouble(t: Translate, trouble: StartRefusal | OpError, streams = { from: '', to: '' }): string {
  if (!('kind' in trouble)) return describeQueryFailure(t, trouble);
  if (trouble.kind === 'request') return describeQueryFailure(t, trouble.failure);
  if (trouble.kind === 'differs') return t('handover-troubles:differs', { sequence: String(trouble.sequence) });
  if (trouble.kind === 'replicaShort')
    return t('handover-troubles:replicaShort', { ...streams, server: trouble.server });
  return t(`handover-troubles:${trouble.kind}`);
}
