import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { BacklogCourse } from './backlog-course.ts';

/** The limit of a stream that will first remove messages which a consumer has not been given. */
export interface UnreadLoss {
  readonly limit: 'max_msgs' | 'max_bytes' | 'max_age';
  readonly in: DurationMs;
}

/**
 * For a backlog that is not shrinking. It is an estimate, which takes the stream's messages to be of one size and to
 * arrive evenly. `null`: none of these limits is reached at such rates, or the stream is unknown.
 */
export function unreadLoss(
  stream: Pick<StreamModel, 'config' | 'state'>,
  { pending, delivered: position }: Pick<ConsumerModel, 'pending' | 'delivered'>,
  { delivered, growth }: Pick<BacklogCourse, 'delivered' | 'growth'>,
  /** By the servers' clock. */
  now: number,
): UnreadLoss | null {
  const { config, state } = stream;
  const [unread, messages] = [approximate(pending ?? 0), approximate(state?.messages ?? 0)];
  if (config === null || state === null || unread === 0 || messages === 0) return null;
  // With a filter, other messages lie between the unread ones, and count towards the limits too.
  const ahead = Math.min(Math.max(excess(state.lastSeq, position.streamSeq), unread), messages);
  const perUnread = ahead / unread;

  const untilFull = (capacity: number) =>
    config.discard === 'new' || growth <= 0 ? Infinity : (1000 * (capacity - ahead)) / (growth * perUnread);
  const untilExpired = (maxAge: DurationMs) => {
    if (state.firstTime === null || state.lastTime === null) return Infinity;
    const apart = (state.lastTime - state.firstTime) / messages;
    const age = now - state.lastTime + ahead * apart;
    // Each delivery makes a younger message the oldest unread one. A backlog that grows at all gets older.
    const ageing = delivered === 0 ? 1 : growth / (growth + delivered);
    return ageing <= 0 ? Infinity : (maxAge - age) / ageing;
  };
  const { maxMessages, maxBytes, maxAge } = config;
  const size = approximate(state.bytes) / messages;
  const losses: readonly UnreadLoss[] = [
    { limit: 'max_msgs', in: maxMessages === 'unlimited' ? Infinity : untilFull(approximate(maxMessages)) },
    { limit: 'max_bytes', in: maxBytes === 'unlimited' ? Infinity : untilFull(approximate(maxBytes) / size) },
    { limit: 'max_age', in: maxAge === 'unlimited' ? Infinity : untilExpired(maxAge) },
  ];
  const [first] = losses.filter((loss) => Number.isFinite(loss.in)).toSorted((a, b) => a.in - b.in);
  return first ? { ...first, in: Math.max(0, first.in) } : null;
}
