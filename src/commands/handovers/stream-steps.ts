/** The steps that move messages and publishers from one stream to another, in a conversion or a failover. */
import { serverMs } from '#domain/base/time.ts';
import { streamSince } from '#domain/cluster/model/identity.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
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
import { streamReply } from '#wire/ops/change.ts';
import { settingsReply } from '#wire/ops/handover.ts';
import { getMessage } from '#commands/messages/message.ts';
import { closeStream, stillClosed } from './close-stream.ts';
import { asLack, compare, compareAgain, compareClosed, removeExtras } from './compare.ts';
import { reserveConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { proveLeaderIntact } from './intact-leader.ts';
import { findCopy, startReplicas } from './repeat-settings.ts';
import { attempt, stopStep } from './step-error.ts';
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
  const { from, to, record } = context;
  const found = await findCopy(context);
  if (found === null) {
    context.note({ verifiedTo: 0 });
    await to.create(plannedMirror(context));
  }
  const mirror = found ?? (await findCopy(context)) ?? stopStep('streamGone');
  if (!isMadeBy(record.id, mirror.settings)) stopStep('nameTaken');
  if (currentLeg(record) > 0) await reserveConsumers(context);
  const copy = await attempt(async () => caughtUp(context, await from.look()));
  if (copy.ok) return;
  if (copy.error.kind !== 'stalled' || found === null) stopStep(copy.error);
  // A mirror from an earlier attempt may never continue, as after its disk was full.
  await deleteCopy(context);
  await copyByMirror(context);
};

/** Waits until the copy has the last sequence that the original had. */
async function caughtUp(
  { deps, from, to, record, report }: HandoverContext,
  { firstSeq, lastSeq }: SeenStream,
): Promise<SeenStream> {
  const progressOf = (copy: SeenStream) => {
    report(Math.max(0, copy.lastSeq + 1 - firstSeq), lastSeq + 1 - firstSeq);
    return copy.lastSeq;
  };
  const copy = await to.until((seen) => seen.lastSeq >= lastSeq, progressOf);
  if (copy !== null) return copy;
  const last = await getMessage(deps, from.place, { seq: lastSeq });
  if (!last.ok || last.value !== null) stopStep('stalled');
  // A promoted mirror need not continue the origin's sequences, but a converted stream must.
  return record.kind === 'failOver' ? to.look() : stopStep('lastDeleted');
}

/** Compares what has been stored since the last comparison. */
async function compareRest(context: HandoverContext, original: SeenStream, withFollowers: boolean): Promise<void> {
  const copy = await caughtUp(context, original);
  const from = Math.max(context.record.verifiedTo + 1, original.firstSeq, 1);
  await compare(context, { from, to: original.lastSeq, original, copy, withFollowers });
}

export const verifyCopy: Step = async (context) => {
  await context.to.settled();
  const original = await context.from.look();
  // Since an earlier attempt, a person or `startReplicas` may have removed messages from the copy.
  const compareAll = async () => {
    await compareAgain(context, original, await caughtUp(context, original));
    await compareRest(context, original, true);
  };
  const compared = await attempt(compareAll);
  if (compared.ok) return;
  // The leader also reports a replica as current that its server does not run.
  if (compared.error.kind !== 'unread' || !(await startReplicas(context))) stopStep(compared.error);
  await compareAll();
};

/** Stops the writes to the stream that gives. A mirror of it is then brought level. */
export const closeOriginal: Step = async (context) => {
  const { record } = context;
  if (record.kind === 'failOver' && !record.mayStrand) return closeOrigin(context);
  const closed = await close(context, isByMirror(record));
  if (isByMirror(record)) await compareClosed(context, closed, await caughtUp(context, closed), 1);
};

