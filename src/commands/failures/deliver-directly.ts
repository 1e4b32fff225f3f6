import type { DurationMs } from '#domain/base/time.ts';
import { longestWait } from '#domain/cluster/model/consumer-plan.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import { isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { sleep } from '#lib/waiting.ts';
import type { Subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { Sender } from '#commands/interlock/interlock.ts';
import { DeliveryConsumer, type DeliveryReport } from './delivery-consumer.ts';
import { createDeliveryConsumers, type DirectDelivery } from './delivery-consumers.ts';
import { note, noteUnsent, type RunContext } from './run-context.ts';
import type { WorkerWatch } from './workers.ts';

/** Between two questions to the consumers whose workers have not answered (ms). */
const askPeriod: DurationMs = 1000;
/** An answer that the server has counted may still be on its way here, and its confirmation to the worker (ms). */
const settleTime: DurationMs = 50;
/** A pull that is not served by then never will be (ms). */
const deliveryTime: DurationMs = 3000;
/** An election ends much sooner (ms). */
const maxSilence: DurationMs = 30_000;

/** Delivers messages to their workers, and waits for what those answer. */
export async function deliverDirectly(
  context: RunContext,
  sender: Sender,
  watch: WorkerWatch,
  deliveries: readonly DirectDelivery[],
): Promise<ResendError | null> {
  const { deps, ledger } = context;
  const [first] = deliveries;
  if (first === undefined) return null;
  const transport = ownConnection(deps, first.message.account);
  if (!transport.ok) return transport.error;
  const inboxes = new Map<TrackedMessage, Subject>();
  for (const { message, consumer } of deliveries) {
    const workers = watch.of(consumer.key);
    await workers.offer(consumer);
    const inbox = workers.inboxes[message.id % workers.inboxes.length];
    if (inbox === undefined) return { kind: 'workerGone' };
    inboxes.set(message, inbox);
  }
  const consumers = await createDeliveryConsumers(context, deliveries);
  if (!consumers.ok) return consumers.error;

  for (const { message, attempt } of consumers.value) ledger.change(message, { attempt });
  let trouble = await context.save();
  const answers = new Answers(context, transport.value);
  answers.listenTo(consumers.value);
  for (const consumer of consumers.value) {
    const inbox = inboxes.get(consumer.message);
    trouble ??= inbox ? consumer.deliver(sender, transport.value, inbox) : { kind: 'workerGone' };
    if (trouble === null) answers.await(consumer);
    else noteUnsent(context, consumer.message, 'queued');
  }
  trouble = (await answers.all()) ?? trouble;
  if (trouble?.kind === 'workerGone') for (const { consumer } of deliveries) watch.of(consumer.key).doubt();
  return trouble;
}

/** Finds out what has become of the deliveries that were under way when a run ended. */
export async function findDeliveries(
  context: RunContext,
  messages: readonly TrackedMessage[],
): Promise<ResendError | null> {
  const consumers = messages.flatMap((message) => {
    const { attempt } = message;
    const isDoubted = isSent(attempt) && attempt.outcome === 'inDoubt' && attempt.way === 'direct';
    return isDoubted ? [new DeliveryConsumer(context.deps, message, attempt)] : [];
  });
  if (consumers[0] === undefined) return null;
  const transport = ownConnection(context.deps, consumers[0].message.account);
  if (!transport.ok) return transport.error;
  const answers = new Answers(context, transport.value);
  answers.listenTo(consumers);
  for (const consumer of consumers) answers.await(consumer);
  return answers.all();
}

/** Waits until each consumer's message has an outcome, and then removes the consumers. */
class Answers {
  readonly #consumers: DeliveryConsumer[] = [];
  readonly #awaited = new Set<DeliveryConsumer>();
  readonly #allAnswered = new AbortController();
  #trouble: ResendError | null = null;

  constructor(
    private readonly context: RunContext,
    private readonly transport: Transport,
  ) {}

  listenTo(consumers: readonly DeliveryConsumer[]): void {
    const onAnswer = () => consumers.every(({ answer }) => answer !== null) && this.#allAnswered.abort();
    for (const consumer of consumers) consumer.listen(this.transport, onAnswer);
    this.#consumers.push(...consumers);
  }

  await(consumer: DeliveryConsumer): void {
    this.#awaited.add(consumer);
  }

  async all(): Promise<ResendError | null> {
    const { deps, signal } = this.context;
    let reportedAt = deps.clock.now();
    while (this.#awaited.size > 0 && !signal.aborted) {
      await sleep(deps.clock, askPeriod, this.#allAnswered.signal);
      const ask = async (consumer: DeliveryConsumer) => ({
        consumer,
        report: consumer.answer ? null : await consumer.report(),
      });
      const reports = await Promise.all([...this.#awaited].map(ask));
      await sleep(deps.clock, settleTime);
      for (const { consumer, report } of reports)
        this.#take(consumer, consumer.answer ?? (report?.ok ? report.value : null));
      if (reports.every(({ report }) => report?.ok !== false)) reportedAt = deps.clock.now();
      else if (deps.clock.now() - reportedAt > maxSilence) break;
    }
    for (const { message } of this.#awaited) note(this.context, message, 'inDoubt');
    for (const consumer of this.#consumers) consumer.stopListening();
    // Until an outcome is saved, its consumer is the only witness.
    const unsaved = await this.context.save();
    if (unsaved === null)
      await Promise.all(this.#consumers.flatMap((one) => (this.#awaited.has(one) ? [] : [one.remove()])));
    return unsaved ?? (this.#awaited.size > 0 ? { kind: 'silent' } : this.#trouble);
  }

  #take(consumer: DeliveryConsumer, report: DeliveryReport | null): void {
    const { context } = this;
    const { message } = consumer;
    const waited = context.deps.clock.now() - consumer.activeAt;
    if (report === null || (report === 'undelivered' && waited < deliveryTime)) return;
    if (report === 'outstanding' && waited < ackWaitOf(context.deps, message)) return;
    this.#awaited.delete(consumer);
    if (report === 'undelivered') {
      this.#trouble = { kind: 'workerGone' };
      noteUnsent(context, message, 'queued');
      return;
    }
    context.count('sent', message.stream);
    // Without an answer the worker has failed, unless its answer may have been lost along with a server.
    const unanswered = report === 'outstanding' && consumer.isOverheard ? 'failed' : 'unknown';
    note(context, message, report === 'missing' || report === 'outstanding' ? unanswered : report);
  }
}

/** A worker has as long as its own consumer gives it. */
function ackWaitOf(deps: PipelineDeps, { consumer }: TrackedMessage): DurationMs {
  const row = consumer === null ? undefined : deps.model()?.consumers.get(consumer);
  return Math.max(deliveryTime, row ? longestWait(row) : 30_000);
}
