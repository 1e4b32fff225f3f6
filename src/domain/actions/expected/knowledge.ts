import { streamPlace, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import { startupGracePeriod } from '#domain/cluster/assembly/forget.ts';
import type { ClusterModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { processSince } from '#domain/cluster/model/identity.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';

const storing = ({ servers }: ClusterModel) => [...servers.values()].filter(({ jetstream }) => jetstream !== false);

/** A server that may hold streams and is not responding. */
export function absentServer(model: ClusterModel): ServerName | null {
  return storing(model).find(({ presence }) => presence.kind !== 'answering')?.name ?? null;
}

/** Whether a responding server has streams that it has not reported yet. */
export function isReading(model: ClusterModel): boolean {
  const isUnasked = ({ presence, totals, replicaCount }: ServerModel) =>
    presence.kind === 'answering' && totals === null && replicaCount === null;
  return model.summary.reading !== null || storing(model).some(isUnasked);
}

/** The streams whose configuration, or that of a consumer, has not been reported. */
export function unreadStreams(model: ClusterModel): readonly StreamModel[] {
  const read = consumersRead(model);
  return [...model.streams.values()].filter(
    ({ key, source, config, consumers }) =>
      source !== 'reported' ||
      config === null ||
      consumers?.complete !== true ||
      (read.get(key) ?? 0) < consumers.count,
  );
}

/** For each stream, the number of consumers whose configuration is known. */
function consumersRead({ consumers }: ClusterModel): ReadonlyMap<StreamKey, number> {
  const read = new Map<StreamKey, number>();
  for (const { stream, config } of consumers.values()) if (config) read.set(stream, (read.get(stream) ?? 0) + 1);
  return read;
}

/** Tells whether something that is not in a model does not exist. */
export class Knowledge {
  readonly #model: ClusterModel;
  /** They list their streams and consumers late. */
  readonly #starting = new Set<ServerName | null>();
  readonly #domains: ReadonlySet<string>;
  readonly #isRead: boolean;
  readonly #isWhole: boolean;
  #named: ReadonlyMap<StreamKey, number> | null = null;

  constructor(model: ClusterModel) {
    this.#model = model;
    const responding = storing(model).filter(({ presence }) => presence.kind === 'answering');
    // The API lists what is assigned, whether or not it has started.
    for (const server of model.summary.listing ? [] : responding)
      if (processSince(server, model.now - startupGracePeriod) !== 'same') this.#starting.add(server.name);
    this.#domains = new Set(
      [...responding, ...(model.summary.listing ? [model.summary.listing] : [])].map(({ domain }) => domain),
    );
    this.#isRead = !isReading(model);
    this.#isWhole = absentServer(model) === null && countUnnamedServers(model) === 0;
  }

  /** Whether the model would have this stream if it existed. */
  coversStream(key: StreamKey): boolean {
    const { domain, account } = streamPlace(key);
    const known = this.#model.accounts.get(account);
    const isComplete = known ? known.streams === 'complete' : this.#isWhole;
    return isComplete && this.#isRead && this.#starting.size === 0 && this.#domains.has(domain);
  }

  /** Whether the model has every consumer of this stream. */
  coversConsumers({ key, consumers, replicas, configuredReplicas }: StreamModel): boolean {
    if (consumers?.complete !== true || replicas.length !== configuredReplicas) return false;
    if (replicas.some(({ server, presence }) => presence.kind !== 'answering' || this.#starting.has(server)))
      return false;
    this.#named ??= consumersRead(this.#model);
    return (this.#named.get(key) ?? 0) === consumers.count;
  }
}
