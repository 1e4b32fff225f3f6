import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { labelOf } from '#domain/cluster/model/upstreams.ts';
import type { Bounds } from '#domain/cluster/balance/bounds.ts';

/** What a mirror or source has made of the messages of one upstream. A bound that cannot be told is `Infinity`. */
export interface CopyBalance {
  /** Stable and unique; opaque. */
  readonly key: string;
  readonly kind: 'mirror' | 'source';
  /** The stream that copies. */
  readonly stream: StreamKey;
  /** The upstream's name. */
  readonly name: string;
  /** The API prefix of the upstream's account or domain. */
  readonly external: string | null;
  /** `null`: Conclave cannot see the upstream. */
  readonly upstream: StreamKey | null;
  /** The sites of the two ends: a domain, or else a cluster. For an upstream that cannot be seen, what its prefix tells. */
  readonly from: string;
  readonly to: string;
  /** An end has no leader that Conclave can reach. */
  readonly outOfView: 'upstream' | 'stream' | null;
  readonly state: CopyState;
  /** As the server reports it. `null`: unknown, because without contact a server reports 0 whatever it is missing. */
  readonly lag: Count | null;
  /** Time since the upstream was last seen; `null`: never. */
  readonly active: DurationMs | null;
  readonly error: string | null;
  readonly since: LocalMs;
  readonly asOf: LocalMs;
  /** May include messages that the link has delivered more than once. */
  readonly copied: Bounds;
  /** Removed from the upstream before they were copied. */
  readonly skipped: Bounds;
  /** Stored both directly and through this source. */
  readonly twice: Bounds;
  /** Now: in the upstream, and not copied yet. */
  readonly waiting: Bounds;
  /** Messages per second that the upstream takes in. `null` while it is out of view. */
  readonly rate: number | null;
  /** Set while nothing is being copied. */
  readonly forecast: CopyForecast | null;
}

export type CopyState =
  | 'even'
  /** The server reports no lag, but the two streams cannot be compared. */
  | 'unverified'
  | 'behind'
  /** In contact with the upstream, whose messages wait and do not arrive. */
  | 'stalled'
  /** The upstream has not been seen for a while. */
  | 'silent'
  | 'failing'
  /** No current report: the stream that copies has no responding leader. */
  | 'unknown';

export const copyMark: Readonly<Record<CopyState, HealthMark>> = {
  even: 'ok',
  unverified: 'unknown',
  behind: 'busy',
  stalled: 'warn',
  silent: 'warn',
  failing: 'crit',
  unknown: 'unknown',
};

/** An estimate from the upstream's last report and its rate then. */
export interface CopyForecast {
  readonly waiting: number;
  /** Until the upstream removes a message that was not copied, and the setting that will. `null`: none is in sight. */
  readonly loss: { readonly left: DurationMs; readonly setting: LosingSetting } | null;
}

/** `retention`: an interest stream without a consumer keeps nothing. */
export type LosingSetting = 'max_msgs' | 'max_bytes' | 'max_age' | 'retention';

/** What Conclave can say of a link whose upstream it cannot see. */
export const uncounted: Bounds = { least: 0, most: Infinity };

/** While Conclave itself is out of touch with the cluster, nothing suggests that the link has stopped. */
export function toStaleCopy(copy: CopyBalance): CopyBalance {
  return { ...copy, state: 'unknown', outOfView: null, waiting: uncounted, rate: null, forecast: null };
}

/** Whether the link is known, or must be assumed, to copy nothing. */
export function isStopped(state: CopyState): boolean {
  return state !== 'even' && state !== 'unverified' && state !== 'behind';
}

export function labelOfCopy({ name, external }: CopyBalance): string {
  return labelOf({ name, ...(external !== null && { external }) });
}
