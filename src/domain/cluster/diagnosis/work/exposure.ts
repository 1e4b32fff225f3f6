import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { leastMessages } from '#domain/cluster/balance/overtaken.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import type { Case, Verdict } from './case.ts';
import { fillOf, fillValues } from './fill.ts';

/** How near a consumer's oldest unread message is to being removed. At a `share` of 1, it is. */
interface Exposure extends Pick<Verdict, 'code' | 'values'> {
  readonly share: number;
}

/** By the limit that is nearest. `still`: for how long nothing has been delivered. `null`: the stream has no such limit. */
export function exposureOf(one: Case<ConsumerModel, unknown>, unread: number, still: DurationMs): Exposure | null {
  const [age, size] = [byAge(one, unread, still), bySize(one.stream, unread)];
  return age === null || (size !== null && size.share > age.share) ? size : age;
}

/**
 * No reply has the time of a consumer's oldest unread message, and messages may arrive in bursts. So this is the least
 * age it can have: that of the stream's first message if that is unread, else that of its last or of the standstill.
 */
function byAge(one: Case<ConsumerModel, unknown>, unread: number, still: DurationMs): Exposure | null {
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
  if (fill === null || messages < leastMessages) return null;
  return { code: 'consumerOverrun', share: fill.share * Math.min(1, unread / messages), values: fillValues(fill) };
}
