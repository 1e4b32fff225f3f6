import type { ConsumerModel, ServerModel, StreamModel } from '../../cluster/model/cluster-model';
import { isInLameDuck, isLate, isNotResponding } from '../../cluster/model/presence';
import { maxLeaderMoves, planLeadersOff } from '../leaders/leaders';
import type { EvacuationCluster } from '../evacuation/evacuation';
import { isChanging, leaderOf } from '../preconditions/group';
import type { ChecklistStep, ChecklistStepState } from './checklist';

/** Whether the stream's account API is reachable, so that its leader can be asked to step down. */
export type IsAccountReachable = (stream: StreamModel) => boolean;

export type StepWithId<Id extends ChecklistStep['id']> = Extract<ChecklistStep, { readonly id: Id }>;

/**
 * Leaders that another peer could take over. The rest go down with the server, or step down by themselves in lame duck
 * mode.
 */
export function leadersStep(
  { servers, streams }: EvacuationCluster,
  server: ServerModel,
  isReached: IsAccountReachable,
  consumers: readonly ConsumerModel[] = [],
): StepWithId<'leaders'> {
  const plan = planLeadersOff({ servers, streams, consumers, rateOf: () => null, isReached }, server.name);
  const leadsMeta = server.metaRole === 'leader';
  const led = [...streams, ...consumers].filter((one) => leaderOf(one) === server.name && one.replicas.length > 1);
  const streamsOfLed = new Set(led.map((one) => ('stream' in one ? one.stream : one.key)));
  const unreached = streams.filter(
    (stream) => streamsOfLed.has(stream.key) && !isReached(stream) && !isChanging(stream),
  );
  const inaccessible = [...new Set(unreached.map(({ account }) => account))];
  // A full plan leaves the rest for the next one.
  const staying = plan.moves.length < maxLeaderMoves ? led.length - plan.moves.length : 0;
  return { id: 'leaders', state: state(), streams: plan.moves.length, staying, inaccessible, leadsMeta };

  function state(): ChecklistStepState {
    if (isNotResponding(server.presence)) return 'skipped';
    if (isInLameDuck(server.presence)) return leadsMeta ? 'busy' : 'skipped';
    if (server.presence.kind === 'unknown' || server.leads === null || server.metaRole === 'unknown') return 'unknown';
    if (plan.moves.length > 0 || leadsMeta) return 'open';
    if (inaccessible.length > 0) return 'blocked';
    return staying > 0 ? 'skipped' : 'done';
  }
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
