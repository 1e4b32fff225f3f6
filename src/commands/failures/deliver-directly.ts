import type { DurationMs } from '#domain/base/time.ts';
import { longestWait } from '#domain/cluster/model/consumer-plan.ts';
import type { ResendTrouble } from '#domain/failures/resend.ts';
import { isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { sleep } from '#lib/waiting.ts';
import type { Subject } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { Sender } from '#commands/interlock/interlock.ts';
import { Courier, type CourierReport } from './courier.ts';
import { hireCouriers, type DirectDelivery } from './hire-couriers.ts';
import { note, noteUnsent, type RunContext } from './run-context.ts';
import type { WorkerWatch } from './workers.ts';

/** Between two questions to the couriers whose workers have not answered (ms). */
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
): Promise<ResendTrouble | null> {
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
  const couriers = await hireCouriers(context, deliveries);
  if (!couriers.ok) return couriers.error;

  for (const { message, attempt } of couriers.value) ledger.change(message, { attempt });
  let trouble = await context.save();
  const answers = new Answers(context, transport.value);
  answers.listenTo(couriers.value);
  for (const courier of couriers.value) {
    const inbox = inboxes.get(courier.message);
    trouble ??= inbox ? courier.deliver(sender, transport.value, inbox) : { kind: 'workerGone' };
    if (trouble === null) answers.await(courier);
    else noteUnsent(context, courier.message, 'queued');
  }
  trouble = (await answers.all()) ?? trouble;
  if (trouble?.kind === 'workerGone') for (const { consumer } of deliveries) watch.of(consumer.key).doubt();
  return trouble;
}

/** Finds out what has become of the deliveries that were under way when a run ended. */
export async function findDeliveries(
  context: RunContext,
  messages: readonly TrackedMessage[],
): Promise<ResendTrouble | null> {
  const couriers = messages.flatMap((message) => {
    const { attempt } = message;
    const isDoubted = isSent(attempt) && attempt.outcome === 'inDoubt' && attempt.way === 'direct';
    return isDoubted ? [new Courier(context.deps, message, attempt)] : [];
  });
  if (couriers[0] === undefined) return null;
  const transport = ownConnection(context.deps, couriers[0].message.account);
  if (!transport.ok) return transport.error;
  const answers = new Answers(context, transport.value);
  answers.listenTo(couriers);
  for (const courier of couriers) answers.await(courier);
  return answers.all();
}

/** Waits until each courier's message has an outcome, and then removes the couriers. */
class Answers {
  readonly #couriers: Courier[] = [];
  readonly #awaited = new Set<Courier>();
  readonly #allAnswered = new AbortController();
  #trouble: ResendTrouble | null = null;

  constructor(
    private readonly context: RunContext,
    private readonly transport: Transport,
  ) {}

  listenTo(couriers: readonly Courier[]): void {
    const onAnswer = () => couriers.every(({ answer }) => answer !== null) && this.#allAnswered.abort();
    for (const courier of couriers) courier.listen(this.transport, onAnswer);
    this.#couriers.push(...couriers);
  }

  await(courier: Courier): void {
    this.#awaited.add(courier);
  }

  async all(): Promise<ResendTrouble | null> {
    const { deps, signal } = this.context;
    let reportedAt = deps.clock.now();
    while (this.#awaited.size > 0 && !signal.aborted) {
      await sleep(deps.clock, askPeriod, this.#allAnswered.signal);
      const ask = async (courier: Courier) => ({ courier, report: courier.answer ? null : await courier.report() });
      const reports = await Promise.all([...this.#awaited].map(ask));
      await sleep(deps.clock, settleTime);
      for (const { courier, report } of reports)
        this.#take(courier, courier.answer ?? (report?.ok ? report.value : null));
      if (reports.every(({ report }) => report?.ok !== false)) reportedAt = deps.clock.now();
      else if (deps.clock.now() - reportedAt > maxSilence) break;
    }
    for (const { message } of this.#awaited) note(this.context, message, 'inDoubt');
    for (const courier of this.#couriers) courier.stopListening();
    // Until an outcome is saved, its courier is the only witness.
    const unsaved = await this.context.save();
    if (unsaved === null)
      await Promise.all(this.#couriers.flatMap((one) => (this.#awaited.has(one) ? [] : [one.remove()])));
    return unsaved ?? (this.#awaited.size > 0 ? { kind: 'silent' } : this.#trouble);
  }

  #take(courier: Courier, report: CourierReport | null): void {
    const { context } = this;
    const { message } = courier;
    const waited = context.deps.clock.now() - courier.activeAt;
    if (report === null || (report === 'undelivered' && waited < deliveryTime)) return;
    if (report === 'outstanding' && waited < ackWaitOf(context.deps, message)) return;
    this.#awaited.delete(courier);
    if (report === 'undelivered') {
      this.#trouble = { kind: 'workerGone' };
      noteUnsent(context, message, 'queued');
      return;
    }
    context.count('sent', message.stream);
    // Without an answer the worker has failed, unless its answer may have been lost along with a server.
    const unanswered = report === 'outstanding' && courier.isOverheard ? 'failed' : 'unknown';
    note(context, message, report === 'missing' || report === 'outstanding' ? unanswered : report);
  }
}

/** A worker has as long as its own consumer gives it. */
function ackWaitOf(deps: PipelineDeps, { consumer }: TrackedMessage): DurationMs {
  const row = consumer === null ? undefined : deps.model()?.consumers.get(consumer);
  return Math.max(deliveryTime, row ? longestWait(row) : 30_000);
}
