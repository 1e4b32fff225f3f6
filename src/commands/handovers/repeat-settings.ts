/*
 * A server that crashes around the promotion of a mirror can fail to apply the new settings when it starts again. It then
 * keeps its replica as a mirror, or does not run it at all. The same update, sent once more, mends both.
 * See docs/internals/server-facts.md.
 */
import { hasReached } from '#domain/handovers/course.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { finalSettings, isMadeBy, openedSettings, ownSettings, settingsIn } from '#domain/handovers/settings.ts';
import { endsWithInterest } from './final-settings.ts';
import { attempt, stopStep } from './step-error.ts';
import { isByMirror, plannedMirror, settingsOfLeg, type HandoverContext } from './step.ts';

/** Sends a promoted mirror its own settings, because a person may have edited it while the run was stopped. */
export async function repeatSettings({ to, record }: HandoverContext): Promise<void> {
  if (!isByMirror(record)) return;
  const found = await to.settings();
  const planned = settingsOfLeg(record).to;
  const opened = openedSettings(found ?? planned, planned);
  const isFinalDue = hasReached(record, 'keep') && !endsWithInterest(record);
  const lacksFinal = isFinalDue && isMadeBy(record.id, opened);
  await to.update(lacksFinal ? finalSettings(opened, settingsIn(record.wanted)) : opened);
}

/**
 * Looks for the copy of the current leg. A server that has restarted may not run its replica of a new mirror either, which
 * leaves an R2 mirror without a leader. Such a copy is sent its own settings first.
 */
export async function findCopy(context: HandoverContext): Promise<SeenStream | null> {
  const found = await attempt(() => context.to.find());
  if (found.ok) return found.value;
  const isSilent = found.error.kind === 'request' && found.error.failure.kind === 'silent';
  return isSilent && (await startReplicas(context)) ? context.to.find() : stopStep(found.error);
}

/**
 * Sends the copy its own settings, which starts a replica that a server does not run. Resolves with whether they were taken.
 * If that server responds first, a mirror gets its planned settings. Servers refuse those for any stream but such a mirror.
 */
export async function startReplicas(context: HandoverContext): Promise<boolean> {
  const { to, record } = context;
  const read = await attempt(() => to.settings());
  const own = read.ok ? (read.value ?? (isByMirror(record) ? plannedMirror(context) : null)) : null;
  return own !== null && isMadeBy(record.id, own) && (await attempt(() => to.update(ownSettings(own)))).ok;
}

/** Waits until the stream that has taken over is in sync on all its servers, and they all have its settings and messages. */
export async function wholeSuccessor(context: HandoverContext): Promise<SeenStream> {
  // The next request shows whether this has helped.
  await attempt(() => repeatSettings(context));
  const settled = await context.to.settled();
  // A server that was down until now has missed the update.
  await repeatSettings(context);
  await context.to.refilled(settled, context.record.startedAt);
  return settled;
}
