import { approximate, type Count } from '../../../base/count';
import type { DurationMs, LocalMs } from '../../../base/time';
import type { ConsumerModel, StreamModel } from '../../model/cluster-model';
import { floorOf } from '../../model/consumer-floor';
import type { FindingRule } from '../finding-rule';
import type { Case, Verdict } from './case';
import { standstillIds } from './consumer-flow';
import { fillOf, fillValues } from './fill';
import { eachConsumer } from './row-rule';

/** How near a consumer's oldest unread message is to being removed. At a `share` of 1, it is. */
interface Exposure extends Pick<Verdict, 'code' | 'values'> {
  readonly share: number;
}

interface Watch {
  /** The consumer has had a backlog without a delivery since then. */
  readonly stillSince: LocalMs;
  readonly deliveries: Count;
  readonly isCritical?: boolean;
  /** The exposure at the start of the current comparison. */
  readonly mark: { readonly at: LocalMs; readonly share: number; readonly deliveries: Count } | null;
}

/** A consumer that gains on the limit within this time is catching up, as a new one on a full stream does. */
const comparedOver: DurationMs = 25_000;

/** The stream's limits are about to remove messages that a durable consumer has not processed. */
export function consumerLoss(): FindingRule {
  return eachConsumer<Watch>('consumerLoss', (one) => {
    const { row, stream, stamp, earlier, raised } = one;
    const pending = approximate(row.pending ?? 0);
    // Outstanding acks alone are work in progress, unless they keep failing.
    if (row.config?.durable !== true || (pending === 0 && row.redelivered === 0)) return null;
    const unread = pending + approximate(row.ackPending);
    if (unread === 0) return null;
    const deliveries = row.delivered.consumerSeq;
    const stillSince = earlier?.deliveries === deliveries ? earlier.stillSince : stamp.at;
    const [age, size] = [byAge(one, unread, stamp.at - stillSince), bySize(stream, unread)];
    const worst = age === null || (size !== null && size.share > age.share) ? size : age;
    if (worst === null || !one.reaches(worst.share, one.threshold('unread-warn'))) {
      // Unread messages age while the consumer stands still.
      if (age !== null) one.kept = { stillSince, deliveries, mark: null };
      return null;
    }
    const { code, share, values } = worst;
    const mark = earlier?.mark ?? null;
    const isDue = mark !== null && stamp.at - mark.at >= comparedOver;
    const isCritical = share >= one.threshold('unread-critical') * (earlier?.isCritical === true ? 0.95 : 1);
    const next = mark === null || isDue ? { at: stamp.at, share, deliveries } : mark;
    one.kept = { stillSince, deliveries, isCritical, mark: next };
    if (raised === null && (!isDue || (deliveries !== mark.deliveries && share < mark.share))) return null;
    return {
      code,
      severity: isCritical ? 'P1' : 'P2',
      values: { ...values, unread, share: { share: Math.min(1, share) } },
      causedBy: standstillIds(row, stream),
    };
  });
}

/**
 * No reply has the time of a consumer's oldest unread message, and messages may arrive in bursts. So this is the least
 * age it can have: that of the stream's first message if that is unread, else that of its last or of the standstill.
 */
function byAge(one: Case<ConsumerModel, Watch>, unread: number, still: DurationMs): Exposure | null {
  const { row, stream, stamp } = one;
  const { config, state, clockShift, asOf } = stream;
  if (!config || config.maxAge === 'unlimited' || state?.firstTime == null || state.lastTime === null) return null;
  const messages = approximate(state.messages);
  if (messages === 0) return null;
  // Streams are polled more often than consumers.
  const now = (asOf ?? stamp.at) - clockShift;
  const floor = row.config?.filterSubjects.length === 0 ? floorOf(row) : null;
  const isFirstUnread = unread >= messages || (floor !== null && floor < state.firstSeq);
  const least = now - (isFirstUnread ? state.firstTime : state.lastTime);
  const age = Math.min(Math.max(least, still), now - state.firstTime, config.maxAge);
  const values = { age: { duration: age }, maxAge: { duration: config.maxAge } };
  return { code: 'consumerExpiring', share: age / config.maxAge, values };
}

function bySize(stream: StreamModel, unread: number): Exposure | null {
  const fill = stream.config?.discard === 'old' && !stream.config.sealed ? fillOf(stream) : null;
  const messages = approximate(stream.state?.messages ?? 0);
  if (fill === null || messages === 0) return null;
  return { code: 'consumerOverrun', share: fill.share * Math.min(1, unread / messages), values: fillValues(fill) };
}
