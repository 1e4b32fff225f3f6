/** What a kill loses by itself, whatever Conclave does. Each reason is as narrow as the servers' guarantees. */
import { isHandover, isOfInterest, messageBytes, streamChangeOf, type PlanCase, type Wish } from './case.ts';
import { wasSent, type Evidence, type FoundLoss, type Reading } from './evidence.ts';

export function reasonOfKill(evidence: Evidence, { kind, consumer, server, lastSentAt = 0 }: FoundLoss): string | null {
  const { kill, case: scene, before, after } = evidence;
  if (kill === null) return null;
  // A handover deletes a stream, so what that stream stored after the restart is its responsibility.
  if (isHandover(scene.wish) && lastSentAt > (kill.backAt ?? Infinity)) return null;
  if (wasOnlyInKilledMemory(evidence, null) || wasOnlyInKilledMemory(evidence, consumer)) return 'only in memory';
  const isOnKilled = kill.servers.some((one) => one === server);
  // While it catches up, such a replica discards what the consumers that it knows do not want.
  const isInterest = scene.retention === 'interest' || after.config?.['retention'] === 'interest';
  const own = after.replicas.find((one) => one.server === server);
  const isThinned = after.replicas.some(({ messages }) => messages > (own?.messages ?? Infinity));
  const hasNewConsumers = widensInterest(scene.wish) || scene.readers.some(({ name }) => isInMemory(scene, name));
  if ((kind === 'replica' || isThinned) && isOnKilled && isInterest && hasNewConsumers)
    return 'a restarted replica of an interest stream did not know its consumers';
  if (hasForgottenUpdated(evidence, consumer, kind === 'replica' && isOnKilled))
    return 'a server of 2.11 forgot its replica of an updated stream';
  if (isOnKilled && hasDroppedAcked(evidence))
    return 'a restarted replica of an updated interest stream dropped what one of its consumers had acknowledged';
  if (isOnKilled && isAboveLimit(evidence)) return 'a restarted replica stopped at a limit that its stream exceeds';
  if (kind === 'replica' && isOnKilled && own?.lastSeq === 0 && isInMemory(scene, null))
    return 'a restarted replica in memory was not filled again';
  if (
    kind === 'position' &&
    isOnKilled &&
    isHandover(scene.wish) &&
    isInMemory(scene, consumer) &&
    hasOnlyOwnRewound(evidence, consumer, server)
  )
    return 'a restarted replica of a new consumer in memory started from the beginning';
  // Until its consumers have caught up too, such a replica counts acknowledged messages against the stream's limit.
  const limit = Number(after.config?.['max_msgs'] ?? -1);
  const isCutToLimit = own !== undefined && limit > 0 && own.firstSeq > own.lastSeq - limit;
  if (kind === 'replica' && isOnKilled && isCutToLimit && scene.storage === 'memory' && scene.retention !== 'limits')
    return 'a restarted replica in memory replayed more messages than its limit';
  if (kind === 'replica' && isOnKilled && own !== undefined && hasRefusedCounted(evidence, own.messages))
    return 'a restarted replica in memory refused messages that the plan had counted';
  const isMostlyKilled = (name: string | null) =>
    isInMemory(scene, name) && holdersOf(before, name).filter((one) => kill.servers.includes(one)).length > 1;
  if (isMostlyKilled(consumer) && (isOnKilled || kind === 'messages')) return 'in memory on a majority of its servers';
  if (kind === 'messages' && isInterest && !wasSent(evidence) && scene.readers.some(({ name }) => isMostlyKilled(name)))
    return 'a consumer of an interest stream was in memory on a majority of its servers';
  if (kind === 'position' && consumer === scene.readers[0]?.name && isWorkedWithShortAckWait(scene))
    return 'a short ack_wait used up the deliveries of a message while a server was down';
  if (consumer === null || !wasOnlyOnKilled(evidence, consumer)) return null;
  if (kill.backAt === null) return 'only on a server that is gone';
  // A consumer with one replica confirms an acknowledgement first, and writes its state a moment later.
  return kind === 'recentAcks' ? 'acknowledgements not yet on disk' : null;
}

/** Here and below, a `consumer` of `null` stands for the stream. */
export function wasOnlyInKilledMemory(evidence: Evidence, consumer: string | null): boolean {
  return isInMemory(evidence.case, consumer) && wasOnlyOnKilled(evidence, consumer);
}

