import type { ConsumerKey, DomainName, ServerName, StreamKey } from '../../base/ids';
import type { LocalMs } from '../../base/time';

/** A problem and where it occurs. Only codes and values; the text is in the message catalogues. */
export interface Finding {
  /** Built from rule and subject, so the same problem always has the same id. */
  readonly id: string;
  readonly code: FindingCode;
  readonly severity: Severity;
  readonly subject: FindingSubject;
  /** The first of the bad observations that raised it. */
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
  /** `quiet`: recovered, but not for long enough to be cleared. */
  readonly phase: 'open' | 'quiet';
  /** Values for the message, by placeholder name. Lists are joined by the locale. */
  readonly values: Readonly<Record<string, string | number | readonly string[]>>;
}

/** P1: data or all control at risk. P2: redundancy lost or one asset down. P3: a trend or a configuration issue. */
export type Severity = 'P1' | 'P2' | 'P3';

export type FindingCode =
  | 'serverSilent'
  | 'serverLeaving'
  | 'serverUnhealthy'
  | 'metaLeaderless'
  | 'metaNoQuorum'
  | 'metaOneShort'
  | 'streamUnreachable'
  | 'streamOffline'
  | 'streamNoQuorum'
  | 'streamLeaderless'
  | 'streamReduced'
  | 'streamFull'
  | 'streamStalled'
  | 'storageFull'
  | 'outOfStorage'
  | 'apiLimitReached'
  | 'metaRescue'
  | 'consumerStalled'
  | 'consumerUnbound';

export type FindingSubject =
  | { readonly kind: 'server'; readonly server: ServerName }
  | { readonly kind: 'meta'; readonly domain: DomainName }
  | { readonly kind: 'stream'; readonly stream: StreamKey }
  | { readonly kind: 'consumer'; readonly consumer: ConsumerKey };
