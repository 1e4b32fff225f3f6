import type { Collector } from '#collect/collector.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Surveyed } from '#domain/cluster/diagnosis/rule-input.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { smallClusterSize, topologyPeriod } from '#domain/cluster/topology/period.ts';
import type { TopologyLink, TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import { TopologyView } from '#engine/modules/topology/topology-view.ts';

/** The links as of their latest poll, for the diagnosis rules. */
export class LinkSurvey {
  readonly #view = new TopologyView();

  /** `null` if they have not been polled lately. */
  read(facts: ClusterFacts, model: ClusterModel): Surveyed<TopologyModel> | null {
    const round = model.rounds.get('routes');
    if (!round || Math.abs(model.now - round.endedAt) > 3 * periodsOf(model).calm[1]) return null;
    return { value: this.#view.of(facts, { ...model, now: round.endedAt }), asOf: round.endedAt };
  }
}

/**
 * Has the links polled for the rules: once a minute in a small cluster, at once when a server comes, goes or counts
 * other routes, and every few seconds while a link is in doubt. The polls of the Topology page count too.
 */
export class LinkPolls {
  readonly #collector: Pick<Collector, 'isVisible' | 'pollLinks'>;
  readonly #onError: (error: unknown) => void;
  #signature: string | null = null;
  #changedAt = Number.NEGATIVE_INFINITY;
  #begunAt = Number.NEGATIVE_INFINITY;
  #state: 'idle' | 'running' | 'denied' = 'idle';

  constructor(collector: Pick<Collector, 'isVisible' | 'pollLinks'>, onError: (error: unknown) => void) {
    this.#collector = collector;
    this.#onError = onError;
  }

  /** Call with every model. */
  see(model: ClusterModel, links: () => Surveyed<TopologyModel> | null): void {
    const { now, link, servers } = model;
    if (link !== 'live') return;
    const signature = [...servers.values()].map(({ id, presence, load }) => [id, presence.kind, load?.routes]).join();
    if (signature !== (this.#signature ?? signature)) this.#changedAt = now;
    this.#signature = signature;
    if (this.#state === 'idle' && this.#collector.isVisible && this.#isDue(model, links)) void this.#poll(now);
  }

  #isDue(model: ClusterModel, links: () => Surveyed<TopologyModel> | null): boolean {
    const { calm, inDoubt } = periodsOf(model);
    const polledAt = Math.max(this.#begunAt, model.rounds.get('routes')?.endedAt ?? this.#begunAt);
    const waited = Math.abs(model.now - polledAt);
    if (waited < inDoubt[0]) return false;
    if (this.#changedAt > this.#begunAt || waited >= calm[1]) return true;
    const [least, most] = links()?.value.links.some(isInDoubt) === true ? inDoubt : calm;
    return waited >= Math.min(Math.max((polledAt - this.#changedAt) / 2, least), most);
  }

  async #poll(now: LocalMs): Promise<void> {
    this.#begunAt = now;
    this.#state = 'running';
    const isAllowed = await this.#collector.pollLinks().catch((error: unknown) => this.#onError(error));
    this.#state = isAllowed === false ? 'denied' : 'idle';
  }
}

type Range = readonly [least: DurationMs, most: DurationMs];

/** The interval between two polls grows from the least to the most after a change. */
function periodsOf({ servers }: ClusterModel): { readonly calm: Range; readonly inDoubt: Range } {
  const watched = topologyPeriod(servers.size);
  const least = servers.size <= smallClusterSize ? 900 : watched;
  return { calm: [4 * watched, 20 * watched], inDoubt: [least, 2 * watched] };
}

/** It may be broken, or it leads to a server that is not responding but may be running. */
function isInDoubt({ kind, state, endStatuses }: TopologyLink): boolean {
  const mayBeRunning = kind === 'route' && state === 'oneEnd' && endStatuses.includes('silent');
  return state === 'missing' || state === 'oneWay' || mayBeRunning;
}
