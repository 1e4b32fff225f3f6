import { currentLeg, hasReached } from '#domain/handovers/course.ts';
import { freshLeg } from '#domain/handovers/record.ts';
import { isMadeBy, openedSettings, takesWrites } from '#domain/handovers/settings.ts';
import { err } from '#lib/result.ts';
import { releaseConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { done } from './site-stream.ts';
import { settingsOfLeg, type Step } from './step.ts';

/**
 * Lets applications use the stream that gives again, and sets the handover back to the start of its leg. The copy
 * stays, so that resuming does not copy all messages again.
 */
export const reopen: Step = async (context) => {
  const { from, to, record } = context;
  if (hasReached(record, 'open')) {
    const copy = await to.find();
    if (!copy.ok) return copy;
    const hasSwitched =
      copy.value !== null && isMadeBy(record.id, copy.value.settings) && takesWrites(copy.value.settings);
    if (hasSwitched) return err({ kind: 'switched' });
  }
  const original = await from.look();
  if (!original.ok) return original;
  const { settings } = original.value;
  const opened = takesWrites(settings) ? done : await from.update(openedSettings(settings, settingsOfLeg(record).from));
  const leg = currentLeg(record);
  const released = opened.ok && leg === 0 ? await releaseConsumers(from, record.consumers) : opened;
  if (!released.ok) return released;
  const step = record.steps.findIndex((one) => one.leg === leg);
  context.note({ ...freshLeg, verifiedTo: record.verifiedTo, step, ...(leg === 0 && { consumers: [] }) });
  return done;
};

/** Succeeds if a leg has a chance again, because its streams have all their replicas. */
export const awaitReplicas: Step = async ({ from, to }) => {
  const original = await from.settled();
  if (!original.ok) return original;
  const copy = await to.settled();
  return copy.ok || copy.error.kind === 'streamGone' ? done : copy;
};

/** Undoes the current leg. In a second leg the old stream is gone, so it is made again with its old settings. */
export const takeBack: Step = async (context) => {
  const reopened = await reopen(context);
  if (!reopened.ok) return reopened;
  const { record } = context;
  const deleted = record.kind === 'convert' ? await deleteCopy(context) : done;
  // A stream that somebody else has made under the copy's name is not this handover's to delete.
  if (!deleted.ok && deleted.error.kind !== 'nameTaken') return deleted;
  const returning = { ...freshLeg, wanted: record.old, isReturning: true, state: 'running' } as const;
  context.note(currentLeg(record) === 0 ? { state: 'takenBack' } : returning);
  return done;
};
