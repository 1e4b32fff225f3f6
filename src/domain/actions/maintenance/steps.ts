import type { LocalMs } from '#domain/base/time.ts';
import type { ConsumerModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInLameDuck, isLate, isNotResponding } from '#domain/cluster/model/presence.ts';
import { movesOff, type LeaderMove } from '#domain/actions/leaders/leaders.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { isChanging, leaderOf, type ReplicatedAsset } from '#domain/actions/preconditions/group.ts';
import type { ChecklistStep, ChecklistStepState } from './checklist.ts';

/** Whether the stream's account API is reachable, so that its leader can be asked to step down. */
export type IsAccountReachable = (stream: StreamModel) => boolean;

export type StepWithId<Id extends ChecklistStep['id']> = Extract<ChecklistStep, { readonly id: Id }>;

export interface LeaderTerms {
  /** Default: `true`. */
  readonly hasSystemUser?: boolean;
  /** When the leaders began to leave the server. Those of newer groups may stay, or a busy cluster would never get done. */
  readonly leavingSince?: LocalMs | null;
}

/**
 * Leaders that another peer could take over. The rest go down with the server, or step down by themselves in lame duck
 * mode.
 */
export function leadersStep(
  { servers, streams }: EvacuationCluster,
  server: ServerModel,
  isReached: IsAccountReachable,
  consumers: readonly ConsumerModel[] = [],
  { hasSystemUser = true, leavingSince = null }: LeaderTerms = {},
): StepWithId<'leaders'> {
  const isAwaited = ({ stream, consumer }: LeaderMove) =>
    leavingSince === null || ((consumer ?? stream).created ?? 0) + stream.clockShift < leavingSince;
  const moves = movesOff({ servers, streams, consumers, rateOf: () => null, isReached }, server.name).filter(isAwaited);
  const leadsMeta = server.metaRole === 'leader';
  const lacksSystemUser = leadsMeta && !hasSystemUser;
  const led = ledBy(server, [...streams, ...consumers.filter(isLasting)]);
  const streamsOfLed = new Set(led.map((one) => ('stream' in one ? one.stream : one.key)));
  const unreached = streams.filter(
    (stream) => streamsOfLed.has(stream.key) && !isReached(stream) && !isChanging(stream),
  );
  const inaccessible = [...new Set(unreached.map(({ account }) => account))];
  const staying = led.length - moves.length;
  const counts = { streams: moves.length, staying, inaccessible, leadsMeta };
  return { id: 'leaders', state: state(), ...counts, ...(lacksSystemUser && { lacksSystemUser }) };

  function state(): ChecklistStepState {
    if (isNotResponding(server.presence)) return 'skipped';
    if (isInLameDuck(server.presence)) return leadsMeta ? 'busy' : 'skipped';
    if (server.presence.kind === 'unknown' || server.leads === null || server.metaRole === 'unknown') return 'unknown';
    if (moves.length > 0 || (leadsMeta && hasSystemUser)) return 'open';
    if (inaccessible.length > 0 || lacksSystemUser) return 'blocked';
    return staying > 0 ? 'skipped' : 'done';
  }
}

/** The replicated groups that a server leads. */
export function ledBy<Group extends ReplicatedAsset>(
  { name }: ServerModel,
  groups: readonly Group[],
): readonly Group[] {
  return groups.filter((one) => leaderOf(one) === name && one.replicas.length > 1);
}

/**
 * The operator must stop the process. It counts as stopped once it announces its shutdown or misses two polls; lame
 * duck mode is not enough.
 */
export function stopStep({ presence }: ServerModel): StepWithId<'stop'> {
  return { id: 'stop', state: state(), presence };

  function state(): ChecklistStepState {
    if (isNotResponding(presence)) return 'done';
    if (presence.kind === 'unknown') return 'unknown';
    return isLate(presence) || isInLameDuck(presence) ? 'busy' : 'open';
  }
}
