import type { AccountQueryError } from '#domain/account/queries.ts';
import { subtract } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { placeOfContents } from '#domain/failures/keep-stream.ts';
import type { DestinationConsumer } from '#domain/failures/routing.ts';
import { isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { withTimeout } from '#lib/waiting.ts';
import { consumerStatePage } from '#wire/ops/account.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { streamClient } from '#commands/stream-client.ts';
import { DeliveryConsumer, consumerNameOf, messageIdOf } from './delivery-consumer.ts';
import { readAt } from './read-messages.ts';
import type { RunContext } from './run-context.ts';

/** One message to give to a worker of the consumer that has failed it. */
export interface DirectDelivery {
  readonly message: TrackedMessage;
  readonly contents: StoredMessage;
  readonly consumer: DestinationConsumer;
}

/**
 * The servers may choose one that is down as the first leader of a new consumer, and then take 4 to 9 s to elect another.
 * So a consumer that takes this much longer than twice the time of the quickest is given up for a new one (ms).
 */
const latenessByRound: readonly DurationMs[] = [100, 100, 100, 200, 400, 800, 1600, 3200];

/** Creates a consumer for each message, or none. They are in the order of the deliveries. */
export async function createDeliveryConsumers(
  context: RunContext,
  deliveries: readonly DirectDelivery[],
): Promise<Result<readonly DeliveryConsumer[], AccountQueryError>> {
  const { deps, run } = context;
  const { clock } = deps;
  const ready = new Map<DirectDelivery, DeliveryConsumer>();
  let [at, quickest] = [0, Infinity];
  let failure: AccountQueryError | null = null;

  for (const lateness of latenessByRound) {
    if (failure !== null || ready.size === deliveries.length) break;
    // The time is a part of each consumer's name.
    const startedAt = localMs(Math.max(clock.now(), at + 1));
    at = startedAt;
    const tries = deliveries.flatMap((delivery) => {
      if (ready.has(delivery)) return [];
      const { stream: via, seq } = placeOfContents(delivery.message);
      const attempt = { run, outcome: 'sending', way: 'direct', via, at: startedAt, after: subtract(seq, 1) } as const;
      const consumer = new DeliveryConsumer(deps, delivery.message, { ...attempt, copy: null, removes: null });
      return [{ delivery, consumer, created: consumer.create(delivery.contents.subject, delivery.consumer.config) }];
    });
    if (quickest === Infinity) {
      await Promise.race(tries.map(({ created }) => created));
      quickest = clock.now() - startedAt;
    }
    const settle = async ({ delivery, consumer, created }: (typeof tries)[number]) => {
      const answer = await withTimeout(clock, created, 2 * quickest + lateness);
      const checked = answer?.ok ? await isStillStored(context, consumer, delivery.contents) : answer;
      if (checked?.ok) ready.set(delivery, consumer);
      else void consumer.remove();
      return checked?.ok === false ? [checked.error] : [];
    };
    failure = (await Promise.all(tries.map(settle))).flat()[0] ?? null;
  }
  if (ready.size === deliveries.length) return ok(deliveries.flatMap((delivery) => ready.get(delivery) ?? []));
  for (const consumer of ready.values()) void consumer.remove();
  return err(failure ?? { kind: 'silent' });
}

/** A consumer would deliver the next message in place of one that is gone, so the message is looked for once more. */
async function isStillStored({ deps }: RunContext, { attempt }: DeliveryConsumer, { seq, timeText }: StoredMessage) {
  const found = await readAt(deps, attempt.via, seq);
  return !found.ok || found.value?.timeText === timeText ? found : err({ kind: 'silent' } as const);
}

/** Removes the consumers of a run that a crash or an election has left behind, unless one can still tell an outcome. */
export async function removeDeliveryConsumers(
  { deps, ledger, run, signal }: RunContext,
  via: StreamKey,
): Promise<void> {
  const place = streamPlace(via);
  const listed = await streamClient(deps, place).consumers(consumerStatePage, { signal });
  const isSpare = (name: string) => {
    const message = ledger.get({ account: place.account, id: messageIdOf(name) });
    const attempt = message?.attempt ?? null;
    if (message === undefined || attempt?.run !== run) return false;
    return !(isSent(attempt) && attempt.outcome === 'inDoubt' && consumerNameOf(message, attempt) === name);
  };
  const spare = listed.ok ? listed.value.items.filter(({ name }) => isSpare(name)) : [];
  await Promise.all(spare.map(({ name }) => temporaryConsumer(deps, place, name).delete()));
}
