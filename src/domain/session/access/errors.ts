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

/**
 * Why a connection failed, as a code. The page supplies the text, the likely causes and the configuration that helps.
 */
export interface ConnectProblem {
  readonly code: ConnectProblemCode;
  readonly url: string | null;
  /** Short text from the server or client, with credentials removed. Shown verbatim. */
  readonly detail: string | null;
}

export type OpError =
  | { readonly code: 'connect'; readonly problem: ConnectProblem }
  | { readonly code: 'aborted' }
  | { readonly code: 'engineLost' }
  | { readonly code: 'notAvailable' }
  | { readonly code: 'refused'; readonly reason: string }
  /** The credentials belong to a different account than requested. `null`: the server does not report which (2.9). */
  | { readonly code: 'wrongAccount'; readonly account: string | null }
  | { readonly code: 'bug'; readonly detail: string };
