/** What the gate makes of one view of the cluster. */
import { planLeadersOff, stepsOfPlan } from '../../domain/actions/leaders/leaders';
import { consumerBlockers } from '../../domain/actions/maintenance/blockers';
import { isPictureCurrent } from '../../domain/actions/maintenance/current-picture';
import { recoveryBlockers } from '../../domain/actions/maintenance/recovery';
import { healthyStep } from '../../domain/actions/maintenance/rolling-restart';
import { startRiskOf } from '../../domain/actions/maintenance/start-risk';
import { leadersStep } from '../../domain/actions/maintenance/steps';
import { isHeldBy, type StopGrant } from '../../domain/actions/maintenance/stop-grant';
import { stopImpactOf, type StopImpact } from '../../domain/actions/maintenance/stop-impact';
import { evacuationClusterOf, type EvacuationCluster } from '../../domain/actions/evacuation/evacuation';
import { leaderOf, peersOf } from '../../domain/actions/preconditions/group';
import { compare } from '../../domain/base/count';
import { serverName, streamPlace, type StreamKey } from '../../domain/base/ids';
import type { ConsumerModel, ServerModel } from '../../domain/cluster/model/cluster-model';
import { isInService } from '../../domain/cluster/model/presence';
import { reachableAmong } from '../../domain/cluster/model/reachable';
import { countUnnamedServers } from '../../domain/cluster/model/unnamed-servers';
import { isBulk, phaseOfRun, type Run } from '../../domain/runs/run';
import { levelOf } from '../../domain/session/access/levels';
import { isReadOnlyUser } from '../../domain/session/access/rights';
import type { EngineView } from '../../engine/session/engine-view';
import type { SessionHolder } from '../../engine/session/session-holder';
import { err, ok, type Result } from '../../lib/result';
import { describeBlocker } from '../../text/blocker-text';
import { describeFinding } from '../../text/findings/finding-text';
import { literal } from '../../text/literal';
import { nameList } from '../../text/name-list';
import type { Translate } from '../../text/translator';
import type { BeginRequest, GateBody } from '../api/schemas';

export type GateAnswer = Pick<GateBody, 'state' | 'reasons'>;

export const waiting = (...reasons: string[]): GateAnswer => ({ state: 'waiting', reasons });
export const refused = (...reasons: string[]): GateAnswer => ({ state: 'refused', reasons });

const maxNamesShown = 20;

export interface GateScene {
  readonly view: EngineView;
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly server: ServerModel;
  readonly grant: StopGrant | null;
}

/** Fails unless the picture is complete and current. */
export function sceneOf(
  { view, status: { link, identity } }: Pick<SessionHolder, 'view' | 'status'>,
  name: string,
): Result<GateScene, GateAnswer> {
  if (view === null || identity === null || link !== 'live')
    return err(waiting('Conclave is not connected to the cluster.'));
  if (levelOf(identity) === 'account')
    return err(
      refused('Conclave sees one account, and so not what else would stop. Give it a system user or --monitor.'),
    );
  if (identity.readOnly === true || isReadOnlyUser(identity)) return err(refused('This service is read-only.'));
  const { model } = view;
  const grants = view.rows('stopGrant');
  if (!isPictureCurrent(model) || grants === null || !view.hasJudged)
    return err(waiting('Conclave is still reading the cluster.'));
  const server = model.servers.get(serverName(name));
  if (server === undefined) {
    const reason = `No server named ${literal(name)} is responding or listed in the meta group.`;
    return err(countUnnamedServers(model) > 0 ? waiting(reason) : refused(reason));
  }
  if (model.summary.alone.includes(server.name))
    return err(refused(`${literal(name)} is a standalone server, so no other can take over from it.`));
  const [grant = null] = grants.values();
  return ok({ view, server, grant, cluster: evacuationClusterOf(model), consumers: [...model.consumers.values()] });
}

/** What stops with the server, if nothing but its leaders is in the way. */
export function judgeStop(t: Translate, scene: GateScene, request: BeginRequest): Result<StopImpact, GateAnswer> {
  const { view, cluster, consumers, server, grant } = scene;
  const name = literal(server.name);
  if (grant !== null && !isHeldBy(grant, server.name, request.holder)) {
    const advice =
      'If that was abandoned, run "conclave maintenance end" for its server, or "cancel" if it was not stopped.';
    return err(waiting(describeBlocker(t, { kind: 'granted', grant }), advice));
  }
  if (!isInService(server.presence)) return err(waiting(`${name} is not in service.`));
  const run = [...(view.rows('runs')?.values() ?? [])].find(changesGroups);
  if (run !== undefined) {
    const { done, of } = run.progress;
    return err(
      waiting(`${run.task.kind === 'leaders' ? 'Moving leaders' : 'A run is changing streams'}: ${done} of ${of}.`),
    );
  }
  const blockers = [
    ...healthyStep(cluster, server.domain, server).blockers,
    ...consumerBlockers(cluster, consumers, server.domain),
  ];
  if (blockers.length > 0) return err(waiting(...blockers.map((one) => describeBlocker(t, one))));
  const risk = startRiskOf([...(view.rows('incidents')?.values() ?? [])], server.name);
  if (risk !== undefined) return err(refused(`${name} may not start again: ${describeFinding(t, risk).title}.`));
  const impact = stopImpactOf(cluster, consumers, server);
  if (!impact.isComplete) return err(waiting(`It is unknown what would stop with ${name}.`));
  const reasons = request.acceptAll ? [] : unaccepted(t, scene, impact, request.accept);
  return reasons.length > 0 ? err(refused(...reasons)) : ok(impact);
}

