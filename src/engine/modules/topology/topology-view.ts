import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { assembleTopology } from '#domain/cluster/topology/assemble.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';

/** Reports age, so the last topology is reused for at most this long (ms) without new ones. */
const maxReuseAge: DurationMs = 2000;

/** Builds the topology on demand, and rebuilds it only after a relevant change. */
export class TopologyView {
  #last: { readonly words: ClusterFacts['links']; readonly servers: string; readonly at: number } | null = null;
  #topology: TopologyModel | null = null;

  of(facts: ClusterFacts, { servers, now }: ClusterModel): TopologyModel {
    const words = facts.links;
    const known = [...servers.values()].map(({ name, id, cluster, mark, presence }) =>
      [name, id, cluster, mark, JSON.stringify(presence)].join(' '),
    );
    const key = { words, servers: known.join('\n'), at: now };
    const last = this.#last;
    const stale = last?.words !== words || last.servers !== key.servers || now - last.at >= maxReuseAge;
    if (this.#topology !== null && !stale) return this.#topology;
    this.#last = key;
    this.#topology = assembleTopology({ reports: words, servers, now }, this.#topology);
    return this.#topology;
  }
}
