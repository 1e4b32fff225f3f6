/*
 * Changes an interest stream's peers with Limits retention. Each step is an action like any other: planned from fresh data,
 * audited, sent once and verified. Whatever becomes of the steps in between, the real settings are set back as soon as
 * that is safe. They are noted in the stream's metadata, so a finding says what is left if a page is closed first.
 */
import type { Command, ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import { isTransientRefusal } from '#domain/actions/commands/refusal.ts';
import { changesPeers, verifyDeadlineOf } from '#domain/actions/rules/actions.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { uncounted } from '#domain/config/removal/removal.ts';
import { withLimitsRetention, withRealSettings } from '#domain/config/stream/temporary.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { admitAction } from '#commands/interlock/action.ts';
import { runAudited } from '#commands/interlock/audited.ts';
import { asRun } from '#commands/interlock/interlock.ts';
import { planUnattended } from '#commands/plan.ts';
import { runCommand } from '#commands/run.ts';
import { changeDirectly, withData } from './change-directly.ts';
import { followCopies } from './follow-copies.ts';
import { stillRunning, type ChangeProgress } from './progress.ts';
import { prepareBaselines } from './reading.ts';
import { awaitSettled } from './settled.ts';
import { editOf, afterChange } from './stream-edit.ts';

/** How often to try setting the stream back. A busy stream can change between a plan and its check. */
const maxAttempts = 5;
/** The runner tries for as long as it takes, and each request has an entry in the audit log (ms). */
const latePause: DurationMs = 60_000;
const notSent: Outcome = { kind: 'aborted', reason: 'configUnread' };

interface Journey {
  readonly deps: PipelineDeps;
  readonly stream: StreamKey;
  readonly progress: ChangeProgress;
}

/** `noteTemporary`: told before the stream gets temporary settings, and when those need not be set back any more. */
export async function takeDetour(
  deps: PipelineDeps,
  confirmed: ConfirmedPlan,
  noteTemporary: (isTemporary: boolean) => Promise<void>,
  progress: ChangeProgress,
): Promise<Outcome> {
  const { clock } = deps;
  const takeBaselines = await prepareBaselines(deps, confirmed.command);
  const checked = await admitAction(deps, confirmed, progress.isCalledOff);
  if (!checked.ok) return { kind: 'aborted', reason: checked.error };
  const { plan } = checked.value;
  const { command, detour } = plan;
  if (detour === undefined || !('stream' in command)) return { kind: 'aborted', reason: 'planChanged' };
  const journey = { deps: asRun(deps), stream: command.stream, progress };
  const baselines = takeBaselines(plan);
  const begun = clock.now();
  const opening = await editOf(deps, command.stream, withLimitsRetention);
  if (opening === null) return notSent;
  await noteTemporary(true);
  const stopTimer = clock.after(verifyDeadlineOf(plan), () => progress.tell(stillRunning));
  try {
    const opened = await step(journey, opening);
    if (opened.kind === 'aborted' || opened.kind === 'failed') return await noteTemporary(false).then(() => opened);
    const changed = opened.kind === 'verified' ? await changeMeanwhile(journey, command) : opened;
    // A stream whose replicas lack data is left as it is, so that Interest retention removes nothing more.
    if (changed.kind === 'notVerified' && changed.reason === 'dataMissing')
      return await noteTemporary(false).then(() => changed);
    if (!(await setBack(journey))) return { kind: 'notVerified', reason: 'settingsLeft' };
    await noteTemporary(false);
    const data = await followCopies(deps, baselines, progress);
    return withData(changed.kind === 'verified' ? { ...changed, tookMs: clock.now() - begun } : changed, data);
  } finally {
    stopTimer();
  }
}

/** The change that the temporary settings make safe. */
async function changeMeanwhile(journey: Journey, command: Command): Promise<Outcome> {
  const { deps, stream, progress } = journey;
  if (!(await awaitSettled(deps, stream, progress))) return { kind: 'notVerified', reason: 'timeout' };
  if (progress.isCalledOff()) return { kind: 'notVerified', reason: 'calledOff' };
  return step(journey, command.kind === 'streamUpdate' ? afterChange(command, withLimitsRetention) : command);
}

/**
 * Resolves with whether the stream has its real settings for good. A leader that is behind reports them too, and applies
 * the temporary ones later, so they count only once they have been requested, or when it `isLate`.
 */
export async function setBack(journey: Journey, isLate = false): Promise<boolean> {
  const { deps, stream, progress } = journey;
  const always = { ...journey, progress: { ...progress, isCalledOff: () => progress.signal.aborted } };
  let isRequested = isLate;
  for (let attempts = 0; attempts < maxAttempts; attempts += 1) {
    if (!(await awaitSettled(deps, stream, progress))) return false;
    const edit = await editOf(deps, stream, withRealSettings);
    if (edit === null) continue;
    if (edit.config === edit.present) return isRequested;
    isRequested = true;
    const outcome = await step(always, edit);
    if (outcome.kind === 'verified') return true;
    if (isLate) await sleep(deps.clock, latePause, progress.signal);
    if (outcome.kind === 'failed' || isLate) return false;
  }
  return false;
}

async function step({ deps, progress }: Journey, command: Command): Promise<Outcome> {
  const plan = await planUnattended(deps, command);
  if (plan.permit.kind === 'refused' && !isTransientRefusal(plan.permit.reason))
    return { kind: 'aborted', reason: plan.permit.reason };
  // Interest retention removes what has been acknowledged meanwhile, as it would have without the detour.
  const confirmed = { ...plan, removes: uncounted };
  // The check before sending waits out a refusal that an election has caused.
  return runAudited(deps, plan, (audited) =>
    changesPeers(command, plan.effect)
      ? changeDirectly(audited, confirmed, progress)
      : runCommand(audited, confirmed, progress.isCalledOff),
  );
}
