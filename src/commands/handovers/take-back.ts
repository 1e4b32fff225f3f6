import { currentLeg, hasReached } from '#domain/handovers/course.ts';
import { freshLeg, mayOpenOriginal } from '#domain/handovers/record.ts';
import { isMadeBy, openedSettings, takesWrites } from '#domain/handovers/settings.ts';
import { releaseConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { attempt, stopStep } from './step-error.ts';
import { settingsOfLeg, type Step } from './step.ts';

/**
 * Lets applications use the stream that gives again, and sets the handover back to the start of its leg. The copy
 * stays, so that resuming does not copy all messages again.
 */
export const reopen: Step = async (context) => {
  const { from, to, record } = context;
  if (hasReached(record, 'open')) {
    const copy = await to.find();
    if (copy !== null && isMadeBy(record.id, copy.settings) && takesWrites(copy.settings)) stopStep('switched');
  }
  if (hasReached(record, 'delete') && (await from.find()) === null) stopStep('switched');
  const { settings } = await from.look();
  const mayOpen = mayOpenOriginal(record);
  if (mayOpen && !takesWrites(settings)) await from.update(openedSettings(settings, settingsOfLeg(record).from));
  const leg = currentLeg(record);
  if (leg === 0) await releaseConsumers(from, record.consumers);
  const step = record.steps.findIndex((one) => one.leg === leg);
  const kept = { verifiedTo: record.verifiedTo, closedAt: mayOpen ? null : record.closedAt };
  context.note({ ...freshLeg, ...kept, step, ...(leg === 0 && { consumers: [] }) });
};

/** Succeeds if a leg has a chance again, because its streams have all their replicas. */
export const awaitReplicas: Step = async ({ from, to }) => {
  await from.settled();
  if ((await to.find()) !== null) await to.settled();
};

/** Undoes the current leg. In a second leg the old stream is gone, so it is made again with its old settings. */
export const takeBack: Step = async (context) => {
  await reopen(context);
  const { record } = context;
  const deleted = record.kind === 'convert' ? await attempt(() => deleteCopy(context)) : null;
  // A stream that somebody else has made under the copy's name is not this handover's to delete.
  if (deleted?.ok === false && deleted.error.kind !== 'nameTaken') stopStep(deleted.error);
  const returning = { ...freshLeg, closedAt: record.closedAt, wanted: record.old, isReturning: true };
  if (currentLeg(record) > 0) context.note(returning);
};
