/*
 * A replica is damaged if it lacks messages at or below its own last sequence that another replica holds. The counts in one
 * poll do not prove that, because limits, acks and purges reach the replicas at different moments. So a shortfall counts at
 * once only after a restart, or in a first report if no removal explains it, and otherwise when a later report confirms it.
 */
import { approximate, compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionMark, conditionOf } from '#domain/cluster/model/health.ts';
import { realSettingsOf } from '#domain/cluster/model/real-settings.ts';
import { spareVotes } from '#domain/cluster/model/usable-votes.ts';
import { streamVote } from '#domain/cluster/model/votes.ts';
import { maxReplySpread } from '#domain/cluster/raft/replica-status.ts';
import { isEmptyReplica } from '#domain/cluster/raft/store-status.ts';
import type { StreamRecord } from './stream-record.ts';

type Reported = ReplicaModel & { readonly state: StreamState; readonly asOf: LocalMs };
type Damage = Pick<ReplicaModel, 'isDamaged' | 'shortfall'>;

/** Marks the replicas that the servers' counts show to be damaged. Returns the same row if their counts agree. */
export function withDamage(
  stream: StreamModel,
  records: readonly StreamRecord[],
  previous: StreamModel | undefined,
): StreamModel {
  const { replicas } = stream;
  if (replicas.every(({ state }) => state !== null && isLevelWith(state, replicas[0]?.state))) return stream;
  // With temporary settings, a new replica stores messages again that the others have removed.
  if (realSettingsOf(stream) !== null) return stream;
  const marked = replicas.map((replica): ReplicaModel => {
    if (!isReported(replica)) return replica;
    const known = previous?.replicas.find(({ server }) => server === replica.server);
    const record = records.find(({ snapshot }) => snapshot.name === replica.server);
    const before = record?.source.previous?.stamp.id;
    const report = before === record?.stamp.id ? 'later' : before === undefined ? 'first' : 'afterRestart';
    const damage = damageOf(stream, replica, known ?? {}, report);
    return { ...replica, ...damage, ...(isEmptyReplica(replica.store) && { isDamaged: true }) };
  });
  return withFlawsCounted({ ...stream, replicas: marked });
}

/** Brings the mark up to date, and counts only the votes of replicas that are intact and reach each other. */
export function withFlawsCounted(row: StreamModel): StreamModel {
  const stream = { ...row, mark: conditionMark[conditionOf(row)] };
  if (!stream.spare || stream.replicas.every(({ isDamaged, cutOffFrom }) => !isDamaged && !cutOffFrom)) return stream;
  const vote = streamVote(stream);
  return { ...stream, spare: vote && Math.max(0, spareVotes(vote)) };
}

function damageOf(
  stream: StreamModel,
  own: Reported,
  known: Damage,
  report: 'first' | 'afterRestart' | 'later',
): Damage {
  const others = stream.replicas.filter((one) => one !== own && one.presence.kind === 'answering');
  const fuller = others.filter(isUpToDate).filter(({ state }) => lacksOf(stream, own.state, state));
  const removed = removedBy(own.state);
  // A replica that lacks fewer messages than before has been rebuilt.
  const earlier = known.shortfall !== undefined && removed >= known.shortfall.removed ? known.shortfall : undefined;
  const unchanged =
    earlier === undefined ? {} : { shortfall: earlier, ...(known.isDamaged && { isDamaged: true as const }) };
  if (fuller.length === 0) {
    // A limit lets a damaged replica fill up with older messages, so only its gaps tell that it is not rebuilt.
    const keepsGap = ({ state }: ReplicaModel) =>
      known.isDamaged === true && removesInOrder(stream) && state !== null && gapsIn(own.state) > gapsIn(state);
    const isCleared = others.length > 0 && others.every((one) => isNoFuller(one, own) && !keepsGap(one));
    return isCleared ? {} : unchanged;
  }
  const hasGapAgainst = ({ state }: Reported) => removesInOrder(stream) && lackingWithin(own.state, state) > 0;
  const hasReached = ({ state }: Reported, lastSeq: Count) => compare(state.lastSeq, lastSeq) >= 0;
  const { lastSeq } = own.state;
  const shortfall = { lastSeq, removed, hasGap: fuller.some(hasGapAgainst), at: own.asOf };
  const hasAll = (one: Reported) => removedBy(one.state) === 0 && hasReached(one, lastSeq);
  const isUnexplained = shortfall.hasGap || fuller.some(hasAll);
  if (report === 'afterRestart' || (report === 'first' && isUnexplained)) return { shortfall, isDamaged: true };
  if (earlier === undefined) return { shortfall };
  const later = fuller.filter((one) => one.asOf - earlier.at >= maxReplySpread && hasReached(one, earlier.lastSeq));
  if (later.length === 0) return unchanged;
  const hasGapAgain = (one: Reported) => earlier.hasGap && hasGapAgainst(one);
  const isDamaged = later.some((one) => removedBy(one.state) < earlier.removed || hasGapAgain(one));
  return { shortfall, ...(isDamaged && { isDamaged }) };
}

