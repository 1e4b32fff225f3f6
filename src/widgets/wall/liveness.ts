import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** How far a wall's data can be trusted. `asOf`: when a server last responded. */
export type Liveness =
  | { readonly state: 'live' }
  /** A poll is overdue. */
  | { readonly state: 'late'; readonly age: DurationMs }
  /** `reason`: what is wrong and what the wall does about it, in one short line. */
  | { readonly state: 'stale'; readonly asOf: LocalMs; readonly reason: string };
