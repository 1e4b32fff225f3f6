import type { LocalMs } from '../../base/time';
import type { AssetEvent } from '../../replies/observation';
import type { FindingSubject } from './finding';

/** One entry in the activity timeline. */
export interface ActivityRow {
  readonly id: string;
  /** The latest occurrence. */
  readonly at: LocalMs;
  /** Number of repetitions: a group without quorum reports it every 20 s. */
  readonly times: number;
  /** The first occurrence. */
  readonly since: LocalMs;
  readonly kind:
    | 'metaElection'
    | 'streamElection'
    | 'consumerElection'
    | 'quorumLost'
    | 'silence'
    | 'return'
    | 'shutdown'
    | 'lameduck'
    | 'serverRemoved'
    | 'outOfStorage'
    | 'apiLimitReached'
    | 'metaRescue'
    | AssetEvent
    | 'action'
    | 'evacuationBegun'
    | 'evacuationPaused'
    | 'evacuationGoesOn'
    | 'evacuationStopped'
    | 'evacuationCancelling'
    | 'evacuationCancelled'
    | 'evacuationEnded'
    | 'link';
  readonly subject: string;
  /** The page to link to, if the subject has one. */
  readonly place: FindingSubject | null;
  readonly from: string | null;
  readonly to: string | null;
}
