import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { freeBytes } from '#domain/cluster/placement/constraints.ts';
import { limitsFor } from '#domain/config/stream/context.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { previewPlacement } from '#domain/config/stream/placement-preview.ts';
import type { ChannelObstacle, ChannelPlan } from './move.ts';
import { ByteReservations } from './reservations.ts';
import { lowestLimit, type TargetAccount, type TargetStream } from './target.ts';

/**
 * What the channels of a move share: the account's streams and storage, and the servers' storage and HA assets. A
 * message takes more in a stream than in its channel, so storage that is found too small certainly is.
 */
export class MoveBudget {
  #streams = Infinity;
  /** Bytes for one replica of the new streams. */
  #unused = Infinity;
  readonly #reservations: ByteReservations;
  readonly #maxStreams: number;
  readonly #maxAssets: number;
  readonly #ofAll: ChannelObstacle | null;
  /** By server. */
  readonly #bytes = new Map<string, number>();
  readonly #assets = new Map<string, number>();

  /** `replicas`: of the new streams. */
  constructor(
    private readonly target: TargetAccount,
    private readonly replicas: number,
  ) {
    const { limits, room, streams } = target;
    const own = limitsFor(limits, replicas);
    const alike = streams.filter(({ config }) => limits.kind === 'flat' || Number(config.replicas) === replicas);
    this.#maxStreams = lowestLimit(own?.maxStreams);
    if (this.#maxStreams > 0) this.#streams = this.#maxStreams - alike.length;
    if (own !== null && own.maxStorage !== 'unlimited') {
      // A tier's limit is for one replica, a flat one for all.
      const total = Number(own.maxStorage) * (limits.kind === 'flat' ? 1 : replicas);
      this.#unused = (total - storageOf(alike)) / replicas;
    }
    this.#reservations = new ByteReservations(target);
    this.#maxAssets = room.fit.options.get(room.domain)?.maxHaAssets ?? Infinity;
    for (const server of room.fit.servers.values()) {
      if (server.domain !== room.domain || server.jetstream === false) continue;
      this.#bytes.set(server.name, roomOn(server, own?.maxBytesRequired ?? false));
      // A server's count includes the meta group, which the limit does not.
      this.#assets.set(server.name, this.#maxAssets + 1 - (server.totals?.haAssets ?? 1));
    }
    const { sure, unresponsive, unknown } = previewPlacement(streamConfig({ replicas }), room);
    const hasServers = room.fit.servers.size === 0 || sure + unresponsive + unknown >= replicas;
    this.#ofAll = own === null ? { kind: 'noTier' } : hasServers ? null : { kind: 'tooFewServers' };
  }

  /** Sets aside what a channel has yet to get. If that is not there, nothing is set aside. */
  take(plan: ChannelPlan, copy: TargetStream | undefined): ChannelObstacle | null {
    return copy === undefined ? this.#takeStream(plan) : this.#takeConsumers(plan, copy);
  }

  /** Sets aside the byte limit that the switch gives a stream, if it fits. Call it once all streams are taken. */
  withByteLimit(plan: ChannelPlan, copy: TargetStream | undefined): ChannelPlan {
    if (copy === undefined && plan.allowance.needsMaxBytes) return plan;
    const replicas = Number(copy?.config.replicas ?? this.replicas);
    const held = lowestLimit(copy?.config.maxBytes);
    const more = plan.maxBytes - held;
    if (more <= 0) return plan;
    if (more > this.#reservations.left(replicas)) return { ...plan, maxBytes: held };
    this.#reservations.add(replicas, more);
    return plan;
  }

  #takeStream({ bytes, maxBytes, allowance, consumers }: ChannelPlan): ChannelObstacle | null {
    if (this.#ofAll !== null) return this.#ofAll;
    if (this.#streams < 1) return { kind: 'streamLimit', limit: this.#maxStreams };
    const reserved = allowance.needsMaxBytes ? maxBytes : 0;
    if (bytes > this.#unused || Math.max(1, reserved) > this.#reservations.left(this.replicas))
      return { kind: 'accountStorage' };
    const size = Math.max(bytes, reserved);
    const storing = roomiest(this.#bytes, this.replicas);
    if (!hasOn(this.#bytes, storing, size)) return { kind: 'serverStorage' };
    const lack = this.#takeAssets(roomiest(this.#assets, this.replicas), this.replicas > 1 ? 1 + consumers.length : 0);
    if (lack !== null) return lack;
    spend(this.#bytes, storing, size);
    this.#streams -= 1;
    this.#unused -= bytes;
    this.#reservations.add(this.replicas, reserved);
    return null;
  }

  #takeConsumers({ consumers }: ChannelPlan, { name, config }: TargetStream): ChannelObstacle | null {
    const { target } = this;
    if (limitsFor(target.limits, Number(config.replicas)) === null) return { kind: 'noTier' };
    if (this.#reservations.left(Number(config.replicas)) < 0) return { kind: 'accountStorage' };
    const missing = consumers.filter(({ consumer }) => target.consumers.get(name)?.has(consumer) !== true);
    const servers = target.holders.get(name) ?? roomiest(this.#assets, Number(config.replicas));
    return this.#takeAssets(servers, config.replicas > 1 ? missing.length : 0);
  }

  #takeAssets(servers: readonly string[], count: number): ChannelObstacle | null {
    if (!hasOn(this.#assets, servers, count)) return { kind: 'assetLimit', limit: this.#maxAssets };
    spend(this.#assets, servers, count);
    return null;
  }
}

/** Of all replicas. */
function storageOf(streams: readonly TargetStream[]): number {
  return streams
    .filter(({ config }) => config.storage === 'file')
    .reduce((sum, stream) => sum + stream.bytes * Number(stream.config.replicas), 0);
}

/** What others have reserved is in the way only of a stream that reserves too. */
function roomOn(server: ServerModel, reserves: boolean): number {
  const { totals } = server;
  if (totals === null || totals.maxStorage === 'unlimited') return Infinity;
  return reserves ? Number(freeBytes(server, 'file')) : Number(totals.maxStorage) - Number(totals.storage);
}

function roomiest(free: ReadonlyMap<string, number>, count: number): readonly string[] {
  return [...free]
    .sort(([, a], [, b]) => (a > b ? -1 : 1))
    .slice(0, count)
    .map(([server]) => server);
}

function hasOn(free: ReadonlyMap<string, number>, servers: readonly string[], amount: number): boolean {
  return amount === 0 || servers.every((server) => (free.get(server) ?? Infinity) >= amount);
}

function spend(free: Map<string, number>, servers: readonly string[], amount: number): void {
  for (const server of servers) free.set(server, (free.get(server) ?? Infinity) - amount);
}
