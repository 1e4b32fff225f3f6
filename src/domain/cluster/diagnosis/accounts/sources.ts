import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import type { Surveyed } from '#domain/cluster/diagnosis/rule-input.ts';

/** What the rules know about accounts and their users. A function polls only while it is called. `null`: unknown. */
export interface AccountSources {
  readonly accounts: () => Surveyed<AccountList> | null;
  /** Of the open connections. */
  readonly userJwts: () => Surveyed<readonly ExpiringJwt[]> | null;
  /** The latest, oldest first. */
  readonly refusedSignIns: () => readonly RefusedSignIn[] | null;
  /** Whether a client of any server subscribes to the auth callout's requests. */
  readonly hasCalloutService: () => Surveyed<boolean> | null;
  /** When the JWT that Conclave is connected with expires. */
  readonly ownExpiry: () => Surveyed<LocalMs | 'never'> | null;
  /** Short names of the requests and subscriptions that Conclave's user may not make. */
  readonly denied: () => readonly string[] | null;
}

export interface ExpiringJwt {
  readonly account: AccountId;
  readonly user: string;
  /** Infinite if it never expires, or is so short-lived that it must be renewed automatically. */
  readonly expires: LocalMs;
}

export interface RefusedSignIn {
  readonly at: LocalMs;
  /** `null`: the client named none, or it may be a secret. */
  readonly user: string | null;
  readonly address: string | null;
  /** From the start of the connection to its refusal. */
  readonly waited: DurationMs | null;
  /** It sent something other than CONNECT. */
  readonly isProbe?: true;
}
