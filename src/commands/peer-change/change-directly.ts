import type { Baseline } from '#domain/actions/arrival/baseline.ts';
import type { ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { runCommand, send, verify } from '#commands/run.ts';
import type { DataVerdict } from './compare-data.ts';
import { followCopies } from './follow-copies.ts';
import { stillRunning, type ChangeProgress } from './progress.ts';
import { prepareBaselines } from './reading.ts';

/**
 * Removing a server and cancelling a move are outcomes of their own, even if a replica stays missing. They wait only this
 * long for the comparison, which then goes on without them (ms).
 */
const rebuildTime: DurationMs = 15_000;
/** A comparison has its result sooner, unless the stream has to come to rest again first (ms). */
const comparisonTime: DurationMs = 45_000;

/** Sends a change of peers as one request, and verifies it only once the streams' data has been compared. */
export async function changeDirectly(
  deps: PipelineDeps,
  confirmed: ConfirmedPlan,
  progress: ChangeProgress,
): Promise<Outcome> {
  const { clock } = deps;
  const takeBaselines = await prepareBaselines(deps, confirmed.command);
  const sent: { plan: Plan; baselines: readonly Baseline[]; at: number }[] = [];
  const first = await runCommand(deps, confirmed, progress.isCalledOff, (admitted) => {
    const { plan } = admitted;
    // The stream has changed since it was planned, and now needs temporary settings.
    if (plan.detour !== undefined) return Promise.resolve({ kind: 'aborted', reason: 'planChanged' });
    sent.push({ plan, baselines: takeBaselines(plan), at: clock.now() });
    return send(admitted);
  });
  const [request] = sent;
  if (request === undefined || first.kind === 'aborted' || first.kind === 'failed') return first;
  const { plan, baselines, at } = request;
  if (first.kind === 'notVerified') progress.tell(first);
  const { kind } = plan.command;
  const stopTimer =
    kind === 'serverRemove' || kind === 'streamCancelMove'
      ? clock.after(rebuildTime, () => progress.tell(first))
      : clock.after(comparisonTime, () => first.kind === 'verified' && progress.tell(stillRunning));
  const data = await followCopies(deps, baselines, progress, kind === 'streamUpdate' && plan.removes !== undefined);
  stopTimer();
  const peers =
    first.kind === 'notVerified' && data === 'whole' ? await verify(deps, plan, at, progress.isCalledOff) : first;
  return withData(peers.kind === 'verified' ? { ...peers, tookMs: clock.now() - at } : peers, data);
}

/** Missing data overrides any other outcome. */
export function withData(peers: Outcome, data: DataVerdict): Outcome {
  if (data === 'missing') return { kind: 'notVerified', reason: 'dataMissing' };
  const isOpen = peers.kind === 'verified' || (peers.kind === 'notVerified' && peers.reason === 'running');
  return data === 'unknown' && isOpen ? { kind: 'notVerified', reason: 'dataUnread' } : peers;
}
