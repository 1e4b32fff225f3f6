import { keepIdentity } from '../domain/base/equality';
import type { StreamKey } from '../domain/base/ids';
import type { Facts } from '../domain/cluster/facts/facts';
import type { ClusterModel } from '../domain/cluster/model/model';
import { assembleRaftLog } from '../domain/cluster/raft-log/assemble';
import type { RaftLog } from '../domain/cluster/raft-log/model';

/** Where the copies of a stream are in their Raft log, when somebody looks; the known object while nothing changed. */
export class RaftLogView {
  #last: RaftLog | undefined;

  of(facts: Facts, model: ClusterModel, stream: StreamKey): RaftLog | null {
    const fresh = assembleRaftLog(facts, model, stream);
    if (fresh === null) return null;
    this.#last = keepIdentity(this.#last, fresh);
    return this.#last;
  }
}
