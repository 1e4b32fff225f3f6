import type { DomainName, ServerName } from '../../base/ids';
import type { DurationMs, LocalMs, ServerMs } from '../../base/time';
import type { ConsumerModel, RoundModel, ServerModel } from '../../cluster/model/cluster-model';
import { isInService } from '../../cluster/model/presence';
import type { EvacuationCluster, EvacuationRun } from '../evacuation/evacuation';
import { lockLaterSteps, type ChecklistStep, type ChecklistStepState, type RestartRow } from './checklist';
import { decommissionChecklist, evacuationStep } from './decommission';
import { hasRestarted, isDown, restartSteps, rollingRestart } from './rolling-restart';
import { leadersStep, type IsAccountReachable } from './steps';
import { assetsOf, stopImpactOf, tagOf, type StopImpact } from './stop-impact';

export const maintenanceModes = ['restart', 'offline', 'remove'] as const;
export type MaintenanceMode = (typeof maintenanceModes)[number];

/** What the operator has decided. All other progress is read from the cluster. */
export interface MaintenanceChoices {
  /** `null`: the servers of `domain`, one at a time. */
  readonly server: ServerName | null;
  readonly domain: DomainName;
  /** The servers that a rolling restart leaves out. */
  readonly skipped: readonly ServerName[];
  readonly mode: MaintenanceMode;
  /** A server that started later has been restarted. `null` before the beginning. */
  readonly since: ServerMs | null;
  /** The server whose stop was agreed to, with the tags of the streams and consumers that may stop with it. */
  readonly prepared: { readonly server: ServerName; readonly accepted: ReadonlySet<string> } | null;
  /** The leaders have been balanced since, or need not be. */
  readonly isBalanced: boolean;
}

export interface MaintenanceFacts {
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly run: EvacuationRun | null;
  readonly isReached: IsAccountReachable;
}

export interface Maintenance {
  /** The server that the steps are about, if the cluster knows it. */
  readonly server: ServerModel | null;
  /** Of a rolling restart. */
  readonly order: readonly RestartRow[];
  readonly steps: readonly ChecklistStep[];
  /** The step that the page is about; `null` when all are done. */
  readonly current: ChecklistStep | null;
  /** `null` once the server is back. */
  readonly impact: StopImpact | null;
}

/** Half as much again as the longest time between two polls of the streams (ms). */
const maxStreamsAge: DurationMs = 45_000;
const streamPolls: readonly RoundModel['request'][] = ['placement', 'account', 'configuration'];

/** A live connection is not enough: streams are not polled while a tab is hidden or the connection is down. */
export function areStreamsCurrent(rounds: readonly RoundModel[], now: LocalMs): boolean {
  return rounds.some(
    ({ request, answered, endedAt }) =>
      streamPolls.includes(request) && answered.length > 0 && now - endedAt <= maxStreamsAge,
  );
}

/** The steps of a restart, a longer absence, a removal or a rolling restart. */
export function maintenanceOf(facts: MaintenanceFacts, choices: MaintenanceChoices): Maintenance {
  const { cluster, consumers, isReached } = facts;
  const rolling =
    choices.server === null ? rollingRestart(cluster, choices.domain, choices.since, isReached, choices.skipped) : null;
  const name = rolling === null ? choices.server : (rolling.current ?? firstOf(rolling.servers, choices));
  const server = cluster.servers.find((one) => one.name === name) ?? null;
  const { since, mode } = choices;
  const isBack =
    mode !== 'remove' && server !== null && since !== null && hasRestarted(server, since) && !isDown(server);
  const impact = server === null || isBack ? null : stopImpactOf(cluster, consumers, server);
  const steps = lockLaterSteps(stepsOf()).map((step): ChecklistStep =>
    cluster.link === 'live' ? step : { ...step, state: 'unknown' },
  );
  return { server, order: rolling?.servers ?? [], steps, current: currentStepOf(steps), impact };

  function stepsOf(): readonly ChecklistStep[] {
    if (name !== null && mode === 'remove')
      return decommissionChecklist(cluster, name, facts.run, isReached).steps.flatMap((step) =>
        step.id === 'stop' ? [impactStep(server, impact, choices), step] : [step],
      );
    const after: readonly ChecklistStep[] = [
      ...restartSteps(cluster, server?.domain ?? choices.domain, null, isReached),
      { id: 'balance', state: choices.isBalanced ? 'done' : 'open' },
    ];
    if (server === null)
      return name === null && since !== null ? after : [{ id: 'ready', state: 'unknown', blockers: [] }];
    const before = stepsUntilBack(facts, server, impactStep(server, impact, choices), mode);
    return isBack ? [...inState(before, 'done'), ...after] : [...before, ...inState(after, 'locked')];
  }
}

/** Before a rolling restart has begun, it shows the steps of the server that will be first. */
function firstOf(order: readonly RestartRow[], { since, skipped }: MaintenanceChoices): ServerName | null {
  return since === null ? (order.find(({ server }) => !skipped.includes(server))?.server ?? null) : null;
}

function stepsUntilBack(
  { cluster, consumers, run, isReached }: MaintenanceFacts,
  server: ServerModel,
  impact: ChecklistStep,
  mode: MaintenanceMode,
): readonly ChecklistStep[] {
  const replicas = mode === 'offline' ? [evacuationStep(cluster, server, run)] : [];
  // Replicas that no other server can take stay, and the next step names what stops because of that.
  const moved = replicas.map((step): ChecklistStep =>
    step.state === 'blocked' || isDown(server) ? { ...step, state: 'done' } : step,
  );
  const isMoving = moved.some(({ state }) => state === 'busy');
  return restartSteps(cluster, server.domain, server, isReached).flatMap((step): readonly ChecklistStep[] => {
    if (step.id === 'whole') return [{ ...step, id: 'ready', state: isMoving ? 'done' : step.state }, ...moved, impact];
    return [step.id === 'leaders' ? leadersStep(cluster, server, isReached, consumers) : step];
  });
}

/** Opens again when something that was not accepted would stop. */
function impactStep(
  server: ServerModel | null,
  impact: StopImpact | null,
  { prepared }: MaintenanceChoices,
): ChecklistStep {
  if (server === null || impact === null || !isInService(server.presence)) return { id: 'impact', state: 'done' };
  if (!impact.isComplete) return { id: 'impact', state: 'unknown' };
  const isAccepted =
    prepared?.server === server.name && assetsOf(impact).every((key) => prepared.accepted.has(tagOf(key)));
  return { id: 'impact', state: isAccepted ? 'done' : 'open' };
}

/** The first unfinished step. While the server is stopping, what came before no longer matters. */
function currentStepOf(steps: readonly ChecklistStep[]): ChecklistStep | null {
  const stopping = steps.find(({ id, state }) => id === 'stop' && state === 'busy');
  return stopping ?? steps.find(({ state }) => state !== 'done') ?? null;
}

function inState(steps: readonly ChecklistStep[], state: ChecklistStepState): readonly ChecklistStep[] {
  return steps.map((step) => ({ ...step, state }));
}
