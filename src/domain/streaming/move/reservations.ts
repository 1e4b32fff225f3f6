import { lowestVersion } from '#domain/base/version.ts';
import { limitsFor } from '#domain/config/stream/context.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { replicaCounter } from '#domain/config/stream/rules-capacity.ts';
import { lowestLimit, type TargetAccount } from './target.ts';

/**
 * The file storage that byte limits reserve in an account. Some servers grant a replicated stream more than the account
 * has, and then refuse to update any stream. So a move never asks for more.
 */
export class ByteReservations {
  /** Bytes of one replica, by the streams' replicas. */
  readonly #reserved = new Map<number, number>();

  constructor(private readonly target: TargetAccount) {
    for (const { config } of target.streams)
      if (config.storage === 'file') this.add(Number(config.replicas), lowestLimit(config.maxBytes));
  }

  add(replicas: number, bytes: number): void {
    this.#reserved.set(replicas, (this.#reserved.get(replicas) ?? 0) + bytes);
  }

  /** The highest byte limit that another stream can have. Below 0 if too much is reserved already. */
  left(replicas: number): number {
    const { limits, room } = this.target;
    const total = limitsFor(limits, replicas)?.maxStorage ?? 'unlimited';
    if (total === 'unlimited') return Infinity;
    if (limits.kind === 'tiered') return Number(total) - (this.#reserved.get(replicas) ?? 0);
    const version = lowestVersion(room.fit.servers.values());
    const times = replicaCounter(streamConfig({ replicas }), limits, { version });
    const counted = [...this.#reserved].map(([theirs, bytes]) => bytes * times(streamConfig({ replicas: theirs })));
    return (Number(total) - counted.reduce((sum, bytes) => sum + bytes, 0)) / replicas;
  }
}
