import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';

const MiB = 1024 * 1024;

export const maxWatchDuration: DurationMs = 15 * 60_000;
/** What a watch passes on to its page in each second. The rest is counted as dropped. */
export const maxWatchRate = { messages: 500, bytes: 2 * MiB } as const;
/** Of one message. A longer body is cut. */
export const maxWatchedBytes = MiB;
/** Servers hold up publishers for a subscriber that cannot keep up, so a watch that is this far behind ends. */
export const maxWatchLag: DurationMs = 2000;

export interface SubjectWatchArgs {
  readonly account: AccountId;
  /** It may have wildcards. */
  readonly subject: string;
  readonly duration: DurationMs;
}

export interface WatchedMessage {
  /** Its place among all that the watch has received, from 1. */
  readonly number: number;
  /** When Conclave received it. */
  readonly at: LocalMs;
  readonly subject: string;
  /** Empty unless it is a request. */
  readonly reply: string;
  /** `null`: they are malformed. */
  readonly headers: HeaderLines | null;
  readonly body: Uint8Array;
  /** Of the whole body. */
  readonly size: number;
}

/** Each message that is received is passed on in one report, or dropped, or withheld. */
export interface WatchCounts {
  readonly received: number;
  readonly dropped: number;
  readonly withheld: number;
}

export interface SubjectWatchReport extends WatchCounts {
  readonly kind: 'watch';
  /** When the server confirmed the subscription. `null` until then. */
  readonly since: LocalMs | null;
  /** The watch has ended because it fell behind. */
  readonly isOverrun: boolean;
  /** Those since the revision that was asked from, oldest first. */
  readonly messages: readonly WatchedMessage[];
}

/**
 * Whether a subject can match clients' inboxes, which are the usual prefix, or that of an import's replies, and then a
 * random token. A pull request lasts while anyone subscribes to its inbox, so such a watch would receive deliveries in
 * place of a client that is gone.
 */
export function coversInboxes(subject: string): boolean {
  return /^(>$|\*\.[*>](\.|$)|_INBOX[._]|_R_\.)/.test(subject);
}

/** What the servers send under `$SYS` can hold credentials, as the requests to an auth callout do. */
export function isWithheld(subject: string): boolean {
  return subject.includes('$SYS.');
}

/**
 * JetStream's requests and advisories name the service's users and their addresses, and the replies to the service can
 * name other accounts, as a trace does. `inboxPrefix`: of the service's connection to the account.
 */
export function isWithheldFromTenant(subject: string, inboxPrefix: string): boolean {
  return isWithheld(subject) || subject.includes('$JS.') || subject.startsWith(inboxPrefix);
}
