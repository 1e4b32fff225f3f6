import type { AccountId } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { UserPermissions } from '../../replies/servers';
import type { Credentials } from './credentials';

/** Who we are to the cluster, as far as it tells. */
export interface Identity {
  readonly user: string | null;
  readonly account: string | null;
  /** What people call both, where they are known by keys and the servers tell names. */
  readonly userName?: string;
  readonly accountName?: string;
  /** `system`: member of the system account. `observer`: its requests are answered through imports. */
  readonly role: 'system' | 'observer' | 'unknown';
  /** Requests that were refused or not answered at connect, by their short name (for example `JSZ`). */
  readonly missing: readonly string[];
  readonly expires: LocalMs | null;
  /**
   * Nothing can be changed from this page: it came over plain http, where a browser offers no locks among tabs and no safe
   * keys, or nobody can tell whether the installation asks for an audit.
   */
  readonly readOnly?: boolean;
  /** As USER.INFO tells them (2.10+). `null`: everything, as far as anybody told. */
  readonly permissions: UserPermissions | null;
}

/** A login of one account, for what the login in use cannot do there. */
export interface AccountSignIn {
  /** The account that it has to be of; `null`: whichever it is of. */
  readonly account: AccountId | null;
  /** None: those of the login in use. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
}
