/** The steps that move messages and publishers from one stream to another, in a conversion or a failover. */
import { serverMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { firstNeeded } from '#domain/handovers/consumers.ts';
import { currentLeg } from '#domain/handovers/course.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import type { HandoverRecord } from '#domain/handovers/record.ts';
import {
  closedSettings,
  isMadeBy,
  openedSettings,
  ownSettings,
  takesWrites,
  withFailoverMark,
} from '#domain/handovers/settings.ts';
import { hasStartedAgain } from '#domain/handovers/started-again.ts';
import { err } from '#lib/result.ts';
import { streamReply } from '#wire/ops/change.ts';
import { settingsReply } from '#wire/ops/handover.ts';
import { getMessage } from '#commands/messages/message.ts';
import { closeStream, stillClosed } from './close-stream.ts';
import { asLack, compare, compareAgain, compareClosed, removeExtras } from './compare.ts';
import { reserveConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { proveLeaderIntact } from './intact-leader.ts';
import { findCopy, startReplicas } from './repeat-settings.ts';
import { done, type HandoverAttempt } from './site-stream.ts';
import {
  closingToken,
  isByMirror,
  plannedMirror,
  settingsOfLeg,
  tally,
  type Step,
  type HandoverContext,
} from './step.ts';

/** A stream is closed once this few messages are left to compare, or after so many rounds that did not get there. */
const smallTail = 200;
const maxRounds = 8;

export const copyByMirror: Step = async (context) => {
  const { from, record } = context;
  const found = await findCopy(context);
  if (!found.ok) return found;
  const mirror = found.value === null ? await createMirror(context) : found;
  if (!mirror.ok) return mirror;
  if (mirror.value === null) return err({ kind: 'streamGone' });
  if (!isMadeBy(record.id, mirror.value.settings)) return err({ kind: 'nameTaken' });
  const reserved = currentLeg(record) > 0 ? await reserveConsumers(context) : done;
  if (!reserved.ok) return reserved;
  const original = await from.look();
  if (!original.ok) return original;
  const copy = await caughtUp(context, original.value);
  if (copy.ok || copy.error.kind !== 'stalled' || found.value === null) return copy.ok ? done : copy;
  // A mirror from an earlier attempt may never continue, as after its disk was full.
  const deleted = await deleteCopy(context);
  return deleted.ok ? copyByMirror(context) : deleted;
};

async function createMirror(context: HandoverContext): HandoverAttempt<SeenStream | null> {
  context.note({ verifiedTo: 0 });
  const created = await context.to.create(plannedMirror(context));
  return created.ok ? findCopy(context) : created;
}

/** Waits until the copy has the last sequence that the original had. */
async function caughtUp(
  { deps, from, to, record, report }: HandoverContext,
  { firstSeq, lastSeq }: SeenStream,
): HandoverAttempt<SeenStream> {
  const progressOf = (copy: SeenStream) => {
    report(Math.max(0, copy.lastSeq + 1 - firstSeq), lastSeq + 1 - firstSeq);
    return copy.lastSeq;
  };
  const copy = await to.until((seen) => seen.lastSeq >= lastSeq, { kind: 'stalled' }, progressOf);
  if (copy.ok || copy.error.kind !== 'stalled') return copy;
  const last = await getMessage(deps, from.place, { seq: lastSeq });
  if (!last.ok || last.value !== null) return copy;
  // A promoted mirror need not continue the origin's sequences, but a converted stream must.
  return record.kind === 'failOver' ? to.look() : err({ kind: 'lastDeleted' });
}

/** Compares what has been stored since the last comparison. */
async function compareRest(
  context: HandoverContext,
  original: SeenStream,
  withFollowers: boolean,
): HandoverAttempt<SeenStream> {
  const copy = await caughtUp(context, original);
  if (!copy.ok) return copy;
  const from = Math.max(context.record.verifiedTo + 1, original.firstSeq, 1);
  const compared = await compare(context, { from, to: original.lastSeq, original, copy: copy.value, withFollowers });
  return compared.ok ? copy : compared;
}

/** Since an earlier attempt, a person or {@link startReplicas} may have removed messages from the copy. */
async function compareAll(context: HandoverContext, original: SeenStream): HandoverAttempt<SeenStream> {
  const copy = await caughtUp(context, original);
  const compared = copy.ok ? await compareAgain(context, original, copy.value) : copy;
  return compared.ok ? compareRest(context, original, true) : compared;
}

export const verifyCopy: Step = async (context) => {
  const [settled, original] = [await context.to.settled(), await context.from.look()];
  if (!settled.ok) return settled;
  if (!original.ok) return original;
  let compared = await compareAll(context, original.value);
  // The leader also reports a replica as current that its server does not run.
  if (!compared.ok && compared.error.kind === 'unread' && (await startReplicas(context)))
    compared = await compareAll(context, original.value);
  return compared.ok ? done : compared;
};

/** Stops the writes to the stream that gives. A mirror of it is then brought level. */
export const closeOriginal: Step = async (context) => {
  const { record } = context;
  if (record.kind === 'failOver' && !record.mayStrand) return closeOrigin(context);
  const closed = await close(context, isByMirror(record));
  if (!closed.ok) return closed;
  if (!isByMirror(record)) return done;
  const copy = await caughtUp(context, closed.value);
  return copy.ok ? compareClosed(context, closed.value, copy.value, 1) : copy;
};

/** A failover that is to lose nothing proves that the mirror has each message which a consumer has still to process. */
async function closeOrigin(context: HandoverContext): HandoverAttempt {
  const origin = await context.from.look();
  if (!origin.ok) return origin;
  const consumers = await context.from.consumers();
  if (!consumers.ok) return consumers;
  const start = firstNeeded(consumers.value, origin.value.lastSeq);
  context.note({ verifiedTo: start - 1 });
  const closed = asLack(await close(context, true));
  if (!closed.ok) return closed;
  const mirror = await caughtUp(context, closed.value);
  if (!mirror.ok) return mirror;
  if (hasStartedAgain(closed.value, mirror.value)) return err({ kind: 'differs', sequence: closed.value.firstSeq });
  return asLack(await compareClosed(context, closed.value, mirror.value, start));
}

/** `isMirrored`: most of what is left to compare is compared first, while publishers still write. */
async function close(context: HandoverContext, isMirrored: boolean): HandoverAttempt<SeenStream> {
  const { deps, from, record } = context;
  let original = await from.look();
  for (let round = 0; isMirrored && round < maxRounds && original.ok; round += 1) {
    if (original.value.lastSeq - context.record.verifiedTo < smallTail) break;
    const compared = await compareRest(context, original.value, false);
    original = compared.ok ? await from.look() : compared;
  }
  if (!original.ok) return original;
  if (isEdited(record, original.value.settings)) return err({ kind: 'edited' });
  const saved = await context.save({ closedAt: record.closedAt ?? deps.clock.now() });
  if (!saved.ok) return saved;
  const closed = await closeStream(from, original.value, closingToken(record, 'from'));
  if (closed.ok) context.note({ lastSeq: closed.value.lastSeq });
  return closed;
}

/** Whether somebody has changed the stream since the plan. The copy would not have that change. */
function isEdited(record: HandoverRecord, current: JsonObject): boolean {
  const isPlanned = record.kind === 'convert' && currentLeg(record) === 0;
  return isPlanned && takesWrites(current) && jsonText(ownSettings(current)) !== record.old;
}

/** Makes a mirror a stream of its own that takes nothing yet, so that the sequence at which it parts from its origin is known. */
export const detachMirror: Step = async (context) => {
  const { from, to, record } = context;
  const isClosedAlready = record.steps.some(({ name }) => name === 'close');
  const { from: origin } = settingsOfLeg(record);
  // Within one domain, servers refuse overlapping subjects. Their meta leader can close a stream that has no leader.
  if (
    !isClosedAlready &&
    from.place.domain === to.place.domain &&
    from.place.account === to.place.account &&
    'name' in origin
  ) {
    const current = await from.once(['STREAM', 'INFO', from.place.name], '', settingsReply);
    const closed = jsonText(closedSettings(current.ok ? current.value : origin, closingToken(record, 'from')));
    await from.once(['STREAM', 'UPDATE', from.place.name], closed, streamReply, true);
  }
  const mirror = await to.look();
  const closed = mirror.ok ? await closeStream(to, mirror.value, closingToken(record, 'to')) : mirror;
  if (closed.ok) context.note({ lastSeq: closed.value.lastSeq });
  return closed.ok ? done : closed;
};

/** The switch: from here on, publishers write to the stream that takes over. */
export const openCopy: Step = async (context) => {
  const { deps, from, to, record } = context;
  const [copy, isFailover] = [await to.look(), record.kind === 'failOver'];
  if (!copy.ok) return copy;
  if (!takesWrites(copy.value.settings)) {
    const unchanged = isFailover ? done : await noteExtras(context, copy.value);
    if (!unchanged.ok) return unchanged;
    const mark = { origin: from.key, sequence: record.lastSeq, time: copy.value.lastTime ?? serverMs(0) };
    const settings = openedSettings(copy.value.settings, settingsOfLeg(record).to);
    const opened = await to.update(isFailover ? withFailoverMark(settings, mark) : settings);
    if (!opened.ok) return opened;
  }
  if (record.closedAt !== null) {
    tally(context, { pauses: [...record.tally.pauses, deps.clock.now() - record.closedAt] });
    context.note({ closedAt: null });
  }
  if (!context.record.hasExtras) return done;
  const original = await stillClosed(context);
  if (!original.ok) return original;
  const intact = await proveLeaderIntact(context, original.value);
  return intact.ok ? removeExtras(context, original.value) : intact;
};

/** The copy has each of the original's messages, so it has more only if some were removed from the original since. */
async function noteExtras(context: HandoverContext, copy: SeenStream): HandoverAttempt {
  const original = await stillClosed(context);
  if (!original.ok) return original;
  const intact = await proveLeaderIntact(context, original.value);
  if (!intact.ok) return intact;
  const hasExtras = copy.messages !== original.value.messages;
  return hasExtras ? context.save({ hasExtras }) : done;
}
