import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

/** A server that has just stopped can still seem to be in contact with others. This is also the pause between two tries (ms). */
const patience: DurationMs = 5000;

/**
 * From one end of a broken route, Conclave cannot see the other end, and so cannot tell that a stop is safe. While somebody
 * asks, it tries its other addresses: as many times as there are servers, until it sees all that are running.
 */
export class Reconnection {
  #waitsSince: LocalMs | null = null;
  #tries = 0;

  /** Call with each model. Returns whether to connect again now. */
  isDue({ link, servers, now }: ClusterModel, isWanted: boolean): boolean {
    if (link !== 'live') return false;
    const all = [...servers.values()];
    if (!isWanted || all.every(({ presence }) => presence.kind === 'answering')) this.#tries = 0;
    const isBlind = isWanted && all.some(({ seenBy }) => seenBy !== undefined);
    this.#waitsSince = isBlind ? (this.#waitsSince ?? now) : null;
    if (this.#waitsSince === null || now - this.#waitsSince < patience || this.#tries >= servers.size) return false;
    this.#waitsSince = null;
    this.#tries += 1;
    return true;
  }
}
