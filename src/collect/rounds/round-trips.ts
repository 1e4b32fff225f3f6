import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';

/** The fastest of this many replies counts, so that a stall is not taken for distance. */
const maxSamples = 3;
/** For a server that has not been timed yet (ms). */
const firstAllowance: DurationMs = 1200;
/** A round must end well before its predecessor is too old to be evidence (ms). */
const maxAllowance: DurationMs = 6000;

/** What a server with this round-trip time gets on top of a request's deadline. */
export function allowanceFor(roundTrip: DurationMs): DurationMs {
  return Math.min(1.5 * roundTrip, maxAllowance);
}

/** How far away each server is, by its latest replies to the liveness poll. */
export class RoundTrips {
  readonly #samples = new Map<ServerName, readonly DurationMs[]>();

  add(server: ServerName, tookMs: DurationMs): void {
    this.#samples.set(server, [tookMs, ...(this.#samples.get(server) ?? [])].slice(0, maxSamples));
  }

  allowanceOf(server: ServerName): DurationMs {
    const samples = this.#samples.get(server);
    return samples === undefined ? firstAllowance : allowanceFor(Math.min(...samples));
  }
}
