import { keepIdentity } from '#domain/base/equality.ts';
import { assembleRaftLog } from '#domain/cluster/raft-log/assemble.ts';
import type { RaftLog } from '#domain/cluster/raft-log/raft-log.ts';
import { supportsRaftz } from '#domain/cluster/raft-log/raftz-support.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';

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
