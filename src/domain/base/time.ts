import type { Brand } from '#lib/brand.ts';
import type { Count } from './count.ts';

/** Unix time in milliseconds, by the browser's clock. Compare only with other `LocalMs` values. */
export type LocalMs = Brand<number, 'LocalMs'>;
/** Unix time in milliseconds, by one server's clock. Compare only within that server, or with a stated uncertainty. */
export type ServerMs = Brand<number, 'ServerMs'>;

/** A duration in nanoseconds, as in configurations; a `bigint` beyond 2^53 ns (104 days). */
export type DurationNs = Count;

export const localMs = (ms: number) => ms as LocalMs;
export const serverMs = (ms: number) => ms as ServerMs;

/** A duration in milliseconds. Unbranded, since durations are comparable across clocks. */
export type DurationMs = number;
