import type { Brand } from '../../lib/brand';
import type { Count } from './count';

/** Milliseconds since 1970 by the clock of this browser. Compare only with its own kind. */
export type LocalMs = Brand<number, 'LocalMs'>;
/** Milliseconds since 1970 by the clock of one server. Compare only within that server, or with a stated uncertainty. */
export type ServerMs = Brand<number, 'ServerMs'>;

/** A span in nanoseconds, as configurations hold it; a `bigint` beyond 2^53 ns, which is 104 days. */
export type DurationNs = Count;

export const localMs = (ms: number) => ms as LocalMs;
export const serverMs = (ms: number) => ms as ServerMs;

/** A span in milliseconds; plain, since spans of all clocks are comparable. */
export type DurationMs = number;
