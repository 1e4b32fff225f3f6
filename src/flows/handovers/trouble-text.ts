import { currentLeg } from '#domain/handovers/course.ts';
import type { Handover } from '#domain/handovers/handover.ts';
import type { StartRefusal } from '#domain/handovers/plan.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Translate } from '#text/translator.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';

interface StoppedRun extends Pick<Handover, 'kind' | 'steps' | 'step' | 'isReturning'> {
  /** The names of the two streams of the step at which it has stopped. */
  readonly streams: { readonly from: string; readonly to: string };
}

export function describeTrouble(t: Translate, trouble: StartRefusal | OpError, run?: StoppedRun): string {
  const streams = run?.streams ?? { from: '', to: '' };
  if (!('kind' in trouble)) return describeQueryFailure(t, trouble);
  if (trouble.kind === 'request') return describeQueryFailure(t, trouble.failure);
  if (trouble.kind === 'differs')
    return t(`handover-troubles:differs.${differenceIn(run)}`, { ...streams, sequence: String(trouble.sequence) });
  if (trouble.kind === 'lacks') {
    const kind = run?.kind === 'comeBack' ? 'comeBack' : 'failOver';
    return t(`handover-troubles:lacks.${kind}`, { ...streams, sequence: String(trouble.sequence) });
  }
  if (trouble.kind === 'replicaShort')
    return t('handover-troubles:replicaShort', { ...streams, server: trouble.server });
  return t(`handover-troubles:${trouble.kind}`);
}

/** The advice must name a control that the run offers. A failover finds a difference only after its origin has restarted. */
function differenceIn(run: StoppedRun | undefined) {
  if (run?.kind === 'failOver') return 'startedAgain';
  if (run?.isReturning) return 'giveUp';
  return run && currentLeg(run) > 0 ? 'return' : 'cancel';
}
