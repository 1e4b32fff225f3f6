import type { DomainName, ServerName } from '../../base/ids';
import type { ServerMs } from '../../base/time';
import type { ConsumerModel, ServerModel } from '../../cluster/model/cluster-model';
import { isInService } from '../../cluster/model/presence';
import type { EvacuationCluster, EvacuationRun } from '../evacuation/evacuation';
import { isChanging } from '../preconditions/group';
import { consumerBlockers } from './blockers';
import { isPassed, lockLaterSteps, type ChecklistStep, type RestartRow } from './checklist';
import { decommissionChecklist, evacuationSteps } from './decommission';
import { hasRestarted, isDown, restartSteps, rollingRestart } from './rolling-restart';
import { leadersStep, type IsAccountReachable } from './steps';
import { isHeldBy, pageHolder, type StopGrant } from './stop-grant';
import { areAssetsRead, assetsOf, stopImpactOf, tagOf, type StopImpact } from './stop-impact';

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
  /** The tags of the accounts without access whose leaders may stay. */
  readonly passedOver: ReadonlySet<string>;
  /** The tag of a server, and the steps that were done while it was safe to stop. Its stop erases the evidence. */
  readonly verified: { readonly server: string; readonly steps: readonly string[] } | null;
  readonly balance: 'open' | 'done' | 'skipped';
}

export interface MaintenanceFacts {
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly run: EvacuationRun | null;
  readonly isReached: IsAccountReachable;
  readonly grant: StopGrant | null;
}

export interface Maintenance {
  /** The server that the steps are about, if the cluster knows it. */
  readonly server: ServerModel | null;
  /** Of a rolling restart. */
  readonly order: readonly RestartRow[];
  readonly steps: readonly ChecklistStep[];
  /** The step that the page is about; `null` when none is left. */
  readonly current: ChecklistStep | null;
  /** `null` once the server is back. */
  readonly impact: StopImpact | null;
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
  const hasStopped = isBack || server === null || isDown(server);
  const verified = hasStopped && choices.verified?.server === tagOf(name ?? '') ? choices.verified.steps : [];
  const steps = lockLaterSteps(stepsOf().map(withAllBlockers)).map((step): ChecklistStep => {
    if (cluster.link !== 'live') return { ...step, state: 'unknown' };
    return step.state === 'skipped' && verified.includes(step.id) ? { ...step, state: 'done' } : step;
  });
  return { server, order: rolling?.servers ?? [], steps, current: currentStepOf(steps), impact };

  /** Adds what the streams do not show: a grant of someone else, and consumers that are behind. */
  function withAllBlockers(step: ChecklistStep): ChecklistStep {
    if (!('blockers' in step) || !['done', 'busy', 'blocked'].includes(step.state)) return step;
    const { grant } = facts;
    // The previous server of a rolling restart gives its grant back by itself.
    const isReturning =
      grant?.holder === pageHolder &&
      rolling?.servers.some((one) => one.server === grant.server && one.state === 'restarted');
    if (step.id === 'ready' && grant !== null && name !== null && !isHeldBy(grant, name, pageHolder))
      return isReturning
        ? { ...step, state: 'busy' }
        : { ...step, state: 'blocked', blockers: [{ kind: 'granted', grant }, ...step.blockers] };
    if (step.state !== 'done' || cluster.streams.some(isChanging)) return step;
    const blockers = consumerBlockers(cluster, consumers, server?.domain ?? choices.domain);
    return blockers.length > 0 ? { ...step, state: 'busy', blockers } : step;
  }

