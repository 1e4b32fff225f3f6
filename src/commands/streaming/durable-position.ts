import { durableIdentity, planConsumers, type DurablePosition } from '#domain/streaming/move/durables.ts';
import type { ConsumerPlan } from '#domain/streaming/move/move.ts';
import { ownClientPrefix } from '#domain/streaming/move/names.ts';
import { err, ok } from '#lib/result.ts';
import { waitUntil } from '#lib/waiting.ts';
import { sourceSilent, type Attempt, type MoveContext } from './context.ts';
import type { CopyEnds } from './copy-range.ts';
import { patience, withSubscription, type ChannelReader } from './streaming-client.ts';

/** Between looks at a durable (ms). */
const lookEvery = 50;

/** A client may have durables in several channels and can connect only once, so they are taken up one at a time. */
const latestTakeUp = new WeakMap<MoveContext, Promise<unknown>>();

/** The server's refusals if the application is back. */
const inUse = /clientID already registered|duplicate durable registration/;

/**
 * The monitoring port tells how many messages a durable has not acknowledged, but not which. The server sends exactly
 * those to whoever takes the durable up, and with one message in flight no new ones. Nothing is acknowledged.
 * `online`: its application is connected.
 */
export async function readPosition(ends: CopyEnds, plan: ConsumerPlan): Attempt<DurablePosition | 'online'> {
  if (plan.pending === 0) return ok({ lastSent: plan.lastSent, unacknowledged: [] });
  const run = () => takeUp(ends, plan);
  const turn = latestTakeUp.get(ends.context)?.then(run, run) ?? run();
  latestTakeUp.set(ends.context, turn);
  return turn;
}

async function takeUp(ends: CopyEnds, plan: ConsumerPlan): Attempt<DurablePosition | 'online'> {
  const { durable, queue, clientId, ackWait } = plan;
  const options = {
    channel: ends.source.name,
    from: { durable, queue },
    maxInFlight: 1,
    ackWaitSeconds: Math.max(1, Math.round(ackWait / 1000)),
  };
  // A queue group belongs to no client. The id stays the same, so that the next attempt replaces an interrupted one.
  const id = clientId ?? `${ownClientPrefix}queue-${ends.stream.name}`;
  const { source, ownInboxes } = ends.context;
  if (clientId !== null) {
    // The server would give us the id of a client that is slow to respond, and disconnect that one.
    const clients = await source.readClients();
    if (!clients.ok) return err({ kind: 'monitorSilent' });
    if (clients.value.some((one) => one.id === id && !ownInboxes.has(one.heartbeatInbox))) return ok('online');
  }
  const read = await withSubscription(
    ends.context,
    id,
    options,
    (reader) => collect(ends, plan, reader),
    (inbox) => ownInboxes.add(inbox),
  );
  if (!read.ok) return read.error.kind === 'sourceSilent' && inUse.test(read.error.detail ?? '') ? ok('online') : read;
  const wait = { clock: ends.context.deps.clock, signal: ends.context.signal, timeout: patience, pause: lookEvery };
  const closed = await waitUntil(
    wait,
    () => lookAt(ends, plan),
    (seen) => !seen.ok || !seen.value.isOnline,
  );
  if (!closed.ok) return closed;
  if (closed.value.isOnline) return ok('online');
  return closed.value.pending === read.value.unacknowledged.length ? read : err(sourceSilent);
}

/** The count can fall meanwhile: the server forgets the messages that have expired. */
async function collect(ends: CopyEnds, plan: ConsumerPlan, { messages }: ChannelReader): Attempt<DurablePosition> {
  const sequences = new Set<number>();
  for (let waited = 0; waited < patience;) {
    const batch = await messages.take(lookEvery);
    if (!batch.ok) return batch;
    const known = sequences.size;
    for (const { sequence } of batch.value) sequences.add(sequence);
    if (sequences.size > known && sequences.size < plan.pending) continue;
    waited += lookEvery;
    const now = await lookAt(ends, plan);
    if (!now.ok) return now;
    if (now.value.pending === sequences.size)
      return ok({ lastSent: now.value.lastSent, unacknowledged: [...sequences].sort((a, b) => a - b) });
  }
  return err(sourceSilent);
}

async function lookAt({ source }: CopyEnds, plan: ConsumerPlan): Attempt<ConsumerPlan> {
  const channel = await source.look();
  if (!channel.ok) return channel;
  const all = planConsumers(channel.value.subscriptions, new Map());
  const found = all.find((other) => durableIdentity(other) === durableIdentity(plan));
  return found === undefined ? err(sourceSilent) : ok(found);
}
