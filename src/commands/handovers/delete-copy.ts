import { closedSubject } from '../../domain/handovers/closed-subject';
import { isMadeBy, takesWrites } from '../../domain/handovers/settings';
import { err } from '../../lib/result';
import { namesReply } from '../../wire/ops/handover';
import { findCopy } from './repeat-settings';
import { done, type HandoverAttempt } from './site-stream';
import { closingToken, type HandoverContext } from './step';

/** Deletes the copy of the current leg, if this handover has made it and it has never taken writes. */
export async function deleteCopy(context: HandoverContext): HandoverAttempt {
  const { from, to, record } = context;
  // The copy is read first, because a mirror follows an original that takes writes.
  const [copy, original] = [await findCopy(context), await from.look()];
  if (!original.ok) return original;
  if (!copy.ok) return copy;
  if (copy.value === null) {
    // After a restore that was given up, the meta group can keep the name of a stream that no server has.
    const names = await to.read(
      ['STREAM', 'NAMES'],
      { subject: closedSubject(closingToken(record, 'to')) },
      namesReply,
    );
    if (!names.ok) return names;
    return names.value.includes(to.place.name) ? to.delete() : done;
  }
  const { settings, lastSeq } = copy.value;
  if (!isMadeBy(record.id, settings)) return err({ kind: 'nameTaken' });
  return takesWrites(settings) || lastSeq > original.value.lastSeq ? err({ kind: 'writtenAgain' }) : to.delete();
}
