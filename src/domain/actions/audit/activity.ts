import type { LocalMs } from '../../base/time';
import type { FindingSubject } from '../../cluster/model/finding';
import type { AssetEvent, ConnectionState } from '../../replies/observation';
import type { ActionName } from '../commands/action-name';
import type { Outcome } from '../commands/command';

/** One entry in the activity timeline. */
export type ActivityRow = ActivityEvent & {
  readonly id: string;
  /** The latest occurrence. */
  readonly at: LocalMs;
  /** Number of repetitions: a group without quorum reports it every 20 s. */
  readonly times: number;
  /** The first occurrence. */
  readonly since: LocalMs;
  readonly subject: string;
  /** The page to link to, if the subject has one. */
  readonly place: FindingSubject | null;
  /** Names, numbers or text from the cluster, shown literally. */
  readonly from: string | null;
  readonly to: string | null;
};

/** What happened. Only codes; the text is in the message catalogues. */
export type ActivityEvent =
  | { readonly kind: ClusterEventKind }
  | { readonly kind: 'action'; readonly action: ActionName; readonly outcome: Outcome['kind'] }
  /** Conclave was not running from the row's `since` to its `at`. The two are equal if the clock went back. */
  | { readonly kind: 'notRunning' }
  /** Conclave's own connection changed to this state. */
  | { readonly kind: 'link'; readonly state: ConnectionState };

export type ClusterEventKind =
  | 'metaElection'
  | 'streamElection'
  | 'consumerElection'
  | 'quorumLost'
  | 'silence'
  | 'return'
  /** A new process runs under the server's name. `from` and `to` are its versions, if they differ. */
  | 'restart'
  | 'shutdown'
  | 'lameduck'
  | 'serverRemoved'
  | 'outOfStorage'
  | 'apiLimitReached'
  | 'metaRescue'
  | AssetEvent
  | 'evacuationBegun'
  | 'evacuationPaused'
  | 'evacuationGoesOn'
  | 'evacuationStopped'
  | 'evacuationCancelling'
  | 'evacuationCancelled'
  | 'evacuationEnded';