function isInMemory({ storage, readers, wish }: PlanCase, consumer: string | null): boolean {
  if (isHandover(wish) && wish.change.storage === 'memory') return true;
  return storage === 'memory' || readers.some(({ name, settings }) => name === consumer && 'mem_storage' in settings);
}

/** Before the action, or after it: the kill may have come at either time. */
function wasOnlyOnKilled({ kill, before, after }: Evidence, consumer: string | null): boolean {
  return [before, after].some((reading) => {
    const holders = holdersOf(reading, consumer);
    return holders.length > 0 && holders.every((server) => kill?.servers.includes(server));
  });
}

/** It would deliver messages again if it became the leader, and skip none. */
function hasOnlyOwnRewound({ after }: Evidence, consumer: string | null, server?: string): boolean {
  const copies = after.replicas.flatMap((replica) =>
    replica.consumers
      .filter(({ name }) => name === consumer)
      .map(({ delivered }) => ({ delivered, on: replica.server })),
  );
  return copies.length > 1 && copies.every(({ delivered, on }) => (delivered === 0) === (on === server));
}

/** On 2.10, a limit that discards new messages also applies to those with which a replica is filled again. */
function hasRefusedCounted({ version, after, plan, case: scene }: Evidence, held: number): boolean {
  const refuses = version.startsWith('2.10.') && scene.storage === 'memory' && after.config?.['discard'] === 'new';
  return refuses && held < after.ids.length && after.ids.length - held <= Number(plan.removes?.atMost ?? 0);
}

const isUpdated = (evidence: Evidence) =>
  wasSent(evidence) && ['streamUpdate', 'streamScale', 'streamMove'].includes(evidence.case.wish.kind);

/** From 2.12.3 to 2.14. */
function hasDroppedAcked(evidence: Evidence): boolean {
  const { version, after, case: scene } = evidence;
  const isShared = isOfInterest(scene) && scene.readers.length > 1 && after.replicas.length > 1;
  return /^2\.1[234]\./.test(version) && isUpdated(evidence) && isShared;
}

function isAboveLimit(evidence: Evidence): boolean {
  const { version, after, case: scene } = evidence;
  const exceeds = (used: number, field: string) => used > Number(streamChangeOf(scene.wish)[field] ?? Infinity);
  const isAbove = exceeds(after.ids.length, 'max_msgs') || exceeds(after.ids.length * messageBytes(scene), 'max_bytes');
  return version.startsWith('2.12.') && isUpdated(evidence) && after.config?.['discard'] === 'new' && isAbove;
}

/** That loses an R1 or R2 stream, and a consumer with one replica. Of a larger stream, the other replicas must be left. */
function hasForgottenUpdated(evidence: Evidence, consumer: string | null, isOfKilledReplica: boolean): boolean {
  const { version, kill, before, after, case: scene } = evidence;
  if (!version.startsWith('2.11.') || !isUpdated(evidence)) return false;
  const left = after.replicas.filter(({ lastSeq }) => lastSeq > 0);
  const size = Number(streamChangeOf(scene.wish)['num_replicas'] ?? scene.members.length);
  if (size < 3) return !isOfKilledReplica || left.length < after.replicas.length;
  const [only, ...others] = consumer === null ? [] : holdersOf(before, consumer);
  if (only !== undefined && others.length === 0 && kill?.servers.includes(only)) return true;
  return isOfKilledReplica && left.length >= 2 && left.length === after.replicas.length - 1;
}

/** The application never learns of a delivery that the kill has swallowed, and it is the message's last. */
function isWorkedWithShortAckWait({ wish, traffic, readers }: PlanCase): boolean {
  return traffic === 'work' && readers.length === 1 && wish.kind === 'consumerUpdate' && 'ack_wait' in wish.change;
}

function widensInterest(wish: Wish): boolean {
  if (isHandover(wish)) return true;
  return wish.kind === 'consumerCreate' || (wish.kind === 'consumerUpdate' && wish.setting.startsWith('filter'));
}

export function holdersOf({ replicas }: Reading, consumer: string | null): readonly string[] {
  return replicas
    .filter(({ consumers }) => consumer === null || consumers.some(({ name }) => name === consumer))
    .map(({ server }) => server);
}
