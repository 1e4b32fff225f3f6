import type { LocalMs } from '../../base/time';
import type { AssetEvent } from '../../replies/observation';
import type { FindingSubject } from './finding';

/** One entry of the time line. */
export interface ActivityRow {
  readonly id: string;
  /** The last time. */
  readonly at: LocalMs;
  /** How often, where the same was said again and again: a group without a quorum says so every 20 s. */
  readonly times: number;
  /** The first time. */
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
  /** Where the subject has a page. */
  readonly place: FindingSubject | null;
  readonly from: string | null;
  readonly to: string | null;
}
