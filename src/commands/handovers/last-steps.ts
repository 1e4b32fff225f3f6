/** What becomes of the stream that gives, once another has taken over. */
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { freshLeg } from '#domain/handovers/record.ts';
import { isMadeBy, previousCopySettings, settingsIn, takesWrites, withEdits } from '#domain/handovers/settings.ts';
import { stillClosed } from './close-stream.ts';
import { proveReplaceable } from './come-back-steps.ts';
import { proveSuccessor } from './compare.ts';
import { holdConsumers } from './consumer-steps.ts';
import { endsWithInterest, giveFinalSettings } from './final-settings.ts';
import { wholeSuccessor } from './repeat-settings.ts';
import { stopStep } from './step-error.ts';
import type { HandoverContext, Step } from './step.ts';
import { levelWithOriginal } from './stream-steps.ts';

/** A conversion ends with the previous stream still there. Only a person deletes it. */
export const keepOriginal: Step = async (context) => {
  const { from, to, record } = context;
  const cluster = record.legs.at(-1)?.to.cluster ?? null;
  const isThere = (await from.find()) !== null;
  const successor = await wholeSuccessor(context);
  if (isThere) {
    const original = await stillClosed(context);
    await proveSuccessor(context, original, successor);
    await from.update(previousCopySettings(original.settings, { cluster, stream: to.key }));
  }
  if (endsWithInterest(record)) await giveFinalSettings(context);
};

/** Frees a name, for the second copy of a conversion or for the mirror that an old origin becomes. */
export const deleteOriginal: Step = async (context) => {
  const original = await context.from.find();
  if (original !== null) {
    const successor = await wholeSuccessor(context);
    await (context.record.kind === 'comeBack' ? proveReplaceable : proveTemporary)(context, original, successor);
    await context.save({});
    await stillClosed(context);
    await context.from.delete(original);
  }
  context.note({ ...freshLeg, closedAt: context.record.closedAt });
};

/** The temporary stream must be the one that was compared, and the record must have the original's consumers and settings. */
async function proveTemporary(context: HandoverContext, original: SeenStream, temporary: SeenStream): Promise<void> {
  if (!isMadeBy(context.record.id, temporary.settings)) stopStep('streamGone');
  await proveSuccessor(context, original, temporary);
  if (!takesWrites(temporary.settings)) await levelWithOriginal(context, temporary);
  // An application may have created a consumer since the pause.
  await holdConsumers(context);
  const { old, wanted } = context.record;
  const edited = (text: string) => jsonText(withEdits(settingsIn(text), settingsIn(old), original.settings));
  context.note({ old: edited(old), wanted: edited(wanted) });
}