/** A failover that is to lose nothing proves that the mirror has each message which a consumer has still to process. */
async function closeOrigin(context: HandoverContext): Promise<void> {
  const origin = await context.from.look();
  const start = firstNeeded(await context.from.consumers(), origin.lastSeq);
  context.note({ verifiedTo: start - 1 });
  const closed = await asLack(() => close(context, true));
  const mirror = await caughtUp(context, closed);
  if (hasStartedAgain(closed, mirror)) stopStep({ kind: 'differs', sequence: closed.firstSeq });
  await asLack(() => compareClosed(context, closed, mirror, start));
}

/** `isMirrored`: most of what is left to compare is compared first, while publishers still write. */
async function close(context: HandoverContext, isMirrored: boolean): Promise<SeenStream> {
  const { deps, from, record } = context;
  let original = await from.look();
  for (let round = 0; isMirrored && round < maxRounds; round += 1) {
    if (original.lastSeq - context.record.verifiedTo < smallTail) break;
    await compareRest(context, original, false);
    original = await from.look();
  }
  checkAsPlanned(record, original);
  await context.save({ closedAt: record.closedAt ?? deps.clock.now() });
  const closed = await closeStream(from, original, closingToken(record, 'from'));
  context.note({ lastSeq: closed.lastSeq });
  return closed;
}

/** The copy would not have a change that somebody has made since the plan. */
function checkAsPlanned(record: HandoverRecord, original: SeenStream): void {
  if (record.kind !== 'convert' || currentLeg(record) > 0 || !takesWrites(original.settings)) return;
  if (record.seen && streamSince(record.seen, original) === 'replaced') stopStep('streamGone');
  if (jsonText(ownSettings(original.settings)) !== record.old) stopStep('edited');
}

/** Makes a mirror a stream of its own that takes nothing yet, so that the sequence at which it parts from its origin is known. */
export const detachMirror: Step = async (context) => {
  const { from, to, record } = context;
  const isClosedAlready = record.steps.some(({ name }) => name === 'close');
  const isBeside = from.place.domain === to.place.domain && from.place.account === to.place.account;
  const { from: origin } = settingsOfLeg(record);
  // Within one domain, servers refuse overlapping subjects. Their meta leader can close a stream that has no leader.
  if (!isClosedAlready && isBeside && 'name' in origin) {
    const current = await from.client.info(settingsReply);
    const closed = closedSettings(current.ok ? current.value : origin, closingToken(record, 'from'));
    await from.changeOnce(['STREAM', 'UPDATE', from.place.name], closed, streamReply);
  }
  const { lastSeq } = await closeStream(to, await to.look(), closingToken(record, 'to'));
  context.note({ lastSeq });
};

/** The switch: from here on, publishers write to the stream that takes over. */
export const openCopy: Step = async (context) => {
  const { deps, from, to, record } = context;
  const isFailover = record.kind === 'failOver';
  const copy = await to.look();
  if (!takesWrites(copy.settings)) {
    if (!isFailover) await levelWithOriginal(context, copy);
    const mark = { origin: from.key, sequence: record.lastSeq, time: copy.lastTime ?? serverMs(0) };
    const planned = settingsOfLeg(record).to;
    const settings = openedSettings(copy.settings, planned);
    const direct = planned['allow_direct'] === true && { allow_direct: true };
    await to.update(isFailover ? withFailoverMark(settings, mark) : { ...settings, ...direct });
  }
  if (record.closedAt !== null) {
    tally(context, { pauses: [...record.tally.pauses, deps.clock.now() - record.closedAt] });
    context.note({ closedAt: null });
  }
  if (context.record.hasExtras) await removeExtras(context, await intactOriginal(context));
};

/**
 * The copy has each of the original's messages, so it has more only if some were removed from the original since. Those can
 * be removed from a mirror only after its promotion.
 */
export async function levelWithOriginal(context: HandoverContext, copy: SeenStream): Promise<void> {
  const original = await intactOriginal(context);
  if (copy.messages === original.messages) return;
  await (isByMirror(context.record) ? context.save({ hasExtras: true }) : removeExtras(context, original));
}

async function intactOriginal(context: HandoverContext): Promise<SeenStream> {
  const original = await stillClosed(context);
  await proveLeaderIntact(context, original);
  return original;
}
