import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { ConsumerModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { EvacuationCluster, EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import { blockersOf, consumerBlockers } from './blockers.ts';
import { isPassed, lockLaterSteps, stateWith, type Blocker, type ChecklistStep, type RestartRow } from './checklist.ts';
import { decommissionChecklist, evacuationSteps } from './decommission.ts';
import { hasRestarted, isDown, restartOrder, startStep } from './rolling-restart.ts';
import { selfReportedHealthOf, unhealthyAmong } from './self-reported-health.ts';
import { stopStep, type StepWithId } from './steps.ts';
import { blockersFor, type StopDecision } from './stop-decision.ts';
import { isHeldBy, pageHolder } from './stop-grant.ts';
import { assetsOf, tagOf, type NamedImpact } from './stop-impact.ts';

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
  /** The tags of the accounts without access whose leaders may stay, and {@link metaTag}. */
  readonly passedOver: ReadonlySet<string>;
  /** The tag of a server, and the steps that were done while it was safe to stop. Its stop erases the evidence. */
  readonly verified: { readonly server: string; readonly steps: readonly string[] } | null;
  readonly balance: 'open' | 'done' | 'skipped';
}

/** Stands for the meta leader among the leaders that may stay. No tag of an account has a capital letter. */
const metaTag = 'M';

export interface MaintenanceFacts {
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly run: EvacuationRun | null;
  /** The engine's decision about {@link serverInTurn}; `null` until it has arrived. */
  readonly decision: StopDecision | null;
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
  readonly impact: NamedImpact | null;
}

type Turn = Pick<MaintenanceChoices, 'server' | 'domain' | 'since' | 'skipped'>;

/** Before a rolling restart has begun, it shows the steps of the server that will be first. */
export function serverInTurn(cluster: EvacuationCluster, { server, domain, since, skipped }: Turn): ServerName | null {
  if (server !== null) return server;
  const { current, servers } = restartOrder(cluster, domain, since, skipped);
  return since === null ? (servers.find((one) => !skipped.includes(one.server))?.server ?? null) : current;
}

/** The steps of a restart, a longer absence, a removal or a rolling restart. */
export function maintenanceOf(facts: MaintenanceFacts, choices: MaintenanceChoices): Maintenance {
  const { cluster, decision } = facts;
  const { since, mode } = choices;
  const order = choices.server === null ? restartOrder(cluster, choices.domain, since, choices.skipped).servers : [];
  const name = serverInTurn(cluster, choices);
  const server = cluster.servers.find((one) => one.name === name) ?? null;
  const isBack =
    mode !== 'remove' && server !== null && since !== null && hasRestarted(server, since) && !isDown(server);
  const impact = server === null || isBack ? null : (decision?.stops ?? null);
  const hasStopped = isBack || server === null || isDown(server);
  const verified = hasStopped && choices.verified?.server === tagOf(name ?? '') ? choices.verified.steps : [];
  const ready = readyStep(server, decision, order);
  const steps = lockLaterSteps(stepsOf()).map((step): ChecklistStep => {
    // A server that its peers still see has not stopped, although it does not respond to Conclave.
    if (cluster.link !== 'live' || server?.seenBy !== undefined) return { ...step, state: 'unknown' };
    return step.state === 'skipped' && verified.includes(step.id) ? { ...step, state: 'done' } : step;
  });
  return { server, order, steps, current: currentStepOf(steps), impact };

  function stepsOf(): readonly ChecklistStep[] {
    const agreement = impactStep(server, decision, choices);
    const leaders = leadersStepOf(decision, choices);
    if (name !== null && mode === 'remove') {
      const removal = decommissionChecklist(cluster, name, facts.run, () => leaders).steps;
      const isEmptied = removal.some((step) => step.id === 'copies' && isPassed(step));
      return removal.flatMap((step) => {
        if (step.id === 'ready' && step.state === 'done') return [isEmptied || isTaken(ready) ? ready : step];
        if (step.id === 'whole' && step.state === 'done') return [wholeStep(facts, server?.domain ?? choices.domain)];
        return step.id === 'stop' ? [agreement, step] : [step];
      });
    }
    const whole = wholeStep(facts, server?.domain ?? choices.domain);
    // A balance leaves out the streams that are not in sync.
    const after = [whole, { id: 'balance', state: isPassed(whole) ? choices.balance : 'locked' }] as const;
    if (server === null)
      return name === null && since !== null ? after : [{ id: 'ready', state: 'unknown', blockers: [] }];
    const first = mode === 'offline' ? emptyingSteps(facts, server, ready) : [ready];
    const before = [...first, agreement, leaders, stopStep(server), startStep(cluster, server)];
    return isBack ? [...before.map(afterRestart), ...after] : [...before, ...after.map(locked)];
  }
}

function readyStep(
  server: ServerModel | null,
  decision: StopDecision | null,
  order: readonly RestartRow[],
): StepWithId<'ready'> {
  if (server === null || isDown(server)) return { id: 'ready', state: 'skipped', blockers: [] };
  if (decision === null) return { id: 'ready', state: 'busy', blockers: [{ kind: 'reading' }] };
  const all = blockersFor(decision, pageHolder);
  // The previous server of a rolling restart gives its grant back by itself, once it has caught up.
  const isReturning = (one: Blocker) =>
    one.kind === 'granted' &&
    one.grant.holder === pageHolder &&
    order.some((row) => row.server === one.grant.server && row.state === 'restarted');
  const blockers = all.filter((one) => !isReturning(one));
  const state = blockers.length < all.length ? 'busy' : stateWith(blockers);
  return { id: 'ready', state, blockers, selfReported: decision.selfReported };
}

function isTaken({ blockers }: StepWithId<'ready'>): boolean {
  return blockers.some(({ kind }) => kind === 'granted' || kind === 'grantUnreadable');
}

/** While replicas move, the health check allows for those moves. */
function emptyingSteps(
  { cluster, run }: MaintenanceFacts,
  server: ServerModel,
  ready: StepWithId<'ready'>,
): readonly ChecklistStep[] {
  const evacuation = evacuationSteps(cluster, server, run);
  const { replicas } = evacuation;
  // Replicas that the evacuation leaves out stay, and the next step names what stops because of that.
  const moved: ChecklistStep =
    replicas.state === 'blocked' || isDown(server) ? { ...replicas, state: 'skipped' } : replicas;
  return [moved.state === 'busy' && !isTaken(ready) ? evacuation.ready : ready, moved];
}

/** Lets the leaders stay that the operator has passed over. */
function leadersStepOf(decision: StopDecision | null, { passedOver }: MaintenanceChoices): ChecklistStep {
  if (decision === null)
    return { id: 'leaders', state: 'unknown', streams: 0, staying: 0, inaccessible: [], leadsMeta: false };
  const { leaders, stops } = decision;
  if (leaders.state === 'done' && !stops.isComplete) return { ...leaders, state: 'unknown' };
  const mayStay = leaders.state === 'blocked' && tagsOfStaying(leaders).every((tag) => passedOver.has(tag));
  return mayStay ? { ...leaders, state: 'skipped' } : leaders;
}

/** What the operator has to pass over, because Conclave lacks the access to move it. */
export function tagsOfStaying({ inaccessible, lacksSystemUser }: StepWithId<'leaders'>): readonly string[] {
  return [...inaccessible.map(tagOf), ...(lacksSystemUser ? [metaTag] : [])];
}

/** Opens again when something that was not accepted would stop. */
function impactStep(
  server: ServerModel | null,
  decision: StopDecision | null,
  { prepared }: MaintenanceChoices,
): ChecklistStep {
  if (server === null || !isInService(server.presence)) return { id: 'impact', state: 'skipped' };
  if (decision === null || !decision.stops.isComplete) return { id: 'impact', state: 'unknown' };
  const isAccepted =
    isHeldBy(decision.grant, server.name, pageHolder) &&
    prepared?.server === server.name &&
    assetsOf(decision.stops).every((key) => prepared.accepted.has(tagOf(key)));
  return { id: 'impact', state: isAccepted ? 'done' : 'open' };
}

/** A maintenance ends when all servers are up and all replicas are in sync. */
function wholeStep({ cluster, consumers }: MaintenanceFacts, domain: DomainName): StepWithId<'whole'> {
  const servers = cluster.servers.filter((server) => server.domain === domain && isInService(server.presence));
  const ofStreams = [...blockersOf(cluster, domain, { complete: true }), ...unhealthyAmong(servers)];
  const blockers = ofStreams.length > 0 ? ofStreams : consumerBlockers(cluster, consumers, domain);
  return { id: 'whole', state: stateWith(blockers), blockers, selfReported: selfReportedHealthOf(servers) };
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
