import type { StreamKey } from '../../base/ids';
import type { UnknownField } from '../../config/schema/read';
import type { StreamConfig } from '../../config/stream/fields';
import type { StoredData } from '../../config/stream/stored-data';
import type { BackupQueries, RestoreLeftoverQueries } from '../backup/backup';
import type { AccountInfoQueries } from './account';
import type { ClientQueries } from './client-queries';
import type { ConsumerQueries } from './consumer';
import type { MessageQueries } from './messages';
import type { ChunkQueries } from './orphaned-chunks';
import type { SubjectQueries } from './subjects';

/**
 * What is asked of the inside of one account, beyond the picture of the cluster: name to arguments and value. Answered by
 * `commands/inside`, over the account's own connection or under its prefix. Nothing here changes the configuration of
 * anything: that is a `Command`.
 */
export interface AccountQueries
  extends
    AccountInfoQueries,
    BackupQueries,
    ConsumerQueries,
    ClientQueries,
    MessageQueries,
    ChunkQueries,
    RestoreLeftoverQueries,
    SubjectQueries {
  readonly streamConfig: { readonly args: { readonly stream: StreamKey }; readonly value: StreamConfigResult };
}
export type AccountQueryName = keyof AccountQueries;

/** One question, as it travels; `args` are of the type that the table gives them. */
export interface AccountQueryRequest {
  readonly name: AccountQueryName;
  readonly args: unknown;
}

/** A stream's configuration, as its leader tells it now. */
export interface StreamConfigResult {
  readonly config: StreamConfig;
  /** Fields that this console does not know; an update has to send them back. */
  readonly unknown: readonly UnknownField[];
  readonly stored: StoredData;
}

/** Why there is no answer. */
export type AccountQueryFailure =
  /** The API of the account is not reached from here. */
  | { readonly kind: 'noAccess' }
  /** Only a connection of the account itself can do this. */
  | { readonly kind: 'needsConnection' }
  /** The connection that it would go over is down. */
  | { readonly kind: 'notLive' }
  /** Of a job: the connection was lost while it ran. What arrived before, its report tells. */
  | { readonly kind: 'connectionLost' }
  /** Nobody answered in time: a stream without a leader, or a leader that is silent. */
  | { readonly kind: 'silent' }
  /** Sent, and nothing is known of what came of it. */
  | { readonly kind: 'outcomeUnknown' }
  /** Of what goes to a stream or consumer itself: nobody is there to take it, and nothing was done. */
  | { readonly kind: 'nobodyListens' }
  /** The login may not ask this. */
  | { readonly kind: 'denied' }
  /** A name that no subject can hold. */
  | { readonly kind: 'unsendable' }
  /** An object store in another domain listens on the same subjects, and a write would change both. */
  | { readonly kind: 'sharedSubjects' }
  /** More bytes than the server, or this console, takes in one message. */
  | { readonly kind: 'tooLarge'; readonly limitBytes: number }
  /** The server's error, its text literally. */
  | { readonly kind: 'refused'; readonly code: number | null; readonly description: string }
  | { readonly kind: 'unreadable' }
  | { readonly kind: 'aborted' };
