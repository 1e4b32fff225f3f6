import { deepEqual } from '#domain/base/equality.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { sameState } from '#domain/cluster/facts/same-state.ts';
import type {
  ConsumerModel,
  Presence,
  RaftGroup,
  ReplicaModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { presenceClass } from '#domain/cluster/model/presence.ts';
import type { ContactStatus, LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';

/** The bounds on how far (ms) a row's `asOf` may trail the latest reply while nothing else changes. */
export const asOfSlack = { least: 10_000, most: 60_000 } as const;

/**
 * How far `asOf` may trail, given the poll interval. It is never newer than the reply shown, and a trailing row was
 * confirmed by every poll since, so its values are current. Less than two intervals would replace each of 10,000 idle
 * rows on every poll. To judge freshness, use the polls, not the rows.
 */
export function slackFor(gap: DurationMs): DurationMs {
  return Math.min(asOfSlack.most, Math.max(asOfSlack.least, 2 * gap));
}

/**
 * Whether the known row is equivalent to the fresh one. Ignores ages within one contact status and `asOf` within
 * `slack`.
 */
export function sameStream(a: StreamModel, b: StreamModel, slack: DurationMs): boolean {
  return (
    a.health === b.health &&
    a.offline === b.offline &&
    a.intake === b.intake &&
    a.source === b.source &&
    a.spare === b.spare &&
    a.flux === b.flux &&
    a.configuredReplicas === b.configuredReplicas &&
    a.cluster === b.cluster &&
    a.created === b.created &&
    a.accountName === b.accountName &&
    sameAsOf(a.asOf, b.asOf, slack) &&
    sameState(a.state, b.state) &&
    sameConsumers(a.consumers, b.consumers) &&
    sameGroup(a.group, b.group) &&
    sameReplicas(a.replicas, b.replicas, slack) &&
    (a.config === b.config || deepEqual(a.config, b.config)) &&
    (a.mirror === b.mirror || deepEqual(a.mirror, b.mirror)) &&
    sameSources(a.sources, b.sources)
  );
}

export function sameReplicas(a: readonly ReplicaModel[], b: readonly ReplicaModel[], slack: DurationMs): boolean {
  return a.length === b.length && a.every((replica, index) => sameReplica(replica, b[index], slack));
}

function sameReplica(a: ReplicaModel, b: ReplicaModel | undefined, slack: DurationMs): boolean {
  return (
    b !== undefined &&
    a.server === b.server &&
    a.peer === b.peer &&
    a.role === b.role &&
    a.mark === b.mark &&
    a.isDamaged === b.isDamaged &&
    deepEqual(a.shortfall, b.shortfall) &&
    samePresence(a.presence, b.presence) &&
    sameContact(a.contact, b.contact) &&
    sameAsOf(a.asOf, b.asOf, slack) &&
    sameLog(a.log, b.log) &&
    sameStore(a.store, b.store) &&
    sameState(a.state, b.state)
  );
}

function samePresence(a: Presence, b: Presence): boolean {
  return a === b || (a.kind === b.kind && presenceClass(a) === presenceClass(b));
}

function sameContact(a: ContactStatus, b: ContactStatus): boolean {
  return a.kind === b.kind;
}

/** Whether the known row may keep its earlier time. Never a later one: a row is not newer than its data. */
export function sameAsOf(known: LocalMs | null, fresh: LocalMs | null, slack: DurationMs): boolean {
  if (known === null || fresh === null) return known === fresh;
  return fresh >= known && fresh - known <= slack;
}

function sameConsumers(a: StreamModel['consumers'], b: StreamModel['consumers']): boolean {
  return (
    a === b ||
    (a !== null &&
      b !== null &&
      a.count === b.count &&
      a.complete === b.complete &&
      a.isUnread === b.isUnread &&
      a.isOmitted === b.isOmitted &&
      a.hasUnwanted === b.hasUnwanted &&
      a.unknown === b.unknown)
  );
}

function sameGroup(a: RaftGroup, b: RaftGroup): boolean {
  return (
    a.name === b.name &&
    a.quorum.have === b.quorum.have &&
    a.quorum.need === b.quorum.need &&
    a.quorum.of === b.quorum.of &&
    a.leadership.kind === b.leadership.kind &&
    deepEqual(a.leadership, b.leadership) &&
    (a.desired === b.desired || deepEqual(a.desired, b.desired))
  );
}

function sameLog(a: LogStatus, b: LogStatus): boolean {
  if (a.kind === 'behind') return b.kind === 'behind' && a.entries === b.entries && a.lasting === b.lasting;
  if (a.kind === 'unknown') return b.kind === 'unknown' && a.lastEntries === b.lastEntries;
  return a.kind === b.kind;
}

function sameStore(a: StoreStatus, b: StoreStatus): boolean {
  return a.kind === b.kind && ((a.kind !== 'behind' && a.kind !== 'atMost') || deepEqual(a, b));
}

function sameSources(a: StreamModel['sources'], b: StreamModel['sources']): boolean {
  return a === b || (a.length === 0 && b.length === 0) || deepEqual(a, b);
}

export function sameConsumer(a: ConsumerModel, b: ConsumerModel): boolean {
  return (
    sameAsOf(a.asOf, b.asOf, asOfSlack.least) &&
    a.mark === b.mark &&
    a.delivery === b.delivery &&
    a.created === b.created &&
    a.pending === b.pending &&
    a.ackPending === b.ackPending &&
    a.redelivered === b.redelivered &&
    a.waiting === b.waiting &&
    a.pushBound === b.pushBound &&
    a.paused === b.paused &&
    a.pinnedGroups === b.pinnedGroups &&
    deepEqual(a.delivered, b.delivered) &&
    deepEqual(a.ackFloor, b.ackFloor) &&
    deepEqual(a.config, b.config) &&
    sameGroup(a.group, b.group) &&
    sameReplicas(a.replicas, b.replicas, asOfSlack.least)
  );
}
