/** Which messages a server may remove by its documented rules. It shares no code with Conclave's own calculation. */
import {
  hour,
  messageBytes,
  readerSettings,
  streamChangeOf,
  streamSettings,
  type SceneConsumer,
  type Settings,
} from './case.ts';
import { wasSent, type Evidence, type SentMessage } from './evidence.ts';
import { wasOnlyInKilledMemory } from './kill-losses.ts';

/** `plan`: as if the change had been made the moment it was planned. `end`: with the traffic and the time since. */
export type Horizon = 'plan' | 'end';

export function mayBeRemoved(evidence: Evidence, message: SentMessage, moment: Horizon): boolean {
  if (byConfiguration(evidence, message, moment, false)) return true;
  return (
    wasSent(evidence) && (byConfiguration(evidence, message, moment, true) || byRequest(evidence, message, moment))
  );
}

/** Whether the change itself removes a stored message, rather than traffic, time or the stream's present rules. */
export function isRemovedByChange(evidence: Evidence, message: SentMessage): boolean {
  if (isOverLimit(evidence, message, 'end', streamSettings(evidence.case))) return false;
  // A stream that discards new messages may keep what exceeds its new limit, so the servers may have had their own reason.
  const { wish } = evidence.case;
  const keepsExcess =
    wish.kind === 'streamUpdate' && { ...streamSettings(evidence.case), ...wish.change }['discard'] === 'new';
  if (keepsExcess && byConfiguration(evidence, message, 'end', false)) return false;
  return mayBeRemoved(evidence, message, 'plan') && !byConfiguration(evidence, message, 'plan', false);
}

function byRequest(evidence: Evidence, message: SentMessage, moment: Horizon): boolean {
  const { wish, retention } = evidence.case;
  if (wish.kind === 'streamDelete') return true;
  if (wish.kind === 'messageDelete') return message.seq === wish.sequence;
  if (wish.kind === 'originComeBack') return (message.seq ?? 0) < wish.mirroredFrom;
  // A stream that copies a work queue is one of its consumers.
  if (wish.kind === 'streamCreate') return retention === 'workqueue' && !('subjects' in wish.config);
  if (wish.kind !== 'streamPurge') return false;
  const matches = ({ topic }: SentMessage) => wish.topic === null || topic === wish.topic;
  const isKept = newerThan(evidence, message, moment).filter(matches).length < (wish.keep ?? 0);
  const isInTime = message.sentAt <= evidence.times.ended;
  return matches(message) && isInTime && !isKept && (message.seq ?? 0) < (wish.upTo ?? Infinity);
}

function isOverLimit(evidence: Evidence, message: SentMessage, moment: Horizon, config: Settings): boolean {
  const { case: scene, times } = evidence;
  const limit = (field: string) => Number(config[field] ?? Infinity);
  const newer = newerThan(evidence, message, moment);
  const room = Math.min(limit('max_msgs'), Math.floor(limit('max_bytes') / messageBytes(scene)));
  if (newer.length >= room) return true;
  if (newer.filter(({ topic }) => topic === message.topic).length >= limit('max_msgs_per_subject')) return true;
  return ((moment === 'plan' ? times.planned : times.read) - message.sentAt) * 1e6 >= limit('max_age');
}

function byConfiguration(evidence: Evidence, message: SentMessage, moment: Horizon, isChanged: boolean): boolean {
  const { wish, readers } = evidence.case;
  const config = { ...streamSettings(evidence.case), ...(isChanged && streamChangeOf(wish)) };
  if (isOverLimit(evidence, message, moment, config)) return true;
  const states = readers.map((reader) => stateOf(evidence, reader, message, moment, isChanged));
  if (config['retention'] === 'workqueue') return states.includes('done');
  return config['retention'] === 'interest' && !states.includes('needed');
}

