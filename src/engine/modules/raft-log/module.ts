import { keepIdentity } from '../../../domain/base/equality';
import { assembleRaftLog } from '../../../domain/cluster/raft-log/assemble';
import type { RaftLog } from '../../../domain/cluster/raft-log/raft-log';
import { supportsRaftz } from '../../../domain/cluster/raft-log/raftz-support';
import type { WatchedTopic } from '../../serving/watch-board';
import { atMostOne } from '../../session/engine-view';
import type { EngineModule, ModuleContext, TopicReaders } from '../../session/module';

/** The Raft log positions of a stream's replicas, which are polled only while they are watched. */
export class RaftLogModule implements EngineModule {
  #last: RaftLog | undefined;

  constructor(private readonly context: ModuleContext) {}

  readonly topics: TopicReaders = {
    raftLog: (model, { stream }) => {
      const fresh = stream && assembleRaftLog(this.context.host.facts, model, stream);
      return atMostOne(fresh && (this.#last = keepIdentity(this.#last, fresh)));
    },
  };

  poll(watches: readonly WatchedTopic[]): void {
    const model = this.context.model();
    const keys = new Set(watches.flatMap(({ topic, filter }) => (topic === 'raftLog' ? (filter.stream ?? []) : [])));
    // A server that does not support RAFTZ would not respond.
    const streams = supportsRaftz(model) ? [...keys].flatMap((key) => model.streams.get(key) ?? []) : [];
    this.context.collector.setRaftGroups(
      streams.flatMap(({ account, group }) => (group.name === null ? [] : [{ account, group: group.name }])),
    );
  }
}
