/** How consumers are carried from one stream to another. */
import { subjectsOverlap } from '#domain/base/subjects.ts';
import { isLongLived } from '#domain/cluster/model/consumer-plan.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { textsIn, without } from './settings.ts';

/** A consumer as its leader reports it. */
export interface SeenConsumer {
  readonly name: string;
  readonly settings: JsonObject;
  readonly ackFloor: number;
  readonly delivered: number;
  readonly ackPending: number;
  readonly pending: number;
}

/** What a handover remembers of a consumer. */
export interface KeptConsumer {
  readonly name: string;
  /** As JSON, from before the handover paused it. */
  readonly settings: string;
  /** The stream sequence up to which it has nothing left to process. */
  readonly floor: number;
  /** The last stream sequence that it has delivered. */
  readonly delivered: number;
}

/** The end of the pause in which a handover holds consumers. It also tells that pause from a person's. */
export const heldUntil = '2199-01-01T00:00:00Z';

/** Each consumer takes several requests, while all of them wait. */
export const maxCarriedConsumers = 1000;

/** Whether a mirror or a source reads through it. */
export function isFeed({ settings }: Pick<SeenConsumer, 'settings'>): boolean {
  return settings['sourcing'] === true || settings['ack_policy'] === 'flow_control';
}

/** Whether it is an application's, and durable or long-lived. Clients replace the others. */
export function isCarried({ settings }: Pick<SeenConsumer, 'settings'>): boolean {
  const durable = textsIn(settings['durable_name']).some((name) => name !== '');
  const memory = settings['mem_storage'] === true;
  const isLasting = durable || isLongLived({ durable, memory, ackPolicy: settings['ack_policy'], other: settings });
  return isLasting && !isFeed({ settings });
}

export function isHeld({ settings }: Pick<SeenConsumer, 'settings'>): boolean {
  return settings['pause_until'] === heldUntil;
}

export function floorOfSeen({ settings, ackFloor, delivered, ackPending }: SeenConsumer): number {
  if (ackPending === 0) return Math.max(ackFloor, delivered);
  // Until its first ack, a consumer that started in the middle of a stream may report a floor of 0.
  return Math.max(ackFloor, Number(settings['opt_start_seq'] ?? 0) - 1);
}

/** Before 2.14, the floor is 0 until the first ack. Only some deliver policies then tell where the consumer has started. */
export function lacksFloor({ settings, ackFloor, delivered, ackPending }: SeenConsumer): boolean {
  const tellsStart = settings['deliver_policy'] === 'all' || settings['deliver_policy'] === 'by_start_sequence';
  return !tellsStart && ackFloor === 0 && ackPending > 0 && delivered > ackPending;
}

/** The first sequence that a carried consumer has still to process, if their stream had this last one before they reported. */
export function firstNeeded(consumers: readonly SeenConsumer[], lastSeq: number): number {
  const floors = consumers
    .filter(isCarried)
    .map((one) => (one.pending + one.ackPending > 0 ? floorOfSeen(one) : lastSeq));
  return Math.min(Number.MAX_SAFE_INTEGER, Math.min(...floors) + 1);
}

export function filtersOf(settings: JsonObject): readonly string[] {
  const filters = [...textsIn(settings['filter_subject']), ...textsIn(settings['filter_subjects'])];
  const given = filters.filter((one) => one !== '');
  return given.length === 0 ? ['>'] : given;
}

/** Whether a server can reset the consumer to another sequence, which leaves its settings as they are. */
export function isResettable(settings: JsonObject): boolean {
  return textsIn(settings['deliver_policy']).some((policy) => /^(all|by_start_(sequence|time))$/.test(policy));
}

/** The consumer on the stream that takes over, where it is paused at first. */
export function heldSettings(settings: JsonObject, stream: JsonObject): JsonObject {
  const replicas = Number(settings['num_replicas'] ?? 0);
  // Only on a stream with Limits retention can a consumer have fewer replicas than the stream.
  const fits = stream['retention'] === 'limits' && replicas <= Number(stream['num_replicas']);
  return { ...settings, num_replicas: fits ? replicas : 0, pause_until: heldUntil };
}

export function startingAt(settings: JsonObject, sequence: number): JsonObject {
  return { ...without(settings, ['opt_start_time']), deliver_policy: 'by_start_sequence', opt_start_seq: sequence };
}

/** On a work queue, each consumer starts at the first message, acknowledges each one, and has its subjects to itself. */
export function unfitForQueue(consumers: readonly Pick<SeenConsumer, 'name' | 'settings'>[]): readonly string[] {
  const filters = consumers.map(({ settings }) => filtersOf(settings));
  const overlaps = (at: number) =>
    filters.some((other, index) => index !== at && other.some((a) => filters[at]?.some((b) => subjectsOverlap(a, b))));
  return consumers
    .filter(
      ({ settings }, at) =>
        settings['deliver_policy'] !== 'all' || settings['ack_policy'] !== 'explicit' || overlaps(at),
    )
    .map(({ name }) => name);
}

/**
 * Whether a snapshot can take these consumers along, with their settings as they are. A short-lived one is not paused, and
 * would deliver from both streams. A work queue would remove what they have acknowledged before it is compared.
 */
export function goWithSnapshot(consumers: readonly Pick<SeenConsumer, 'settings'>[], stream: JsonObject): boolean {
  const fits = ({ settings }: Pick<SeenConsumer, 'settings'>) =>
    heldSettings(settings, stream)['num_replicas'] === Number(settings['num_replicas'] ?? 0);
  return stream['retention'] !== 'workqueue' && consumers.every((one) => isCarried(one) && fits(one));
}