function isLevelWith(state: StreamState, other: StreamState | null | undefined): boolean {
  return state.lastSeq === other?.lastSeq && state.messages === other.messages && gapsIn(state) === gapsIn(other);
}

function isReported(replica: ReplicaModel): replica is Reported {
  return replica.state !== null && replica.asOf !== null;
}

/** A replica that is behind may yet remove what it has more of. */
function isUpToDate(replica: ReplicaModel): replica is Reported {
  const { store, log, contact } = replica;
  const isBehind = store.kind === 'behind' || store.kind === 'atMost' || log.kind === 'behind';
  return isReported(replica) && !isBehind && contact.kind !== 'lost';
}

/** A report from a later poll says nothing about a busy stream: it has removed more in the meantime. */
function isNoFuller(other: ReplicaModel, own: Reported): boolean {
  if (!isReported(other)) return true;
  const isComparable = other.asOf - own.asOf < maxReplySpread || compare(other.state.lastSeq, own.state.lastSeq) <= 0;
  return isComparable && lacking(own.state, other.state) <= 0;
}

/** Its settings remove messages only from the start, or one for each that is stored. */
function removesInOrder({ config }: StreamModel): boolean {
  return config?.retention === 'limits' && config.other['allow_msg_ttl'] !== true;
}

function removedBy({ lastSeq, messages }: StreamState): number {
  return approximate(subtract(lastSeq, messages));
}

function gapsIn({ firstSeq, lastSeq, messages }: StreamState): number {
  return messages === 0 ? 0 : approximate(subtract(subtract(lastSeq, firstSeq), messages)) + 1;
}

function lacksOf(stream: StreamModel, own: StreamState, other: StreamState): boolean {
  if (!removesInOrder(stream)) return lacking(own, other) > 0;
  if (lackingWithin(own, other) > 0) return true;
  // At `max_bytes`, it is the damaged replica that has room for older messages.
  const limit = stream.config?.maxBytes ?? 'unlimited';
  const averageSize = approximate(own.bytes) / Math.max(approximate(own.messages), 1);
  const isFull = limit !== 'unlimited' && approximate(own.bytes) + 2 * averageSize > approximate(limit);
  return lacking(own, other) > 0 && !(isFull && gapsIn(other) > gapsIn(own));
}

/** How many more messages the other replica holds, without those beyond this one's last sequence. */
function lacking(own: StreamState, other: StreamState): number {
  const beyond = max(subtract(other.lastSeq, own.lastSeq), 0);
  return approximate(subtract(subtract(other.messages, beyond), own.messages));
}

/** The same, within the sequences that both span. If this one starts earlier, at least one of its messages is outside. */
function lackingWithin(own: StreamState, other: StreamState): number {
  if (own.messages !== 0 && other.messages !== 0 && compare(own.firstSeq, other.firstSeq) < 0)
    return lacking(own, other) + 1;
  return lacking(own, other) - approximate(max(subtract(own.firstSeq, other.firstSeq), 0));
}
