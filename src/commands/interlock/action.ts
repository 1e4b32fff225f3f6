import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { ConfirmedPlan, Plan } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import { departureFrom, isByPreflight } from '#domain/actions/rules/actions.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { ChangeOptions, Reply, TransportError } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { freshRound } from '#commands/fresh-round.ts';
import { planNow, rereadScopeOf } from '#commands/plan.ts';
import { senderOf, type Sender } from './interlock.ts';

/** Leaders respond in 2 to 9 ms, so one that misses this deadline is not responding rather than slow (ms). */
const replyDeadline: DurationMs = 5000;
/** Maximum data age when the check before sending begins (ms). Liveness may be one round old; everything else is re-read. */
const freshAge: DurationMs = 4000;

export interface AdmittedAction {
  /** Made anew from what was just read. */
  readonly plan: Plan;
  /** Sends its request. `answers` is for one that several servers decide on. */
  readonly send: (
    deadline?: DurationMs,
    answers?: Omit<ChangeOptions, 'deadlineMs'>,
  ) => Promise<Result<Reply, TransportError>>;
  /** For data that follows the request. */
  readonly sender: Sender;
}

type Checked = Result<Plan, RefusalReason | 'planChanged'>;

/** Plans a confirmed action again until it is allowed, or has been refused for longer than an election takes. */
export async function admitAction(
  deps: PipelineDeps,
  confirmed: ConfirmedPlan,
  isCancelled: () => boolean,
): Promise<Result<AdmittedAction, RefusalReason | 'planChanged'>> {
  const { clock, signal, senders, audited } = deps;
  if (audited === undefined) return err('auditNotSaved');
  let isFirst = true;
  const checked = await waitUntil(
    { clock, signal, timeout: 5000, pause: 500 },
    () => check(deps, confirmed, isFirst).finally(() => (isFirst = false)),
    (seen) => seen.ok || seen.error === 'planChanged' || !isTransientRefusal(seen.error) || isCancelled(),
    () => 'refused',
  );
  if (isCancelled()) return err('calledOff');
  if (!checked.ok) return checked;
  const plan = checked.value;
  const { request } = plan;
  if (request === null) return err('unsendable');
  audited.onAdmitted?.(plan);
  const send: AdmittedAction['send'] = (deadline = replyDeadline, answers) =>
    senders.sendChange(request, deadline, answers);
  return ok({ plan, send, sender: senderOf(deps) });
}

/** What the stream's leader alone can tell is read from it, unless the model stands in the way. */
async function check(deps: PipelineDeps, confirmed: ConfirmedPlan, isFirst: boolean): Promise<Checked> {
  const { command, seen } = confirmed;
  if (isFirst && isByPreflight(command)) {
    const checked = ifConfirmed(confirmed, await planNow(deps, command, defaultMaxAge, seen));
    if (checked.ok) return checked;
  }
  const begun = deps.clock.now();
  const answered = await freshRound(deps, rereadScopeOf(command));
  if (answered === null) return err('dataTooOld');
  const checked = ifConfirmed(confirmed, await planNow(deps, command, freshAge + deps.clock.now() - begun, seen));
  const leader = checked.ok ? checked.value.basis.leader : null;
  return leader !== null && !answered.has(leader) ? err('leaderSilent') : checked;
}

function ifConfirmed(confirmed: ConfirmedPlan, fresh: Plan): Checked {
  const reason = fresh.permit.kind === 'refused' ? fresh.permit.reason : departureFrom(confirmed, fresh);
  return reason === null ? ok(fresh) : err(reason);
}
