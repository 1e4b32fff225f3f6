import type { DurationMs } from '../../domain/base/time';
import type { Person } from '../../domain/session/access/roles';

const KiB = 1024;
const MiB = 1024 * KiB;

/** So many at once, and so many each second from then on. */
export interface Rate {
  readonly burst: number;
  readonly perSecond: number;
}

/** What one page may take of the service. */
export interface PageLimits {
  readonly messageBytes: number;
  /** The values that one message may contain. A few bytes can announce a list that takes megabytes to allocate. */
  readonly messageValues: number;
  /** Sent to the page and not read by it yet. */
  readonly unreadBytes: number;
  readonly watches: number;
  readonly runningRequests: number;
  /** Each request may poll the cluster. */
  readonly requestRate: Rate;
  /** Of messages that change what is watched, and with it what is polled. */
  readonly watchRate: Rate;
}

const looking: PageLimits = {
  messageBytes: 64 * KiB,
  messageValues: 100,
  unreadBytes: 64 * MiB,
  watches: 100,
  runningRequests: 16,
  requestRate: { burst: 40, perSecond: 4 },
  watchRate: { burst: 500, perSecond: 20 },
};

/** Servers accept messages of up to 64 MiB, which a page may publish and read. Each button has a plan of its own. */
const acting: PageLimits = {
  messageBytes: 65 * MiB,
  messageValues: 500_000,
  unreadBytes: 256 * MiB,
  watches: 500,
  runningRequests: 1000,
  requestRate: { burst: 5000, perSecond: 1000 },
  watchRate: { burst: 2000, perSecond: 200 },
};

export const pageLimits: Readonly<Record<Person['role'], PageLimits>> = {
  wall: looking,
  viewer: looking,
  operator: acting,
  administrator: acting,
};

/** Of names, subjects and filters (characters). */
export const maxTextLength = 16 * KiB;
/** Of a configuration, which the audit log stores (characters). */
export const maxConfigLength = MiB;

/** The intervals at which a page may repeat a read (ms). */
export const repeatEvery: Readonly<Record<'least' | 'most', DurationMs>> = { least: 1000, most: 60_000 };
