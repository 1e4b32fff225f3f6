import { add, approximate } from '#domain/base/count.ts';
import { readerPrefix } from '#domain/cluster/verification/readers.ts';
import { sequencesBefore, type RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { StreamToRead } from '#wire/ops/stream-content.ts';
import { accountLimits } from '#commands/account/account.ts';
import type { ConsumerReader, ReadContext } from './consumer-reader.ts';
import { placeConsumer } from './placed-consumer.ts';

/** Up to so many messages are read in another way sooner than a consumer is created. */
export const fewMessages = 200;
/** So many consumers must be left to applications, under the limits of the stream and of its account. */
const spareConsumers = 10;
/** From 2.15 on, where neither has a limit. */
const defaultLimit = 1000;

/**
 * A temporary consumer on the stream's leader, whose gaps need no confirmation.
 * `null`: it would not pay, could take something from an application, or is not possible.
 */
export async function consumerOnLeader(
  context: ReadContext,
  { from, to, filter }: RangeArgs,
  state: StreamToRead,
): Promise<ConsumerReader | null> {
  const { deps, place } = context;
  if (!state.hasLimitsRetention || (state.replicas > 1 && state.leader === null)) return null;
  if (Math.min(sequencesBefore(add(to, 1), from), approximate(state.messages)) <= fewMessages) return null;
  const isPermitted = (verb: string) => {
    const prefix = deps.apiPrefix(place.account, place.domain) ?? [];
    const request = { subject: [...prefix, 'CONSUMER', ...verb.split('.'), place.name, readerPrefix], body: '' };
    const over = deps.senders.over(place.account, request);
    return deps.senders.refusal(over === null ? request : { ...request, over }) === null;
  };
  if (!['CREATE', 'MSG.NEXT', 'DELETE'].every(isPermitted)) return null;
  const account = await accountLimits(deps, place);
  if (!account.ok) return null;
  const tiers = account.value.kind === 'flat' ? [account.value.limits] : [...account.value.tiers.values()];
  const limits = [state, ...tiers].flatMap(({ maxConsumers: max }) => (max === 'unlimited' || max === 0 ? [] : max));
  if ((limits.length === 0 ? [defaultLimit] : limits).some((max) => state.consumers + spareConsumers >= max))
    return null;
  const server = state.replicas > 1 ? state.leader : null;
  const placed = await placeConsumer(context, { server, from, filter, maxInactivity: state.maxInactivity });
  return placed.ok ? placed.value : null;
}
