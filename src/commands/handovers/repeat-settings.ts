/*
 * A server that crashes around the promotion of a mirror can fail to apply the new settings when it starts again. It then
 * keeps its replica as a mirror, or does not run it at all. The same update, sent once more, mends both.
 * See docs/internals/server-facts.md.
 */
import { hasReached } from '../../domain/handovers/course';
import type { SeenStream } from '../../domain/handovers/plan';
import { finalSettings, isMadeBy, openedSettings, settingsIn } from '../../domain/handovers/settings';
import { done, type HandoverAttempt } from './site-stream';
import { isByMirror, isLastLeg, settingsOfLeg, type HandoverContext } from './step';

/** Sends a promoted mirror its own settings, because a person may have edited it while the run was stopped. */
export async function repeatSettings({ to, record }: HandoverContext): HandoverAttempt {
  if (!isByMirror(record)) return done;
  const found = await to.settings();
  if (!found.ok) return found;
  const planned = settingsOfLeg(record).to;
  const opened = openedSettings(found.value ?? planned, planned);
  const lacksFinal = isLastLeg(record) && hasReached(record, 'delete') && isMadeBy(record.id, opened);
  return to.update(lacksFinal ? finalSettings(opened, settingsIn(record.wanted)) : opened);
}

/** Waits until the stream that has taken over is in sync on all its servers, and gives them all its settings. */
export async function wholeSuccessor(context: HandoverContext): HandoverAttempt<SeenStream> {
  // The next request shows whether this has helped.
  await repeatSettings(context);
  const settled = await context.to.settled();
  // A server that was down until now has missed the update.
  const repeated = settled.ok ? await repeatSettings(context) : settled;
  return repeated.ok ? settled : repeated;
}
