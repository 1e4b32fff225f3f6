import { add, compare, subtract, type Count } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  constraintsOf,
  freeBytes,
  obstacles,
  placementContext,
  type PlacementContext,
  type PlacementObstacle,
} from '#domain/cluster/placement/constraints.ts';
import { candidatesFor } from '#domain/cluster/placement/explain.ts';
import { placementRow } from '#domain/cluster/placement/row.ts';
import type { StayReason } from './evacuation.ts';

/** Finds new servers for replicas, one by one. Each placement changes the capacity left for later ones. */
export class ReplicaPlacer {
  readonly #servers: Map<ServerName, ServerModel>;
  readonly #context: PlacementContext;

  constructor(servers: readonly ServerModel[]) {
    const context = placementContext(servers);
    this.#servers = new Map(context.servers);
    this.#context = { ...context, servers: this.#servers };
  }

  /** The servers that could take the replica, likeliest first. */
  candidates(stream: StreamModel, from: ServerName): readonly ServerName[] {
    const row = placementRow(stream, nothing);
    const others = { ...row, cells: row.cells.filter(({ server }) => server !== from) };
    const constraints = constraintsOf(stream, this.#context);
    return candidatesFor(others, constraints, this.#context).filter(
      (name) => name !== from && this.#holds(name, constraints.storage, stream.state?.bytes ?? 0),
    );
  }

  /** Returns the candidates, and moves the replica's share of the capacity to the first. */
  place(stream: StreamModel, from: ServerName): readonly ServerName[] {
    const found = this.candidates(stream, from);
    const [first] = found;
    if (first === undefined) return found;
    this.#count(first, stream, 1);
    this.#count(from, stream, -1);
    return found;
  }

  /** Why no server can take the replica. */
  stay(stream: StreamModel, from: ServerName): StayReason {
    const constraints = constraintsOf(stream, this.#context);
    const holders = stream.replicas.flatMap(({ server }) => (server === null ? [] : [server]));
    const rest = [...this.#servers.values()].filter(
      ({ name, domain, cluster }) =>
        name !== from &&
        !holders.includes(name) &&
        domain === stream.domain &&
        (constraints.cluster === null || cluster === constraints.cluster),
    );
    if (rest.length === 0) return { kind: 'everywhere' };
    const remaining = holders.filter((name) => name !== from);
    const kinds = new Set(
      rest.map((server) => kindOf(obstacles(stream, constraints, server, remaining, this.#context))),
    );
    const [kind, another] = kinds;
    if (kind === undefined || another !== undefined) return { kind: 'noneFits' };
    return kind === 'tags'
      ? { kind, tags: [...constraints.tags, ...constraints.forbidden.map((tag) => `!${tag}`)] }
      : { kind };
  }

  /**
   * Servers check capacity only for streams with `max_bytes`, but existing data needs the space regardless.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L8019
   */
  #holds(name: ServerName, storage: ReturnType<typeof constraintsOf>['storage'], bytes: Count): boolean {
    const server = this.#servers.get(name);
    const free = server === undefined ? null : freeBytes(server, storage);
    return free === null || free === 'unlimited' || compare(bytes, free) <= 0;
  }

  #count(name: ServerName, stream: StreamModel, sign: 1 | -1): void {
    const server = this.#servers.get(name);
    if (server?.totals == null) return;
    const { totals } = server;
    const { maxBytes, storage, isHaAsset } = constraintsOf(stream, this.#context);
    const change = sign > 0 ? add : subtract;
    const used = (bytes: Count) => change(bytes, stream.state?.bytes ?? 0);
    const reserved = (bytes: Count | 'unlimited') => (bytes === 'unlimited' ? bytes : change(bytes, maxBytes ?? 0));
    const room =
      storage === 'memory'
        ? { memory: used(totals.memory), reservedMemory: reserved(totals.reservedMemory) }
        : { storage: used(totals.storage), reservedStorage: reserved(totals.reservedStorage) };
    // Its consumers move with it, and are mostly replicated as it is.
    const haAssets = totals.haAssets + (isHaAsset ? sign * (1 + (stream.consumers?.count ?? 0)) : 0);
    const replicaCount = (server.replicaCount ?? 0) + sign;
    this.#servers.set(name, { ...server, replicaCount, totals: { ...totals, ...room, haAssets } });
  }
}

const nothing: ReadonlySet<ServerName> = new Set();

type ObstacleSummary = 'tags' | 'uniqueTag' | 'noRoom' | 'noneFits';

function kindOf(found: readonly PlacementObstacle[]): ObstacleSummary {
  const kinds = new Set(found.map(({ kind }) => kind));
  if (kinds.has('missingTag') || kinds.has('forbiddenTag')) return 'tags';
  if (kinds.has('uniqueTaken') || kinds.has('noUniqueTag')) return 'uniqueTag';
  return kinds.has('noRoom') || kinds.size === 0 ? 'noRoom' : 'noneFits';
}
