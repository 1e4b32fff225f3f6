import { closedSubject } from '#domain/base/closed-subject.ts';
import { isMadeBy, takesWrites } from '#domain/handovers/settings.ts';
import { findCopy } from './repeat-settings.ts';
import { stopStep } from './step-error.ts';
import { closingToken, type HandoverContext } from './step.ts';

/** Deletes the copy of the current leg, if this handover has made it and it has never taken writes. */
export async function deleteCopy(context: HandoverContext): Promise<void> {
  const { from, to, record } = context;
  // After a restore that was given up, the meta group can keep the name of a stream that no server has.
  const isNamed = await to.ask(() => to.client.isNamed({ subject: closedSubject(closingToken(record, 'to')) }));
  const isOnlyName = isNamed && (await to.settings()) === null;
  // The copy is read first, because a mirror follows an original that takes writes.
  const copy = isOnlyName ? null : await findCopy(context);
  const original = await from.look();
  if (copy !== null && !isMadeBy(record.id, copy.settings)) stopStep('nameTaken');
  if (copy !== null && (takesWrites(copy.settings) || copy.lastSeq > original.lastSeq)) stopStep('writtenAgain');
  if (copy !== null || isOnlyName) await to.delete(copy);
}
