/** What the gate makes of the engine's decision, for the terms of one script. */
import { planLeadersOff, stepsOfPlan } from '#domain/actions/leaders/leaders.ts';
import { isPictureCurrent } from '#domain/actions/maintenance/current-picture.ts';
import { recoveryBlockers } from '#domain/actions/maintenance/recovery.ts';
import { blockersFor, type StopDecision } from '#domain/actions/maintenance/stop-decision.ts';
import { isEmptiedByStop, type NamedImpact } from '#domain/actions/maintenance/stop-impact.ts';
import { evacuationClusterOf, type EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import type { SequenceStep } from '#domain/actions/steps/run-steps.ts';
import { serverName, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ConsumerModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { reachableAmong } from '#domain/cluster/model/reachable.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { isReadOnlyUser } from '#domain/session/access/rights.ts';
import type { EngineView } from '#engine/session/engine-view.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { describeBlocker, describeDamage, describeWaysOn } from '#text/blocker-text.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#text/translator.ts';
import type { BeginRequest, GateBody } from '#service/api/schemas.ts';

export type GateAnswer = Pick<GateBody, 'state' | 'reasons'>;

export const waiting = (...reasons: string[]): GateAnswer => ({ state: 'waiting', reasons });
export const refused = (...reasons: string[]): GateAnswer => ({ state: 'refused', reasons });

const maxNamesShown = 20;

export interface GateScene {
  readonly view: EngineView;
  readonly cluster: EvacuationCluster;
  readonly consumers: readonly ConsumerModel[];
  readonly server: ServerModel;
  readonly decision: StopDecision;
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
  if (!isPictureCurrent(model) || !view.hasJudged) return err(waiting('Conclave is still reading the cluster.'));
  const server = model.servers.get(serverName(name));
  const [decision] = view.rows('stopDecision', { server: serverName(name) })?.values() ?? [];
  if (server === undefined || decision === undefined) {
    const reason = `No server named ${literal(name)} is responding or listed in the meta group.`;
    return err(countUnnamedServers(model) > 0 ? waiting(reason) : refused(reason));
  }
  if (model.summary.alone.includes(server.name))
    return err(refused(`${literal(name)} is a standalone server, so no other can take over from it.`));
  return ok({ view, server, decision, cluster: evacuationClusterOf(model), consumers: [...model.consumers.values()] });
}

/** Why the server cannot stop, apart from its leaders. `null`: nothing else is in the way. */
export function judgeStop(t: Translate, scene: GateScene, request: BeginRequest): GateAnswer | null {
  const { server, decision } = scene;
  const name = literal(server.name);
  const blockers = blockersFor(decision, request.holder);
  const [first] = blockers;
  if (first?.kind === 'granted') return waiting(describeBlocker(t, first), ifAbandoned);
  if (first?.kind === 'grantUnreadable') return waiting(describeBlocker(t, first), ifUnreadable(name));
  if (!isInService(server.presence)) return waiting(`${name} is not in service.`);
  if (blockers.length > 0)
    return waiting(...blockers.map((one) => describeBlocker(t, one)), ...describeWaysOn(t, blockers));
  if (decision.startRisk !== null)
    return refused(`${name} may not start again: ${describeFinding(t, decision.startRisk).title}.`, ifExpiring);
  const reasons = request.acceptAll ? [] : unaccepted(t, scene, request.accept);
  return reasons.length > 0 ? refused(...reasons) : null;
}

const ifAbandoned =
  'If that was abandoned, run "conclave maintenance end" for its server, or "cancel" if it was not stopped.';
const ifExpiring = 'Renew the operator JWT in its configuration first.';
const ifUnreadable = (name: string) =>
  `Once you are sure that nobody is about to stop a server, run "conclave maintenance cancel ${name}".`;

function unaccepted(t: Translate, scene: GateScene, accept: readonly string[]): readonly string[] {
  const { stops } = scene.decision;
  const isOpen = (key: StreamKey) => {
    const { account, name } = streamPlace(key);
    return ![name, `${account}/${name}`, pathOf(scene, key)].some((one) => accept.includes(one));
  };
  const reasons = describeStop(t, scene, {
    ...stops,
    streams: stops.streams.filter(({ key }) => isOpen(key)),
    consumers: stops.consumers.filter(({ stream }) => isOpen(stream)),
  });
  const flags = stops.stopsMeta ? '--accept-all' : '--accept ACCOUNT/STREAM or --accept-all';
  return reasons.length > 0 ? [...reasons, `To stop it anyway, add ${flags}.`] : [];
}

export function describeStop(
  t: Translate,
  scene: GateScene,
  { streams, consumers, stopsMeta }: NamedImpact,
): readonly string[] {
  const server = literal(scene.server.name);
  const listed = (label: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`${label}: ${nameList(t, names, maxNamesShown)}.`];
  const damagedKeys = new Set(scene.decision.damaged.map(({ key }) => key));
  const inMemory = streams.filter(({ key }) => isEmptiedByStop(scene.view.model.streams.get(key)));
  return [
    ...listed(
      `Streams that stop with ${server}`,
      streams.filter(({ key }) => !damagedKeys.has(key)).map(({ key }) => pathOf(scene, key)),
    ),
    ...describeDamage(
      t,
      scene.server.name,
      streams.filter(({ key }) => damagedKeys.has(key)),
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

/** Why leaders that Conclave lacks the access to move may not stay. `null`: there are none, or the script accepts them. */
export function judgeAccess(
  t: Translate,
  { decision, view, server }: GateScene,
  request: BeginRequest,
): GateAnswer | null {
  if (request.acceptElections) return null;
  const names = decision.leaders.inaccessible.map((id) => view.model.accounts.get(id)?.name ?? id);
  const ofAccounts = [
    t('maintenance:leaders.noAccess', { accounts: nameList(t, names, names.length) }),
    `Give the service an --account-context. ${orElections}`,
  ];
  const ofMeta = [
    t('maintenance:leaders.noSystemUser', { server: literal(server.name) }),
    'Give the service a system user. To accept that one election instead, add --accept-meta-election.',
  ];
  const reasons = [
    ...(names.length > 0 ? ofAccounts : []),
    ...(decision.leaders.lacksSystemUser && !request.acceptMetaElection ? ofMeta : []),
  ];
  return reasons.length > 0 ? refused(...reasons) : null;
}

export const orElections = 'To leave them to elections when the server stops, add --accept-elections.';

/** The step-downs of the leaders that Conclave can move off the server. */
export function stepDownsOn({ cluster, consumers, server, decision }: GateScene): readonly SequenceStep[] {
  const isReached = reachableAmong(cluster.accounts);
  const plan = planLeadersOff({ ...cluster, consumers, isReached, rateOf: () => null }, server.name);
  return stepsOfPlan(plan, decision.leaders.lacksSystemUser ? { ...cluster, metas: [] } : cluster, server.name);
}

/** What the server lacks to have restarted and caught up. `null`: nothing. */
export function judgeReturn(t: Translate, { cluster, consumers, server, decision }: GateScene): GateAnswer | null {
  const { grant } = decision;
  const name = literal(server.name);
  if (grant === 'unreadable') return waiting(describeBlocker(t, { kind: 'grantUnreadable' }), ifUnreadable(name));
  // A stop that was only requested may still come.
  if (grant?.server === server.name && grant.process === server.id && isInService(server.presence))
    return waiting(`${name} has not restarted yet. If it will not, run "conclave maintenance cancel".`);
  const behind = decision.behind.length > 0 ? [{ kind: 'notWhole', streams: decision.behind } as const] : [];
  const found = recoveryBlockers(cluster, consumers, server);
  const blockers = found.length > 0 ? found : behind;
  return blockers.length > 0 ? waiting(...blockers.map((one) => describeBlocker(t, one))) : null;
}
