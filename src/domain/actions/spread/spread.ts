import { approximate } from '#domain/base/count.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { isFullyReplicated } from '#domain/actions/evacuation/plan.ts';
import { ReplicaPlacer } from '#domain/actions/evacuation/replica-placer.ts';
import { CopyRisks, moveOfOne, type StreamAtRisk } from '#domain/actions/preconditions/copy-risk.ts';
import { leaderOf, peersOf } from '#domain/actions/preconditions/group.ts';

export interface ReplicaMove {
  readonly stream: StreamModel;
  readonly from: ServerName;
  /** No request can name a server. This is the one that the meta leader should choose, by its own rules. */
  readonly to: ServerName;
}

export interface ReplicaLoad {
  readonly replicas: number;
  readonly bytes: number;
}

export interface SpreadPlan {
  readonly moves: readonly ReplicaMove[];
  readonly before: ReadonlyMap<ServerName, ReplicaLoad>;
  readonly after: ReadonlyMap<ServerName, ReplicaLoad>;
  /** Afterwards, the servers of each cluster differ by one replica at most. */
  readonly isEven: boolean;
  /** Streams that are left out, because they are not in sync. */
  readonly unfit: number;
  /** Streams that are left out, because moving them could lose messages. */
  readonly atRisk: readonly StreamAtRisk[];
  /** Streams that get temporary settings while they move. */
  readonly detours: readonly StreamModel[];
}

/** Per plan. Further moves are planned afterwards, from fresh data. */
export const maxReplicaMoves = 200;

const noLoad: ReplicaLoad = { replicas: 0, bytes: 0 };

export const bytesOfReplica = ({ state }: StreamModel) => approximate(state?.bytes ?? 0);

/**
 * Evens out the replicas within each cluster. Each move takes one from the fullest server that can give one, to a server
 * with at least two fewer. Which stream moves is chosen so that the bytes even out too.
 */
export function planSpread({
  servers,
  streams,
  accounts,
}: Pick<EvacuationCluster, 'servers' | 'streams' | 'accounts'>): SpreadPlan {
  const peers = servers.filter(takesReplicas);
  const risks = new CopyRisks(servers, accounts);
  const inSync = streams
    .filter(isFullyReplicated)
    .map((stream) => ({ stream, risk: risks.of(stream, moveOfOne(stream)) }));
  const fit = inSync.flatMap(({ stream, risk }) => (risk === null ? [stream] : []));
  const atRisk = inSync.flatMap(({ stream, risk }) => (risk === null ? [] : [{ stream, risk }]));
  const draft = new SpreadDraft(peers, streams, fit);
  const before = new Map(draft.loads);
  const moves: ReplicaMove[] = [];
  for (let move = draft.next(); move !== null && moves.length < maxReplicaMoves; move = draft.next()) {
    draft.apply(move);
    moves.push(move);
  }
  const isEven = peers.every((server) => draft.surplusOf(server).replicas < 2);
  const detours = [...new Set(moves.map(({ stream }) => stream))].filter((one) =>
    risks.takesDetour(one, moveOfOne(one)),
  );
  return { moves, before, after: draft.loads, isEven, unfit: streams.length - inSync.length, atRisk, detours };
}

export function replicaLoads({
  servers,
  streams,
}: Pick<EvacuationCluster, 'servers' | 'streams'>): SpreadPlan['before'] {
  return new SpreadDraft(servers.filter(takesReplicas), streams, []).loads;
}

function takesReplicas({ presence, metaRole }: ServerModel): boolean {
  return isInService(presence) && (metaRole === 'leader' || metaRole === 'member');
}

/** The cluster as it will be after the moves so far. */
class SpreadDraft {
  readonly loads: Map<ServerName, ReplicaLoad>;
  readonly #placer: ReplicaPlacer;
  /** What each server can still give, best first. A replica that has moved is not moved again. */
  readonly #offers: ReadonlyMap<ServerName, Set<StreamModel>>;
  readonly #moved = new Map<StreamKey, StreamModel>();

  constructor(
    private readonly servers: readonly ServerModel[],
    streams: readonly StreamModel[],
    fit: readonly StreamModel[],
  ) {
    this.#placer = new ReplicaPlacer(servers);
    this.loads = new Map(servers.map(({ name }) => [name, noLoad]));
    for (const stream of streams) for (const { server } of stream.replicas) this.#add(server, stream, 1);
    this.#offers = new Map(servers.map((server) => [server.name, this.#offersOf(server, fit)]));
  }

  next(): ReplicaMove | null {
    for (const server of this.servers.toSorted((a, b) => this.#compare(b, a))) {
      const move = this.#moveOff(server);
      if (move !== null) return move;
    }
    return null;
  }

  apply({ stream, from, to }: ReplicaMove): void {
    const current = this.#moved.get(stream.key) ?? stream;
    this.#placer.place(current, from);
    const replicas = current.replicas.map((one) => (one.server === from ? { ...one, server: to } : one));
    this.#moved.set(stream.key, { ...current, replicas });
    this.#offers.get(from)?.delete(stream);
    this.#add(from, stream, -1);
    this.#add(to, stream, 1);
  }

  /** Over the emptiest server of its cluster. */
  surplusOf(server: ServerModel): ReplicaLoad {
    const neighbours = this.servers.filter(
      ({ domain, cluster }) => domain === server.domain && cluster === server.cluster,
    );
    const [emptiest = server] = neighbours.sort((a, b) => this.#compare(a, b));
    const [own, least] = [this.#loadOf(server.name), this.#loadOf(emptiest.name)];
    return { replicas: own.replicas - least.replicas, bytes: own.bytes - least.bytes };
  }

  #offersOf(server: ServerModel, fit: readonly StreamModel[]): Set<StreamModel> {
    const surplus = this.surplusOf(server);
    const bestSize = surplus.bytes / Math.max(surplus.replicas, 1);
    const misfit = (stream: StreamModel) => Math.abs(bytesOfReplica(stream) - bestSize);
    // Moving a leader costs an election, and an R1 stream has no other replica to serve meanwhile.
    const cost = (stream: StreamModel) =>
      Number(leaderOf(stream) === server.name) + Number(stream.replicas.length === 1);
    const held = fit.filter((stream) => peersOf(stream).includes(server.name));
    return new Set(held.sort((a, b) => cost(a) - cost(b) || misfit(a) - misfit(b)));
  }

  #moveOff(server: ServerModel): ReplicaMove | null {
    const from = server.name;
    const offers = this.#offers.get(from);
    if (this.surplusOf(server).replicas < 2 || offers === undefined) return null;
    for (const stream of offers) {
      const [to] = this.#placer.candidates(this.#moved.get(stream.key) ?? stream, from);
      if (to === undefined) offers.delete(stream);
      else if (this.#loadOf(from).replicas - this.#loadOf(to).replicas > 1 && !peersOf(stream).includes(to))
        return { stream, from, to };
    }
    return null;
  }

  #compare({ name: a }: ServerModel, { name: b }: ServerModel): number {
    return this.#loadOf(a).replicas - this.#loadOf(b).replicas || this.#loadOf(a).bytes - this.#loadOf(b).bytes;
  }

  #loadOf(name: ServerName): ReplicaLoad {
    return this.loads.get(name) ?? noLoad;
  }

  #add(name: ServerName | null, stream: StreamModel, sign: 1 | -1): void {
    const load = name && this.loads.get(name);
    if (load)
      this.loads.set(name, { replicas: load.replicas + sign, bytes: load.bytes + sign * bytesOfReplica(stream) });
  }
}
