import { compare, type Limit } from '../../base/count';
import type { Version } from '../../base/version';
import { changesBetween, type ChangeMark, type FieldChange } from '../schema/diff';
import { supportsRelease } from '../schema/release';
import { streamFields, type StreamConfig, type StreamField } from './fields';
import { messagesDeletedBy, type StoredData } from './stored-data';

export type StreamChange = FieldChange<typeof streamFields, StreamField>;

const free: ChangeMark = { kind: 'free' };
const deletes: ChangeMark = { kind: 'cannotUndo', why: 'deletesMessages' };

/** The changes in an edit, marked if they are not allowed or irreversible. `stored`: `null` if unknown. */
export function streamChanges(
  before: StreamConfig,
  after: StreamConfig,
  version: Version | null,
  stored: StoredData | null = null,
): readonly StreamChange[] {
  return changesBetween(streamFields, before, after, (field) => {
    const mark = markOf(field, before, after, version);
    return mark === deletes && stored !== null && messagesDeletedBy(field, after, stored) === 0 ? free : mark;
  });
}

function markOf(field: StreamField, before: StreamConfig, after: StreamConfig, version: Version | null): ChangeMark {
  const { edit } = streamFields[field];
  if (edit.kind === 'fixed') return { kind: 'cannotChange', why: edit.why };
  if (edit.kind === 'limited') return limitedMark(field, edit, before, after, version);
  return losesMessages(field, before, after) ? deletes : free;
}

function limitedMark(
  field: StreamField,
  edit: Extract<(typeof streamFields)[StreamField]['edit'], { kind: 'limited' }>,
  before: StreamConfig,
  after: StreamConfig,
  version: Version | null,
): ChangeMark {
  const cannot: ChangeMark = { kind: 'cannotChange', why: edit.why };
  const known = edit.since === undefined || supportsRelease(version, edit.since);
  switch (edit.why) {
    case 'onlyOn':
      return before[field] === true ? cannot : { kind: 'cannotUndo', why: 'staysOn' };
    case 'onlyRemoved':
      return after.mirror === null && known ? { kind: 'cannotUndo', why: 'endsMirror' } : cannot;
    case 'notWorkQueue':
      if (!known || before.retention === 'workqueue' || after.retention === 'workqueue') return cannot;
      return after.retention === 'interest' ? deletes : free;
    case 'sinceRelease':
      return known ? free : cannot;
    case 'identity':
    case 'stored':
    case 'started':
    case 'noEffect':
    case 'whileUnbound':
    case 'otherRequest':
      return cannot;
  }
}

/** A tighter limit applies to existing messages immediately, regardless of `discard`. */
function losesMessages(field: StreamField, before: StreamConfig, after: StreamConfig): boolean {
  if (field === 'maxAge') return tighter(before.maxAge || 'unlimited', after.maxAge || 'unlimited');
  const counts = field === 'maxMsgs' || field === 'maxBytes' || field === 'maxMsgsPerSubject';
  return counts && tighter(before[field], after[field]);
}

function tighter(before: Limit, after: Limit): boolean {
  if (after === 'unlimited' || after <= 0) return false;
  return before === 'unlimited' || before <= 0 || compare(after, before) < 0;
}