  function stepsOf(): readonly ChecklistStep[] {
    const agreement = impactStep(server, impact, facts.grant, choices);
    if (name !== null && mode === 'remove')
      return decommissionChecklist(cluster, name, facts.run, (_, one) =>
        allLeadersStep(facts, one, choices),
      ).steps.flatMap((step) => (step.id === 'stop' ? [agreement, step] : [step]));
    const recovery = restartSteps(cluster, server?.domain ?? choices.domain, null, isReached);
    const after: readonly ChecklistStep[] = [
      ...recovery,
      // A balance leaves out the streams that are not in sync.
      { id: 'balance', state: recovery.every(isPassed) ? choices.balance : 'locked' },
    ];
    if (server === null)
      return name === null && since !== null ? after : [{ id: 'ready', state: 'unknown', blockers: [] }];
    const before = stepsUntilBack(facts, server, agreement, choices);
    return isBack ? [...before.map(afterRestart), ...after] : [...before, ...after.map(locked)];
  }
}

/** Before a rolling restart has begun, it shows the steps of the server that will be first. */
function firstOf(order: readonly RestartRow[], { since, skipped }: MaintenanceChoices): ServerName | null {
  return since === null ? (order.find(({ server }) => !skipped.includes(server))?.server ?? null) : null;
}

function stepsUntilBack(
  facts: MaintenanceFacts,
  server: ServerModel,
  impact: ChecklistStep,
  choices: MaintenanceChoices,
): readonly ChecklistStep[] {
  const { cluster, run, isReached } = facts;
  return restartSteps(cluster, server.domain, server, isReached).flatMap((step): readonly ChecklistStep[] => {
    if (step.id === 'leaders') return [allLeadersStep(facts, server, choices)];
    if (step.id !== 'whole') return [step];
    if (choices.mode !== 'offline') return [{ ...step, id: 'ready' }, impact];
    const { ready, replicas } = evacuationSteps(cluster, server, run);
    // Replicas that the evacuation leaves out stay, and the next step names what stops because of that.
    const moved: ChecklistStep =
      replicas.state === 'blocked' || isDown(server) ? { ...replicas, state: 'skipped' } : replicas;
    return [moved.state === 'busy' ? ready : { ...step, id: 'ready' }, moved, impact];
  });
}

/** Covers the leaders of consumers too, and lets those stay that the operator has passed over. */
function allLeadersStep(
  { cluster, consumers, isReached }: MaintenanceFacts,
  server: ServerModel,
  { passedOver }: MaintenanceChoices,
): ChecklistStep {
  const step = leadersStep(cluster, server, isReached, consumers);
  if (step.state === 'done' && !areAssetsRead(cluster, consumers, server.name)) return { ...step, state: 'unknown' };
  const mayStay = step.state === 'blocked' && step.inaccessible.every((account) => passedOver.has(tagOf(account)));
  return mayStay ? { ...step, state: 'skipped' } : step;
}

/** Opens again when something that was not accepted would stop. */
function impactStep(
  server: ServerModel | null,
  impact: StopImpact | null,
  grant: StopGrant | null,
  { prepared }: MaintenanceChoices,
): ChecklistStep {
  if (server === null || impact === null || !isInService(server.presence)) return { id: 'impact', state: 'skipped' };
  if (!impact.isComplete) return { id: 'impact', state: 'unknown' };
  const isAccepted =
    isHeldBy(grant, server.name, pageHolder) &&
    prepared?.server === server.name &&
    assetsOf(impact).every((key) => prepared.accepted.has(tagOf(key)));
  return { id: 'impact', state: isAccepted ? 'done' : 'open' };
}

/** The first unfinished step. While the server is stopping, what came before no longer matters. */
function currentStepOf(steps: readonly ChecklistStep[]): ChecklistStep | null {
  const stopping = steps.find(({ id, state }) => id === 'stop' && state === 'busy');
  return stopping ?? steps.find((step) => !isPassed(step)) ?? null;
}

/** A new process proves the stop and the start, and nothing that came before. */
function afterRestart(step: ChecklistStep): ChecklistStep {
  return { ...step, state: step.id === 'stop' || step.id === 'start' ? 'done' : 'skipped' };
}

function locked(step: ChecklistStep): ChecklistStep {
  return { ...step, state: 'locked' };
}
