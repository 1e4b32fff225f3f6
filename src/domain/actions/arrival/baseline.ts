import type { LocalMs } from '#domain/base/time.ts';
import { isReported, type StreamWithState } from '#domain/cluster/losses/compare.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { noConsumers } from '#domain/cluster/model/stream-consumers.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { leaderOf, peersOf } from '#domain/actions/preconditions/group.ts';

/** A stream and its consumers as they were just before a change of peers. */
export interface Baseline {
  readonly stream: StreamWithState;
  /** Read before the stream, so whatever they were waiting for is counted in its state. */
  readonly consumers: readonly ConsumerModel[];
  /** When the first of these reads began. */
  readonly at: LocalMs;
}

/** The streams whose peers a command changes, without those that have no leader to ask. */
export function streamsChangedBy(model: ClusterModel, command: Command): readonly StreamWithState[] {
  return candidatesOf(model, command).filter(
    (stream): stream is StreamWithState => isReported(stream) && leaderOf(stream) !== null,
  );
}

function candidatesOf({ streams }: ClusterModel, command: Command): readonly (StreamModel | undefined)[] {
  if ('stream' in command) return [streams.get(command.stream)];
  const server = leavingServer(command);
  return server === null ? [] : [...streams.values()].filter((stream) => peersOf(stream).includes(server));
}

/** The server that a command takes out of every stream. */
export function leavingServer(command: Command) {
  if (command.kind === 'serverEvacuate') return command.server;
  return command.kind === 'serverRemove' && command.target.kind === 'server' ? command.target.name : null;
}

/** The stream's consumers whose leaders have reported since that time. A follower does not know what is pending. */
export function consumersReadSince(model: ClusterModel, { key }: StreamModel, since: LocalMs): Baseline['consumers'] {
  const { rows, sources } = model.consumersByStream.get(key) ?? noConsumers;
  return rows.filter(({ pending }, index) => pending !== null && (sources[index]?.stamp.at ?? 0) >= since);
}
