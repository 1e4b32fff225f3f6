import type { DurationMs } from '#domain/base/time.ts';
import type { Rights } from '#domain/session/access/roles.ts';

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
  /** Of a configuration, which the audit log stores (characters). */
  readonly configLength: number;
  readonly watches: number;
  readonly runningRequests: number;
  /** Each request may poll the cluster. */
  readonly requestRate: Rate;
  /** Of messages that change what is watched, and with it what is polled. */
  readonly watchRate: Rate;
}

/** Of names, subjects and filters (characters). */
export const maxTextLength = 16 * KiB;
/** Of the key of a stream or consumer, which the audit log stores. Servers allow 255 bytes for each of the two names. */
export const maxKeyLength = 2 * KiB;
export const maxConfigLength = MiB;

const looking: PageLimits = {
  messageBytes: 64 * KiB,
  messageValues: 100,
  unreadBytes: 64 * MiB,
  configLength: 0,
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
  configLength: maxConfigLength,
  watches: 500,
  runningRequests: 1000,
  requestRate: { burst: 5000, perSecond: 1000 },
  watchRate: { burst: 2000, perSecond: 200 },
};

/** Enough for a message of 8 MiB, the most that servers accept without a warning. */
const actingInAccount: PageLimits = {
  ...looking,
  messageBytes: 9 * MiB,
  messageValues: 50_000,
  configLength: 64 * KiB,
  runningRequests: 200,
  requestRate: { burst: 1000, perSecond: 50 },
};

export function limitsOf({ role, account }: Rights): PageLimits {
  if (role === 'wall' || role === 'viewer') return looking;
  return account === undefined ? acting : actingInAccount;
}

/** What all pages of one account's tenants may take together, because a tenant can open more pages. */
export const tenantLimits = {
  pages: 100,
  unreadBytes: 64 * MiB,
  /** Of requests that have not arrived in full. */
  arrivingBytes: 64 * MiB,
  requestRate: { burst: 2000, perSecond: 200 },
  /** Of the requests that are stored, or that outlast their response. */
  lastingRate: { burst: 200, perSecond: 0.5 },
  /** All tenants together have every account's usage polled at most this often (ms). */
  accountsEvery: 2000,
} as const;

/** The intervals at which a page may repeat a read (ms). */
export const repeatEvery: Readonly<Record<'least' | 'most', DurationMs>> = { least: 1000, most: 60_000 };

/** The service's memory for messages, keys and objects that are on their way or listed (bytes). */
export const contentLimits = {
  account: 80 * MiB,
  allTenants: 144 * MiB,
  service: 192 * MiB,
  /** Tenants who hold `from` or more already leave so much of `allTenants` to the others. */
  busy: { from: 16 * MiB, leaves: 32 * MiB },
} as const;
