import { compare } from '#domain/base/count.ts';
import { isOpen } from '#domain/cluster/model/failure-state.ts';
import type { FailureLedger } from './ledger.ts';
import { passesOn, type DestinationConsumer, type PublishRoute } from './routing.ts';
import { isUnsent, type SkipReason, type TrackedMessage } from './tracked-message.ts';

/** What a plan needs to know of a message. One of a replay is not tracked before its run starts. */
export type RoutedMessage = Pick<TrackedMessage, 'consumer' | 'sequence' | 'isRemoved' | 'kept'>;

/** How a message can be sent. */
export interface Ways {
  /** Why it cannot be published. */
  readonly obstacle: SkipReason | null;
  /** The same message as other consumers have failed it. One copy serves them all. */
  readonly twins: readonly TrackedMessage[];
  /** The consumers that have no need of a copy, and would get one. */
  readonly bystanders: readonly DestinationConsumer[];
  /** Publishing would reach more than the failed consumers, or is not possible, and direct delivery would help. */
  readonly wantsDirect: boolean;
  /**
   * Direct delivery reads only from streams with Limits retention. A work queue allows no second consumer for a subject,
   * and in an interest stream a consumer that comes and goes makes the servers remove messages.
   */
  readonly hasDirectSource: boolean;
  /** The original would stay in its stream for good, and no consumer still needs it once the copy is stored. */
  readonly isRemovable: boolean;
}

const noWays = { twins: [], bystanders: [], wantsDirect: false, hasDirectSource: false, isRemovable: false } as const;

/** The plan asks this for each message, and the run asks again just before it sends one. */
export function waysOf(message: RoutedMessage, route: PublishRoute | SkipReason, ledger: FailureLedger): Ways {
  if (typeof route === 'string') return { ...noWays, obstacle: route };
  const { consumer, sequence, isRemoved, kept } = message;
  const { destination, obstacle, receivers } = route;
  if (consumer === null) return { ...noWays, obstacle };
  if (!destination.consumers.some(({ key }) => key === consumer)) return { ...noWays, obstacle: 'consumerGone' };

  const twins: TrackedMessage[] = [];
  const bystanders: DestinationConsumer[] = [];
  for (const other of receivers) {
    if (other.key === consumer) continue;
    const twin = ledger.find(other.key, sequence);
    if (twin?.sequence === sequence && (isOpen(twin.state) || isUnsent(twin))) twins.push(twin);
    else bystanders.push(other);
  }
  const { retention, denyDelete } = destination.config;
  const isReached = receivers.some(({ key }) => key === consumer);
  const isNeeded = bystanders.some(({ ackFloor }) => compare(ackFloor, sequence) < 0);
  // Some servers take the removal of a message for an ack of all before it.
  const acksAll = destination.consumers.some(({ config }) => config.ackPolicy === 'all');
  return {
    obstacle: obstacle ?? (isReached ? null : 'filterChanged'),
    twins,
    bystanders,
    wantsDirect: obstacle !== null || !isReached || bystanders.length > 0 || passesOn(destination),
    hasDirectSource: kept !== null || (retention === 'limits' && !isRemoved),
    isRemovable: retention !== 'limits' && !isRemoved && !denyDelete && !isNeeded && !acksAll,
  };
}

/** With direct delivery chosen, a message that cannot have it is left alone: nobody expects a duplicate then. */
export function chooseWay(ways: Ways, isDirect: boolean, isOffered: boolean): 'publish' | 'direct' | SkipReason {
  if (!isDirect || !ways.wantsDirect) return ways.obstacle ?? 'publish';
  return isOffered && ways.hasDirectSource ? 'direct' : 'noDirect';
}
