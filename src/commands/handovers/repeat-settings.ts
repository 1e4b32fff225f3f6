/*
 * A server that crashes around the promotion of a mirror can fail to apply the new settings when it starts again. It then
 * keeps its replica as a mirror, or does not run it at all. The same update, sent once more, mends both.
 * See docs/internals/server-facts.md.
 */
import { hasReached } from '#domain/handovers/course.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { finalSettings, isMadeBy, openedSettings, ownSettings, settingsIn } from '#domain/handovers/settings.ts';
import { endsWithInterest } from './final-settings.ts';
import { done, type HandoverAttempt } from './site-stream.ts';
import { isByMirror, plannedMirror, settingsOfLeg, type HandoverContext } from './step.ts';

/** Sends a promoted mirror its own settings, because a person may have edited it while the run was stopped. */
export async function repeatSettings({ to, record }: HandoverContext): HandoverAttempt {
  if (!isByMirror(record)) return done;
  const found = await to.settings();
  if (!found.ok) return found;
  const planned = settingsOfLeg(record).to;
  const opened = openedSettings(found.value ?? planned, planned);
  const isFinalDue = hasReached(record, 'keep') && !endsWithInterest(record);
  const lacksFinal = isFinalDue && isMadeBy(record.id, opened);
  return to.update(lacksFinal ? finalSettings(opened, settingsIn(record.wanted)) : opened);
}

/**
 * Looks for the copy of the current leg. A server that has restarted may not run its replica of a new mirror either, which
 * leaves an R2 mirror without a leader. Such a copy is sent its own settings first.
 */
export async function findCopy(context: HandoverContext): HandoverAttempt<SeenStream | null> {
  const { to } = context;
  const found = await to.find();
  const isSilent = !found.ok && found.error.kind === 'request' && found.error.failure.kind === 'silent';
  return isSilent && (await startReplicas(context)) ? to.find() : found;
}

/**
 * Sends the copy its own settings, which starts a replica that a server does not run. Resolves with whether they were taken.
 * If that server responds first, a mirror gets its planned settings. Servers refuse those for any stream but such a mirror.
 */
export async function startReplicas(context: HandoverContext): Promise<boolean> {
  const { to, record } = context;
  const read = await to.settings();
  const own = read.ok ? (read.value ?? (isByMirror(record) ? plannedMirror(context) : null)) : null;
  return own !== null && isMadeBy(record.id, own) && (await to.update(ownSettings(own))).ok;
}

/** Waits until the stream that has taken over is in sync on all its servers, and they all have its settings and messages. */
export async function wholeSuccessor(context: HandoverContext): HandoverAttempt<SeenStream> {
  // The next request shows whether this has helped.
  await repeatSettings(context);
  const settled = await context.to.settled();
  if (!settled.ok) return settled;
  // A server that was down until now has missed the update.
  const repeated = await repeatSettings(context);
  const refilled = repeated.ok ? await context.to.refilled(settled.value, context.record.startedAt) : repeated;
  return refilled.ok ? settled : refilled;
}
