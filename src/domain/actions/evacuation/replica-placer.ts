import { add, compare, type Count } from '../../base/count';
import type { ServerName } from '../../base/ids';
import type { ServerModel, StreamModel } from '../../cluster/model/cluster-model';
import {
  constraintsOf,
  freeBytes,
  obstacles,
  placementContext,
  type PlacementContext,
  type PlacementObstacle,
} from '../../cluster/placement/constraints';
import { candidatesFor } from '../../cluster/placement/explain';
import { placementRow } from '../../cluster/placement/row';
import type { StayReason } from './evacuation';

/** Finds new servers for a server's replicas, one by one. Each placement reduces the capacity left for later ones. */
export class ReplicaPlacer {
  readonly #from: ServerName;
  readonly #servers: Map<ServerName, ServerModel>;
  readonly #context: PlacementContext;

  constructor(servers: readonly ServerModel[], from: ServerName) {
    this.#from = from;
    const context = placementContext(servers);
    this.#servers = new Map(context.servers);
    this.#context = { ...context, servers: this.#servers };
  }

  /** Returns the servers that could take the replica, likeliest first, and reserves capacity on the first. */
  place(stream: StreamModel): readonly ServerName[] {
    const row = placementRow(stream, nothing);
    const others = { ...row, cells: row.cells.filter(({ server }) => server !== this.#from) };
    const constraints = constraintsOf(stream, this.#context);
    const bytes = stream.state?.bytes ?? 0;
    const found = candidatesFor(others, constraints, this.#context).filter(
      (name) => name !== this.#from && this.#holds(name, constraints.storage, bytes),
    );
    const [first] = found;
    if (first !== undefined) this.#take(first, stream, constraints.maxBytes ?? bytes);
    return found;
  }

  /** Why no server can take the replica. */
  stay(stream: StreamModel): StayReason {
    const constraints = constraintsOf(stream, this.#context);
    const holders = stream.replicas.flatMap(({ server }) => (server === null ? [] : [server]));
    const rest = [...this.#servers.values()].filter(
      ({ name, domain, cluster }) =>
        !holders.includes(name) &&
        domain === stream.domain &&
        (constraints.cluster === null || cluster === constraints.cluster),
    );
    if (rest.length === 0) return { kind: 'everywhere' };
    const remaining = holders.filter((name) => name !== this.#from);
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

  #take(name: ServerName, stream: StreamModel, bytes: Count): void {
    const server = this.#servers.get(name);
    if (server?.totals == null) return;
    const { totals } = server;
    const inMemory = stream.config?.storage === 'memory';
    const plus = (limit: Count | 'unlimited') => (limit === 'unlimited' ? limit : add(limit, bytes));
    const room = inMemory
      ? { memory: add(totals.memory, bytes), reservedMemory: plus(totals.reservedMemory) }
      : { storage: add(totals.storage, bytes), reservedStorage: plus(totals.reservedStorage) };
    const haAssets = totals.haAssets + ((stream.configuredReplicas ?? 1) > 1 ? 1 : 0);
    this.#servers.set(name, { ...server, totals: { ...totals, ...room, haAssets } });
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
