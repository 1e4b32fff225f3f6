/** What becomes of the stream that gives, once another has taken over. */
import type { SeenStream } from '#domain/handovers/plan.ts';
import { freshLeg } from '#domain/handovers/record.ts';
import { isMadeBy, previousCopySettings } from '#domain/handovers/settings.ts';
import { err } from '#lib/result.ts';
import { stillClosed } from './close-stream.ts';
import { proveReplaceable } from './come-back-steps.ts';
import { proveSuccessor } from './compare.ts';
import { holdConsumers } from './consumer-steps.ts';
import { endsWithInterest, giveFinalSettings } from './final-settings.ts';
import { wholeSuccessor } from './repeat-settings.ts';
import { done, type HandoverAttempt } from './site-stream.ts';
import type { HandoverContext, Step } from './step.ts';

/** A conversion ends with the previous stream still there. Only a person deletes it. */
export const keepOriginal: Step = async (context) => {
  const found = await context.from.find();
  if (!found.ok) return found;
  const successor = await wholeSuccessor(context);
  if (!successor.ok) return successor;
  const labelled = found.value === null ? done : await labelOriginal(context, successor.value);
  if (!labelled.ok) return labelled;
  return endsWithInterest(context.record) ? giveFinalSettings(context) : done;
};

async function labelOriginal(context: HandoverContext, successor: SeenStream): HandoverAttempt {
  const original = await stillClosed(context);
  if (!original.ok) return original;
  const proved = await proveSuccessor(context, original.value, successor);
  if (!proved.ok) return proved;
  return context.from.update(previousCopySettings(original.value.settings, context.to.place.name));
}

/** Frees a name, for the second copy of a conversion or for the mirror that an old origin becomes. */
export const deleteOriginal: Step = async (context) => {
  const found = await context.from.find();
  if (!found.ok) return found;
  const deleted = found.value === null ? done : await deleteReplaced(context, found.value);
  if (deleted.ok) context.note(freshLeg);
  return deleted;
};

async function deleteReplaced(context: HandoverContext, original: SeenStream): HandoverAttempt {
  const successor = await wholeSuccessor(context);
  if (!successor.ok) return successor;
  const prove = context.record.kind === 'comeBack' ? proveReplaceable : proveTemporary;
  const proved = await prove(context, original, successor.value);
  if (!proved.ok) return proved;
  const saved = await context.save({});
  if (!saved.ok) return saved;
  const unchanged = await stillClosed(context);
  return unchanged.ok ? context.from.delete() : unchanged;
}

/** The temporary stream must be the one that was compared, and the record must have each of the original's consumers. */
async function proveTemporary(context: HandoverContext, original: SeenStream, temporary: SeenStream): HandoverAttempt {
  if (!isMadeBy(context.record.id, temporary.settings)) return err({ kind: 'streamGone' });
  const proved = await proveSuccessor(context, original, temporary);
  if (!proved.ok) return proved;
  // An application may have created a consumer since the pause.
  const held = await holdConsumers(context);
  return held.ok ? done : held;
}
