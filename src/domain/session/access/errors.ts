import type { Role } from './roles.ts';

export type ConnectProblemCode =
  | 'invalidUrl'
  | 'mixedContent'
  | 'blockedByPolicy'
  | 'unreachable'
  | 'wrongPassword'
  | 'badCredentials'
  | 'expiredCredentials'
  /** Nor does the user's own account have JetStream. */
  | 'notSystemAccount'
  | 'listDenied'
  | 'permissionsMissing'
  | 'inboxRefused'
  | 'jetstreamDisabled'
  | 'unreadable'
  | 'connectionLimit'
  | 'noReply'
  | 'engineLost'
  | 'unknown';

/** What exactly made a connection fail. Most of these only the service can tell. */
export type ProblemCause =
  | 'portClosed'
  | 'unknownHost'
  | 'timedOut'
  | 'notClientPort'
  | 'tlsNotOffered'
  | 'handshakeFirst'
  | 'handshakeNotFirst'
  | 'unknownCa'
  | 'selfSigned'
  | 'certificateUnfit'
  | 'certificateName'
  | 'certificateDates'
  | 'clientCertificateMissing'
  | 'clientCertificateRejected'
  | 'credentialsNotYetValid'
  | 'unsupportedSeed'
  | 'fileUnusable';

/**
 * Why a connection failed, as a code. The page supplies the text, the likely causes and the configuration that helps.
 */
export interface ConnectProblem {
  readonly code: ConnectProblemCode;
  /** More exact than the code, and with texts of its own. */
  readonly cause?: ProblemCause;
  readonly url: string | null;
  /** Short text from the server or client, with credentials removed. Shown verbatim. */
  readonly detail: string | null;
}

export type OpError =
  | { readonly code: 'connect'; readonly problem: ConnectProblem }
  | { readonly code: 'aborted' }
  | { readonly code: 'engineLost' }
  | { readonly code: 'notAvailable' }
  /** The service allows this only to people with at least this role. */
  | { readonly code: 'forbidden'; readonly role: Role }
  /** The service ran nothing: the arguments are not of the operation's type, or the page asks too much at once. */
  | { readonly code: 'malformed' | 'tooMany' }
  | { readonly code: 'refused'; readonly reason: string }
  /** The credentials belong to a different account than requested. `null`: the server does not report which (2.9). */
  | { readonly code: 'wrongAccount'; readonly account: string | null }
  | { readonly code: 'bug'; readonly detail: string };

/** Whether the connection limit that a server names is the account's, and not its own. */
export function isAccountLimit(detail: string | null): boolean {
  return /account active connections/i.test(detail ?? '');
}
