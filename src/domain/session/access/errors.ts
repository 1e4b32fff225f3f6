export type ConnectProblemCode =
  | 'invalidUrl'
  | 'mixedContent'
  | 'blockedByPolicy'
  | 'unreachable'
  | 'wrongPassword'
  | 'badCredentials'
  | 'expiredCredentials'
  | 'notSystemAccount'
  | 'permissionsMissing'
  | 'inboxRefused'
  | 'jetstreamDisabled'
  | 'unreadable'
  | 'connectionLimit'
  | 'noReply'
  | 'engineLost'
  | 'unknown';

/** Why a connection failed, as a code; the page has the words, the likely causes and the configuration that helps. */
export interface ConnectProblem {
  readonly code: ConnectProblemCode;
  readonly url: string | null;
  /** Short text of the server or client, cleaned of credentials; shown literally. */
  readonly detail: string | null;
}

export type OpError =
  | { readonly code: 'connect'; readonly problem: ConnectProblem }
  | { readonly code: 'aborted' }
  | { readonly code: 'engineLost' }
  | { readonly code: 'notAvailable' }
  | { readonly code: 'refused'; readonly reason: string }
  /** The login is of another account than the one asked for; `null`: the server does not tell of which (2.9). */
  | { readonly code: 'wrongAccount'; readonly account: string | null }
  | { readonly code: 'bug'; readonly detail: string };
