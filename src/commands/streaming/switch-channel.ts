import { consumerKey, consumerName } from '#domain/base/ids.ts';
import { isLimit } from '#domain/config/stream/context.ts';
import { streamWithInFlight, switchedStream } from '#domain/streaming/move/configs.ts';
import { isAtPosition, planConsumers } from '#domain/streaming/move/durables.ts';
import { isPassing } from '#domain/streaming/move/hindrances.ts';
import type { ChannelPlan, MovedDurable, SwitchError } from '#domain/streaming/move/move.ts';
import { err, ok } from '#lib/result.ts';
import type { ChannelMove } from './channel-move.ts';
import { targetSilent, type Attempt } from './context.ts';
import { readPosition } from './durable-position.ts';
import { placeConsumer } from './place-consumer.ts';
import { consumerMarks } from './read-target.ts';

/**
 * Gives each durable of a channel its consumer. `placed`: the names of those that this switch has made, which stay if
 * it has to try again. Those of an earlier switch may have been used since.
 */
export async function moveDurables(
  move: ChannelMove,
  plan: ChannelPlan,
  placed: Set<string>,
): Attempt<readonly MovedDurable[] | SwitchError> {
  const { ends } = move;
  const { context, source, stream } = ends;
  const [channel, copy, marks] = await Promise.all([
    source.look(),
    move.copy(),
    consumerMarks(context.deps, context.choices, stream.name),
  ]);
  if (!channel.ok) return channel;
  if (!copy.ok) return copy;
  if (!marks.ok || copy.value === null) return err(targetSilent);
  const { maxAckPending } = plan.allowance;
  const consumers = planConsumers(channel.value.subscriptions, copy.value.mark.inFlight, maxAckPending);
  const config = streamWithInFlight({ ...plan, consumers }, copy.value);
  const noted =
    config === null ? ok(null) : await stream.act(stream.name, { kind: 'streamUpdate', stream: stream.key, config });
  if (!noted.ok) return noted;
  const moved: MovedDurable[] = [];
  for (const [name, mark] of marks.value) {
    if (mark === null) continue;
    if (placed.has(name) && mark !== 'unfinished' && consumers.some((one) => isAtPosition(one, mark))) moved.push(mark);
    else {
      const deleted = await stream.act(name, {
        kind: 'consumerDelete',
        consumer: consumerKey(stream.key, consumerName(name)),
      });
      if (!deleted.ok) return deleted;
    }
  }
  for (const durable of consumers.filter(({ consumer }) => moved.every((one) => one.consumer !== consumer))) {
    const position = await readPosition(ends, durable);
    if (!position.ok) return position;
    if (position.value === 'online')
      return ok({ kind: 'durableOnline', channel: plan.channel, consumer: durable.consumer });
    const made = await placeConsumer(ends, copy.value.stream, durable, position.value, maxAckPending);
    if (!made.ok) return made;
    placed.add(durable.consumer);
    moved.push(made.value);
  }
  return ok(moved);
}

/** From now on the stream belongs to the applications, and no move changes it again. */
export async function openStream(move: ChannelMove, plan: ChannelPlan): Attempt {
  const { context, stream } = move.ends;
  const [copy, { proof }] = [await move.copy(), move];
  if (!copy.ok) return copy;
  if (copy.value?.mark.proof) return ok(null);
  if (proof === null || copy.value?.stream.lastSeq !== proof.lastSeq) return err({ kind: 'differs' });
  const proven = {
    switchedAt: new Date(context.deps.clock.now()).toISOString(),
    firstSeq: proof.firstSeq,
    lastSeq: proof.lastSeq,
    messages: proof.ofChannel.messages,
    channelDigest: proof.ofChannel.hex,
    streamDigest: proof.ofStream.hex,
    lastTimestamp: proof.ofChannel.last?.timestamp.toString(),
  };
  const { value: current } = copy;
  const open = (maxBytes: number) => {
    const isDropped = plan.limits.maxBytes > 0 && maxBytes === 0 && !isLimit(current.stream.config.maxBytes);
    const config = switchedStream({ ...plan, maxBytes }, current, {
      ...proven,
      isByteLimitDropped: isDropped || undefined,
    });
    return stream.act(stream.name, { kind: 'streamUpdate', stream: stream.key, config });
  };
  const opened = await open(plan.maxBytes);
  if (opened.ok || isPassing(opened.error) || plan.maxBytes === 0) return opened;
  // The servers reserve a byte limit too. Their lack of room must not leave a system half switched.
  return open(0);
}
