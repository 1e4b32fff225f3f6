import { keepIdentity } from '../domain/base/equality';
import type { StreamKey } from '../domain/base/ids';
import type { ClusterFacts } from '../domain/cluster/facts/facts';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import { assembleRaftLog } from '../domain/cluster/raft-log/assemble';
import type { RaftLog } from '../domain/cluster/raft-log/raft-log';

/**
 * Computes the Raft log positions of a stream's replicas on demand. Returns the same object while nothing has changed.
 */
export class RaftLogView {
  #last: RaftLog | undefined;

  of(facts: ClusterFacts, model: ClusterModel, stream: StreamKey): RaftLog | null {
    const fresh = assembleRaftLog(facts, model, stream);
    if (fresh === null) return null;
    this.#last = keepIdentity(this.#last, fresh);
    return this.#last;
  }
}
