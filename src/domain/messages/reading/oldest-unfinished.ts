import { add, subtract, type Count } from '#domain/base/count.ts';
import { isSubset } from '#domain/base/subjects.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';

export interface FoundMessage {
  readonly sequence: Count;
  readonly subject: string;
  /** In ms since 1970, by the clock of the server that stored it. */
  readonly time: number;
}

/** The first stored message from a sequence on that matches a filter. `null`: there is none. `undefined`: unknown. */
export type FindMessage = (from: Count, filter: string) => Promise<FoundMessage | null | undefined>;

/** When a consumer's oldest unfinished message was stored. `Infinity`: the stream has none any more. */
export interface StoredBetween {
  /** `null`: unknown. */
  readonly earliest: number | null;
  readonly latest: number;
}

/**
 * Servers do not name that message. It is the first match above the ack floor, unless the consumer may have passed that
 * one without moving its floor. `null`: unknown.
 *
 * @param maxFilters how many filters may be tried one by one
 * @param mayLackAny whether the stream may have removed a message above the ack floor
 */
export async function oldestUnfinished(
  consumer: ConsumerModel,
  find: FindMessage,
  maxFilters: number,
  mayLackAny = true,
): Promise<StoredBetween | null> {
  const { config, delivered, ackPending } = consumer;
  if (config === null) return null;
  const first = (from: Count) => firstMatch(find, from, config.filterSubjects, maxFilters);
  const floor = floorOf(consumer);
  // The outstanding messages cannot all be later than this.
  const bound = add(subtract(delivered.streamSeq, ackPending), 1);
  let earliest: number | null = null;
  if (floor !== null) {
    const found = await first(add(floor, 1));
    if (found === undefined) return null;
    earliest = found?.time ?? Infinity;
    const isAtBound = found !== null && ackPending > 0 && found.sequence >= bound;
    if (found === null || isAtBound || !mayBePassed(consumer, found, mayLackAny)) return { earliest, latest: earliest };
  }
  const later = ackPending > 0 ? await first(bound) : undefined;
  return later === undefined ? null : { earliest, latest: later?.time ?? Infinity };
}

/**
 * `last_per_subject` skips messages that are older than the consumer. And the reported floor stays below a message that
 * has reached `max_deliver` until no ack is outstanding. That message counts as redelivered for as long as it is stored.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/filestore.go#L14227-L14346
 */
function mayBePassed(
  { config, created, delivered, ackFloor, ackPending, redelivered }: ConsumerModel,
  { time, sequence }: FoundMessage,
  mayLackAny: boolean,
): boolean {
  if (config?.deliverPolicy === 'last_per_subject' && time <= (created ?? Infinity)) return true;
  if (config?.maxDeliver === 'unlimited' || ackPending === 0) return false;
  if (subtract(delivered.consumerSeq, ackFloor.consumerSeq) === ackPending) return false;
  return config?.maxDeliver === 1 || redelivered > 0 || (mayLackAny && sequence !== add(ackFloor.streamSeq, 1));
}

/** A request takes one filter. With several, the very next message often matches one of them. */
async function firstMatch(find: FindMessage, from: Count, filters: readonly string[], maxFilters: number) {
  const [only = '>'] = filters.length > 1 ? [] : filters;
  const next = await find(from, only);
  if (!next || filters.length < 2 || filters.some((filter) => isSubset(next.subject, filter))) return next;
  if (filters.length > maxFilters) return undefined;
  let first: FoundMessage | null = null;
  for (const filter of filters) {
    const found = await find(from, filter);
    if (found === undefined) return found;
    if (found !== null && found.sequence < (first?.sequence ?? Infinity)) first = found;
  }
  return first;
}
