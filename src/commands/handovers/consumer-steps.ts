/** The steps that carry consumers over: pausing them, placing them on the other stream, and resuming them there. */
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import {
  filtersOf,
  floorOfSeen,
  heldSettings,
  heldUntil,
  isCarried,
  isHeld,
  isResettable,
  lacksFloor,
  startingAt,
  type KeptConsumer,
  type SeenConsumer,
} from '#domain/handovers/consumers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { ownSettings, settingsIn, textsIn, without } from '#domain/handovers/settings.ts';
import { waitUntil } from '#lib/waiting.ts';
import { endsWithInterest, giveFinalSettings } from './final-settings.ts';
import type { HandoverStream } from './handover-stream.ts';
import { repeatSettings } from './repeat-settings.ts';
import { attempt, forEach, stopStep } from './step-error.ts';
import { tally, type Step, type HandoverContext } from './step.ts';

/** For how long applications may acknowledge what they have already been given (ms). */
const ackTime: DurationMs = 10_000;

/** Pauses the consumers, lets them finish, and notes their positions. */
export const pauseConsumers: Step = async (context) => {
  const isAtRest = (held: readonly SeenConsumer[]) =>
    context.record.kind === 'comeBack' || held.every((one) => isHeld(one) && one.ackPending === 0);
  const held = await waitUntil(
    { ...context.from.wait, timeout: ackTime, pause: 100 },
    () => holdConsumers(context),
    isAtRest,
  );
  context.from.checkAborted();
  if (!isAtRest(held) && held.some(lacksFloor)) stopStep('noFloor');
};

/** Notes and pauses the consumers that are carried. Resolves with them as they were before. */
export async function holdConsumers({ from, record, save, note }: HandoverContext): Promise<readonly SeenConsumer[]> {
  const carried = (await from.consumers()).filter(isCarried);
  const known = new Map(record.consumers.map((one) => [one.name, one.settings]));
  const consumers = carried.map((one) => ({
    name: one.name,
    settings: (isHeld(one) ? known.get(one.name) : undefined) ?? settingsBeforeHold(one),
    floor: floorOfSeen(one),
    delivered: one.delivered,
  }));
  const running = carried.filter((one) => !isHeld(one));
  note({ consumers });
  // A pause that a person has set is known only until it is replaced.
  if (running.length > 0) await save({});
  await forEach(running, ({ name }) => from.pauseConsumer(name, heldUntil));
  return carried;
}

function settingsBeforeHold(consumer: SeenConsumer): string {
  return jsonText(ownSettings(without(consumer.settings, isHeld(consumer) ? ['pause_until'] : [])));
}

const carriedBy = ({ record }: HandoverContext) =>
  record.consumers.filter(({ name }) => !record.untouched.includes(name));

/** Takes the consumers' names on a new copy, so that an application that starts meanwhile does not read it from the start. */
export function reserveConsumers(context: HandoverContext): Promise<void> {
  const { to, record } = context;
  const stream = settingsIn(record.wanted);
  return forEach(carriedBy(context), async ({ name, settings, floor }) => {
    const held = heldSettings(settingsIn(settings), stream);
    // Even at the right position, it would skip all but the last message of each subject.
    const skips = held['deliver_policy'] === 'last_per_subject';
    if ((await to.consumer(name)) === null) await to.createConsumer(name, skips ? startingAt(held, floor + 1) : held);
  });
}

/** Gives the stream that has taken over each consumer, paused, at the first message that it has not processed. */
export const placeConsumers: Step = async (context) => {
  const { to, record, report } = context;
  // The requests below show whether this has helped.
  await attempt(() => repeatSettings(context));
  // An application may have created a consumer since the pause.
  if (record.kind === 'convert' && record.legs.length === 1) await holdConsumers(context);
  const consumers = carriedBy(context);
  const again = ({ delivered, floor }: KeptConsumer) => Math.max(0, Math.min(delivered, record.lastSeq) - floor);
  tally(context, { redelivered: consumers.reduce((sum, one) => sum + again(one), 0) });
  // A person may have resumed one that an earlier attempt has placed, and it must not be set back.
  const remaining = consumers.filter(({ name }) => !record.placed.includes(name));
  if (remaining.length === 0) return;
  const successor = await to.look();
  await forEach(remaining, async (one) => {
    await place(context, successor, one);
    context.note({ placed: [...context.record.placed, one.name] });
    report(context.record.placed.length, consumers.length);
  });
};

async function place(
  { to, record }: HandoverContext,
  successor: SeenStream,
  { name, settings: text, floor: reached }: KeptConsumer,
): Promise<void> {
  const stream = settingsIn(record.wanted);
  const settings = heldSettings(settingsIn(text), stream);
  // A promoted mirror gives the sequences after its last to new messages, which the consumer must not skip.
  const floor = Math.min(reached, record.lastSeq);
  const isQueue = stream['retention'] === 'workqueue';
  const canReset = record.canReset && isResettable(settings);
  const found = await to.consumer(name);
  if (found !== null) await to.pauseConsumer(name, heldUntil);
  // It is created with its own settings if it starts at the first message, or can be reset afterwards.
  else if (isQueue || floor === 0 || canReset) await to.createConsumer(name, settings);
  if (isQueue) {
    // A consumer of a work queue starts at the first message, so the queue must not hold those that it has processed.
    const wasQueue = record.kind === 'convert' && settingsIn(record.old)['retention'] === 'workqueue';
    await forEach(wasQueue ? [] : filtersOf(settings), (filter) => to.purge(successor, filter, floor + 1));
    return;
  }
  if (found === null ? floor === 0 && settings['deliver_policy'] === 'all' : floorOfSeen(found) === floor) return;
  if (canReset && (await attempt(() => to.moveConsumer(successor, 'RESET', name, { seq: floor + 1 }))).ok) return;
  await to.moveConsumer(successor, 'DELETE', name, null);
  await to.createConsumer(name, startingAt(settings, floor + 1));
}

/** Gives the stream its final settings, unless those have to wait, and lets its consumers go on. */
export const resumeConsumers: Step = async (context) => {
  const { to, record } = context;
  if (record.kind === 'convert' && !endsWithInterest(record)) await giveFinalSettings(context);
  await releaseConsumers(to, carriedBy(context));
};

/** Ends the handover's pause. A consumer that a person had paused stays so, for as long as that was meant to last. */
export function releaseConsumers(stream: HandoverStream, consumers: readonly KeptConsumer[]): Promise<void> {
  return forEach(consumers, ({ name, settings }) =>
    stream.pauseConsumer(name, textsIn(settingsIn(settings)['pause_until'])[0]),
  );
}
