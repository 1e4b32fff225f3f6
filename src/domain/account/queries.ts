import type { AuditRefusal } from '#domain/actions/audit/entry.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { StoredData } from '#domain/config/stream/stored-data.ts';
import type { OverBudget } from './content-budget.ts';
import type { LiveSubjectRefusal } from '#domain/live-subjects/request.ts';
import type { SubjectRefusal } from '#domain/publishing/publish-subject.ts';

/** A stream's current configuration, as reported by its leader. */
export interface StreamConfigResult {
  readonly config: StreamConfig;
  /** Fields that Conclave does not know; an update must send them back. */
  readonly unknown: readonly UnknownField[];
  readonly stored: StoredData;
}

/** Why a query failed. */
export type AccountQueryError =
  /** The account's API is not reachable from here. */
  | { readonly kind: 'noAccess' }
  /** The query needs the account's own connection. */
  | { readonly kind: 'needsConnection' }
  /** The connection that it needs is down. */
  | { readonly kind: 'notLive' }
  /** A job lost its connection while running. Its report shows how far it got. `isExpired`: with its credentials. */
  | { readonly kind: 'connectionLost'; readonly isExpired?: true }
  /** Timed out: the stream has no leader, or its leader is not responding. */
  | { readonly kind: 'silent' }
  /** The request was sent, but its outcome is unknown. */
  | { readonly kind: 'outcomeUnknown' }
  /** No responders for a request to a stream or consumer; nothing was done. */
  | { readonly kind: 'nobodyListens' }
  /** The user lacks permission. */
  | { readonly kind: 'denied' }
  /** Conclave itself refuses a write. */
  | {
      readonly kind: 'notSent';
      readonly reason:
        | AuditRefusal
        | SubjectRefusal
        | LiveSubjectRefusal
        | 'acksOutstanding'
        | 'acksUnread'
        | 'rollupUnconfirmed'
        | 'mirror'
        | 'heldByRun'
        | 'streamReplaced'
        | 'objectChanged'
        | 'wouldDisplace'
        | 'wouldCancelSchedule'
        | 'replacementUnconfirmed';
    }
  /** A name cannot be used in a subject. */
  | { readonly kind: 'unsendable' }
  /** An object store in another domain listens on the same subjects, and a write would change both. */
  | { readonly kind: 'sharedSubjects' }
  /** Exceeds the message size limit of the server or of Conclave. */
  | { readonly kind: 'tooLarge'; readonly limitBytes: number }
  /** The reply with a message of another domain would close the leaf node connection, or has done so. */
  | { readonly kind: 'tooLargeForLeaf' }
  | OverBudget
  /** The server's error, verbatim. */
  | { readonly kind: 'refused'; readonly code: number | null; readonly description: string }
  | { readonly kind: 'unreadable' }
  | { readonly kind: 'aborted' };
