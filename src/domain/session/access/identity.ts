import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { UserPermissions } from '#domain/replies/servers.ts';
import type { Credentials } from './credentials.ts';
import type { UserRights } from './rights.ts';

/** Our identity, as far as the cluster reports it. */
export interface Identity {
  readonly user: string | null;
  readonly account: string | null;
  /** Friendly names, if the user and account are identified by keys and the servers report names. */
  readonly userName?: string;
  readonly accountName?: string;
  readonly role: UserRights['role'];
  /** The servers did not name the system account, so this observer may be a restricted user of it. */
  readonly isRoleAssumed?: boolean;
  /** Short names (for example `JSZ`) of the requests that were denied or got no response on connect. */
  readonly missing: readonly string[];
  readonly expires: LocalMs | null;
  /**
   * This page cannot change anything. Either it was served over plain HTTP, where browsers offer neither cross-tab
   * locks nor secure keys, or it is unknown whether the installation requires auditing.
   */
  readonly readOnly?: boolean;
  /** As reported by USER.INFO (2.10+). `null`: no restrictions were reported. */
  readonly permissions: UserPermissions | null;
}

/** Credentials for one account, for what the signed-in user cannot do there. */
export interface AccountSignIn {
  /** The account that the credentials must belong to. `null`: any. */
  readonly account: AccountId | null;
  /** If empty, the URLs of the main connection are used. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
}