/** Between two of its steps, the cluster looks at rest. */
function changesGroups(run: Run): boolean {
  const { task } = run;
  const isChange = isBulk(task) || ['leaders', 'evacuation', 'spread'].includes(task.kind);
  return phaseOfRun(run) === 'active' && (task.kind === 'verification' ? task.movesLeaders : isChange);
}

function unaccepted(t: Translate, scene: GateScene, impact: StopImpact, accept: readonly string[]): readonly string[] {
  const isOpen = (key: StreamKey) => {
    const { account, name } = streamPlace(key);
    return ![name, `${account}/${name}`, pathOf(scene, key)].some((one) => accept.includes(one));
  };
  const reasons = describeStop(t, scene, {
    ...impact,
    streams: impact.streams.filter(({ key }) => isOpen(key)),
    consumers: impact.consumers.filter(({ stream }) => isOpen(stream)),
  });
  const flags = impact.stopsMeta ? '--accept-all' : '--accept ACCOUNT/STREAM or --accept-all';
  return reasons.length > 0 ? [...reasons, `To stop it anyway, add ${flags}.`] : [];
}

export function describeStop(
  t: Translate,
  scene: GateScene,
  { streams, consumers, stopsMeta }: StopImpact,
): readonly string[] {
  const server = literal(scene.server.name);
  const listed = (label: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`${label}: ${nameList(t, names, maxNamesShown)}.`];
  const inMemory = streams.filter(({ config, replicas }) => config?.storage === 'memory' && replicas.length === 1);
  return [
    ...listed(
      `Streams that stop with ${server}`,
      streams.map(({ key }) => pathOf(scene, key)),
    ),
    ...listed(
      'In its memory alone, and so lost',
      inMemory.map(({ key }) => pathOf(scene, key)),
    ),
    ...listed(
      `Consumers that stop with ${server}`,
      consumers.map(({ stream, name }) => `${pathOf(scene, stream)}/${name}`),
    ),
    ...(stopsMeta ? [t('maintenance:impact.meta', { server })] : []),
  ];
}

function pathOf({ view }: GateScene, key: StreamKey): string {
  const { account, name } = streamPlace(key);
  return `${view.model.accounts.get(account)?.name ?? account}/${name}`;
}

/** The replicated groups that the server leads, and the step-downs of those that Conclave can move. */
export function leadersOn({ cluster, consumers, server }: GateScene) {
  const isReached = reachableAmong(cluster.accounts);
  const plan = planLeadersOff({ ...cluster, consumers, isReached, rateOf: () => null }, server.name);
  const led = [...cluster.streams, ...consumers].filter(
    (one) => one.replicas.length > 1 && leaderOf(one) === server.name,
  );
  return {
    count: led.length + Number(server.metaRole === 'leader'),
    steps: stepsOfPlan(plan, cluster, server.name),
    inaccessible: leadersStep(cluster, server, isReached, consumers).inaccessible,
  };
}

/** Succeeds once the server has restarted and caught up. */
export function judgeReturn(t: Translate, scene: GateScene): Result<GateScene, GateAnswer> {
  const { cluster, consumers, server, grant } = scene;
  // A stop that was only requested may still come.
  if (grant?.server === server.name && grant.process === server.id && isInService(server.presence))
    return err(
      waiting(`${literal(server.name)} has not restarted yet. If it will not, run "conclave maintenance cancel".`),
    );
  const blockers = recoveryBlockers(cluster, consumers, server);
  return blockers.length > 0 ? err(waiting(...blockers.map((one) => describeBlocker(t, one)))) : ok(scene);
}

/** One poll cannot tell a replica that has just stopped from messages in flight. Each must have what its leader had before. */
export function judgeProgress(t: Translate, before: GateScene, after: GateScene): Result<GateScene, GateAnswer> {
  const streams = after.cluster.streams.filter((stream) => {
    const wanted = before.view.model.streams.get(stream.key)?.state?.lastSeq ?? 0;
    const isBehind = stream.replicas.some(({ state }) => state !== null && compare(state.lastSeq, wanted) < 0);
    return isBehind && peersOf(stream).includes(after.server.name);
  });
  return streams.length > 0 ? err(waiting(describeBlocker(t, { kind: 'notWhole', streams }))) : ok(after);
}
