import type { Credentials } from '#domain/session/access/credentials.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import type { JetStreamAddress } from '#domain/session/access/jetstream-address.ts';
import type { AuditTarget } from '#domain/session/installation/audit-target.ts';
import type { PollLimits } from '#domain/session/installation/poll-limits.ts';
import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { ownSession } from '#contract/declare.ts';

/** The installation's settings, which apply to every session. */
export interface InstallationSettings {
  /** Account prefix pattern for `$JS.API` imports. */
  readonly accountPrefix: string;
  /** Where actions are recorded besides this browser. Default: nowhere. */
  readonly audit?: AuditTarget | null;
  /** Makes this page read-only regardless of the user's permissions. See `Identity.readOnly`. */
  readonly readOnly?: boolean;
  readonly thresholds?: Thresholds;
  readonly pollBudget?: PollLimits;
}

export interface ConnectRequest extends InstallationSettings {
  /** `ws:` or `wss:` URLs without credentials. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
  /** Counts for an ordinary user. A system user sees all domains. */
  readonly jetStream?: JetStreamAddress;
  /** For a frame: nothing is stored of a user who sees only its own account. */
  readonly asTenant?: true;
}

export interface SealedCredentials {
  /** Name of the key in the key store. */
  readonly keyName: string;
  readonly iv: Uint8Array;
  readonly data: Uint8Array;
}

export const signInContract = {
  connect: ownSession<ConnectRequest, Identity>(),
  /** Signs in again after an engine crash, with the sealed credentials that only an engine can decrypt. */
  reconnectSealed: ownSession<SealedCredentials, Identity>(),
  /** Returns the current credentials, sealed. `null` if the browser has no key store. */
  seal: ownSession<null, SealedCredentials | null>(),
  disconnect: ownSession<null, null>(),
  /** The public key of an NKey that lasts as long as this engine. It signs for the JWTs that are issued for it. */
  frameKey: ownSession<null, string>(),
  /** Moves the session to newer credentials of the same user, without a break. Only after `frameKey`. */
  renew: ownSession<Credentials, null>(),
  /**
   * Updates the installation settings. A different account prefix needs a new sign-in, so the update is then ignored.
   */
  settings: ownSession<InstallationSettings, null>(),
};
