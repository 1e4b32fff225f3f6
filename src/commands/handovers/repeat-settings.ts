/*
 * A server that crashes around the promotion of a mirror can fail to apply the new settings when it starts again. It then
 * keeps its replica as a mirror, or does not run it at all. The same update, sent once more, mends both.
 * See docs/internals/server-facts.md.
 */
import type { SeenStream } from '../../domain/handovers/plan';
import { ownSettings, settingsIn, takesWrites } from '../../domain/handovers/settings';
import type { HandoverAttempt } from './site-stream';
import { isLastLeg, settingsOfLeg, type HandoverContext } from './step';

const isByMirror = ({ record }: HandoverContext) => record.steps.some(({ name }) => name === 'mirror');

/** For a copy that has been opened, and does not have its final settings yet. The next request shows whether it has helped. */
export async function repeatOpening(context: HandoverContext): Promise<void> {
  if (isByMirror(context)) await context.to.update(settingsOfLeg(context.record).to);
}

/** Waits until the stream that has taken over is in sync on all its servers, and gives them all its settings. */
export async function wholeSuccessor(context: HandoverContext): HandoverAttempt<SeenStream> {
  const { to, record } = context;
  if (!isByMirror(context)) return to.settled();
  if (isLastLeg(record)) {
    const found = await to.find();
    if (found.ok && found.value !== null) await repeatOwn(context, found.value);
  } else await repeatOpening(context);
  const settled = await to.settled();
  // A server that was down until now has missed the update.
  const repeated = settled.ok ? await repeatOwn(context, settled.value) : settled;
  return repeated.ok ? settled : repeated;
}

/** The leader's own settings come first, because a person may have edited the stream while the run was stopped. */
function repeatOwn({ to, record }: HandoverContext, { settings }: SeenStream): HandoverAttempt {
  if (takesWrites(settings)) return to.update(ownSettings(settings));
  return to.update(isLastLeg(record) ? settingsIn(record.wanted) : settingsOfLeg(record).to);
}