/** The later messages that take up room. An interest stream does not keep a message that no consumer wants. */
function newerThan(evidence: Evidence, { id }: SentMessage, moment: Horizon) {
  const { case: scene, ledger, before, firstOfTraffic } = evidence;
  const { wish, retention, readers } = scene;
  const { retention: later = retention } = streamChangeOf(wish);
  const mayStoreAll = retention !== 'interest' || later !== 'interest' || /Update|Create/.test(wish.kind);
  const isWanted = ({ topic }: SentMessage) => mayStoreAll || readers.some((one) => (one.topic ?? topic) === topic);
  const isThere = (one: SentMessage) =>
    one.id >= firstOfTraffic ? moment === 'end' && isWanted(one) : before.ids.includes(one.id);
  return ledger.published.slice(id + 1).filter(isThere);
}

/** Where a message stands with one consumer, with or without the change. */
export function stateOf(
  evidence: Evidence,
  reader: SceneConsumer,
  { id, topic, seq }: SentMessage,
  moment: Horizon,
  isChanged: boolean,
): 'unwanted' | 'needed' | 'done' {
  const { case: scene, ledger, plan } = evidence;
  // An interest stream on disk outlives such a consumer, and then drops what only that one needed.
  const { retention = scene.retention } = isChanged ? streamChangeOf(scene.wish) : {};
  const dropsUnwanted = scene.storage === 'file' && retention !== 'workqueue';
  if (moment === 'end' && dropsUnwanted && wasOnlyInKilledMemory(evidence, reader.name)) return 'unwanted';
  const wish = isChanged && reader === scene.readers[0] ? scene.wish : null;
  const change = wish?.kind === 'consumerUpdate' ? wish.change : {};
  const config = readerSettings(scene.name, reader);
  const subject = `${scene.name}.${topic}`;
  // A consumer with a wider filter counts as having passed the messages behind its position.
  const isWidenedTo = !takes(config, subject) && takes({ ...config, ...change }, subject);
  if (isWidenedTo && (seq ?? 0) <= furthestDelivery(evidence, reader)) return 'done';
  if (!takes(config, subject) || !takes({ ...config, ...change }, subject)) return 'unwanted';
  if (wish?.kind === 'consumerDelete' || expires(change)) return 'unwanted';
  if (wish?.kind === 'consumerReset' && plan.effect?.kind === 'consumerResets' && (seq ?? 0) < Number(plan.effect.to))
    return 'done';
  const delivery = ledger.deliveries.get(reader.name)?.get(id);
  if (delivery === undefined || (delivery.isTraffic && moment === 'plan')) return 'needed';
  // With the policy All, an outstanding message that a limit removes acknowledges those before it.
  const isPushedOut = (later: number) => isOverLimit(evidence, ledger.published[later]!, moment, streamSettings(scene));
  const delivered = [...ledger.deliveries.get(reader.name)!.keys()];
  if (reader.ackPolicy === 'all' && delivered.some((later) => later > id && isPushedOut(later))) return 'done';
  // The servers remove an exhausted message at one of their own checks. Until then, a change can still be the cause.
  if (delivery.fate === 'exhausted') return moment === 'plan' && scene.retention !== 'limits' ? 'needed' : 'done';
  return delivery.fate === 'outstanding' && change['max_deliver'] !== 1 ? 'needed' : 'done';
}

function furthestDelivery({ before, after }: Evidence, { name }: SceneConsumer): number {
  const positions = [...before.replicas, ...after.replicas].flatMap(({ consumers }) => consumers);
  return Math.max(0, ...positions.filter((one) => one.name === name).map(({ delivered }) => delivered));
}

/** The servers delete a consumer with this setting before the round ends. */
const expires = (change: Settings) => Number(change['inactive_threshold'] ?? hour) < hour;

function takes({ filter_subject: one, filter_subjects: several }: Settings, subject: string): boolean {
  return Array.isArray(several) ? several.includes(subject) : (one ?? subject) === subject;
}
