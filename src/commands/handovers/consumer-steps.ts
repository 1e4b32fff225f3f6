/** The steps that carry consumers over: pausing them, placing them on the other stream, and resuming them there. */
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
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
import { ownSettings, settingsIn, textsIn, without } from '#domain/handovers/settings.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { endsWithInterest, giveFinalSettings } from './final-settings.ts';
import { repeatSettings } from './repeat-settings.ts';
import { done, forEach, type HandoverAttempt, type SiteStream } from './site-stream.ts';
import { tally, type Step, type HandoverContext } from './step.ts';

/** For how long applications may acknowledge what they have already been given (ms). */
const ackTime: DurationMs = 10_000;

/** Pauses the consumers, lets them finish, and notes their positions. */
export const pauseConsumers: Step = async (context) => {
  const { clock } = context.deps;
  const until = clock.now() + ackTime;
  for (;;) {
    const held = await holdConsumers(context);
    if (!held.ok) return held;
    if (context.record.kind === 'comeBack') return done;
    if (held.value.every((one) => isHeld(one) && one.ackPending === 0)) return done;
    if (clock.now() >= until) return held.value.some(lacksFloor) ? err({ kind: 'noFloor' }) : done;
    await sleep(clock, 100, context.signal);
  }
};

/** Notes and pauses the consumers that are carried. Resolves with them as they were before. */
export async function holdConsumers({
  from,
  record,
  save,
  note,
}: HandoverContext): HandoverAttempt<readonly SeenConsumer[]> {
  const listed = await from.consumers();
  if (!listed.ok) return listed;
  const carried = listed.value.filter(isCarried);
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
  const saved = running.length > 0 ? await save({}) : done;
  if (!saved.ok) return saved;
  const paused = await forEach(running, ({ name }) => from.changeConsumer('PAUSE', name, { pause_until: heldUntil }));
  return paused.ok ? ok(carried) : paused;
}

function settingsBeforeHold(consumer: SeenConsumer): string {
  return jsonText(ownSettings(without(consumer.settings, isHeld(consumer) ? ['pause_until'] : [])));
}

const carriedBy = ({ record }: HandoverContext) =>
  record.consumers.filter(({ name }) => !record.untouched.includes(name));

/** Takes the consumers' names on a new copy, so that an application that starts meanwhile does not read it from the start. */
export function reserveConsumers(context: HandoverContext): HandoverAttempt {
  const stream = settingsIn(context.record.wanted);
  return forEach(carriedBy(context), async ({ name, settings }) => {
    const found = await context.to.consumer(name);
    if (!found.ok || found.value !== null) return found.ok ? done : found;
    return context.to.createConsumer(name, heldSettings(settingsIn(settings), stream));
  });
}

/** Gives the stream that has taken over each consumer, paused, at the first message that it has not processed. */
export const placeConsumers: Step = async (context) => {
  const { record, report } = context;
  // The requests below show whether this has helped.
  await repeatSettings(context);
  // An application may have created a consumer since the pause.
  const held = record.kind === 'convert' && record.legs.length === 1 ? await holdConsumers(context) : done;
  if (!held.ok) return held;
  const consumers = carriedBy(context);
  // A person may have resumed one that an earlier attempt has placed, and it must not be set back.
  const remaining = consumers.filter(({ name }) => !record.placed.includes(name));
  const outcome = await forEach(remaining, async (one) => {
    const placed = await place(context, one);
    if (placed.ok) context.note({ placed: [...context.record.placed, one.name] });
    report(context.record.placed.length, consumers.length);
    return placed;
  });
  const again = ({ delivered, floor }: KeptConsumer) => Math.max(0, Math.min(delivered, record.lastSeq) - floor);
  tally(context, { redelivered: consumers.reduce((sum, one) => sum + again(one), 0) });
  return outcome;
};

async function place(
  context: HandoverContext,
  { name, settings: text, floor: reached }: KeptConsumer,
): HandoverAttempt {
  const { to, record } = context;
  const stream = settingsIn(record.wanted);
  const settings = heldSettings(settingsIn(text), stream);
  // A promoted mirror gives the sequences after its last to new messages, which the consumer must not skip.
  const floor = Math.min(reached, record.lastSeq);
  const isQueue = stream['retention'] === 'workqueue';
  const found = await to.consumer(name);
  if (!found.ok) return found;
  const held = await (found.value === null
    ? createIfUsable(context, name, settings, isQueue || floor === 0)
    : to.changeConsumer('PAUSE', name, { pause_until: heldUntil }));
  if (!held.ok) return held;
  if (isQueue) return removeAcknowledged(context, settings, floor);
  if (found.value === null ? floor === 0 && settings['deliver_policy'] === 'all' : floorOfSeen(found.value) === floor)
    return done;
  const reset =
    record.canReset && isResettable(settings) && (await to.changeConsumer('RESET', name, { seq: floor + 1 }));
  if (reset && reset.ok) return done;
  const deleted = await to.changeConsumer('DELETE', name, null);
  return deleted.ok ? to.createConsumer(name, startingAt(settings, floor + 1)) : deleted;
}

/** A consumer is created with its own settings if it starts at the first message, or can be reset afterwards. */
function createIfUsable(
  { to, record }: HandoverContext,
  name: string,
  settings: JsonObject,
  startsAtFirst: boolean,
): HandoverAttempt {
  const isUsable = startsAtFirst || (record.canReset && isResettable(settings));
  return isUsable ? to.createConsumer(name, settings) : Promise.resolve(done);
}

/** A consumer of a work queue starts at the first message, so the queue must not hold those that it has processed. */
function removeAcknowledged({ to, record }: HandoverContext, consumer: JsonObject, floor: number): HandoverAttempt {
  const wasQueue = record.kind === 'convert' && settingsIn(record.old)['retention'] === 'workqueue';
  return forEach(wasQueue ? [] : filtersOf(consumer), (filter) => to.purge(filter, floor + 1));
}

/** Gives the stream its final settings, unless those have to wait, and lets its consumers go on. */
export const resumeConsumers: Step = async (context) => {
  const { record } = context;
  const updated = record.kind === 'convert' && !endsWithInterest(record) ? await giveFinalSettings(context) : done;
  return updated.ok ? releaseConsumers(context.to, carriedBy(context)) : updated;
};

/** Ends the handover's pause. A consumer that a person had paused stays so, for as long as that was meant to last. */
export function releaseConsumers(stream: SiteStream, consumers: readonly KeptConsumer[]): HandoverAttempt {
  return forEach(consumers, ({ name, settings }) => {
    const [until] = textsIn(settingsIn(settings)['pause_until']);
    return stream.changeConsumer('PAUSE', name, until === undefined ? {} : { pause_until: until });
  });
}
