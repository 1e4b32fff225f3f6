import { closedSubject } from '#domain/base/closed-subject.ts';
import { isMadeBy, takesWrites } from '#domain/handovers/settings.ts';
import { err, ok } from '#lib/result.ts';
import { namesReply } from '#wire/ops/handover.ts';
import { findCopy } from './repeat-settings.ts';
import { done, type HandoverAttempt } from './site-stream.ts';
import { closingToken, type HandoverContext } from './step.ts';

/** Deletes the copy of the current leg, if this handover has made it and it has never taken writes. */
export async function deleteCopy(context: HandoverContext): HandoverAttempt {
  const { from, to, record } = context;
  const isOnlyName = await isAbandonedRestore(context);
  if (!isOnlyName.ok) return isOnlyName;
  // The copy is read first, because a mirror follows an original that takes writes.
  const [copy, original] = [isOnlyName.value ? ok(null) : await findCopy(context), await from.look()];
  if (!original.ok) return original;
  if (!copy.ok) return copy;
  if (copy.value === null) return isOnlyName.value ? to.delete() : done;
  const { settings, lastSeq } = copy.value;
  if (!isMadeBy(record.id, settings)) return err({ kind: 'nameTaken' });
  return takesWrites(settings) || lastSeq > original.value.lastSeq ? err({ kind: 'writtenAgain' }) : to.delete();
}

/** After a restore that was given up, the meta group can keep the name of a stream that no server has. */
async function isAbandonedRestore({ to, record }: HandoverContext): HandoverAttempt<boolean> {
  const names = await to.read(['STREAM', 'NAMES'], { subject: closedSubject(closingToken(record, 'to')) }, namesReply);
  if (!names.ok) return names;
  if (!names.value.includes(to.place.name)) return ok(false);
  const settings = await to.settings();
  return settings.ok ? ok(settings.value === null) : settings;
}
