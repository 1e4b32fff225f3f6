import { supportsRelease, type ServerVersions, type Version } from '#domain/base/version.ts';
import { changesBetween, type ChangeMark, type FieldChange } from '#domain/config/schema/diff.ts';
import { streamFields, type StreamConfig, type StreamField } from './fields.ts';

export type StreamChange = FieldChange<typeof streamFields, StreamField>;

/** Both configurations are effective ones. */
export interface StreamEdit {
  readonly before: StreamConfig;
  readonly after: StreamConfig;
  readonly versions: ServerVersions;
}

const free: ChangeMark = { kind: 'free' };
const deletes: ChangeMark = { kind: 'cannotUndo', why: 'deletesMessages' };

/** The changes in an edit, marked if they are not allowed or irreversible. `removing`: the fields that remove messages. */
export function streamChanges(
  before: StreamConfig,
  after: StreamConfig,
  version: Version | null,
  removing: readonly StreamField[] = [],
): readonly StreamChange[] {
  return changesBetween(streamFields, before, after, (field) => {
    const mark = markOf(field, before, after, version);
    return mark === free && removing.includes(field) ? deletes : mark;
  });
}

function markOf(field: StreamField, before: StreamConfig, after: StreamConfig, version: Version | null): ChangeMark {
  const { edit } = streamFields[field];
  if (edit.kind === 'fixed') return { kind: 'cannotChange', why: edit.why };
  return edit.kind === 'limited' ? limitedMark(field, edit, before, after, version) : free;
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
      return !known || before.retention === 'workqueue' || after.retention === 'workqueue' ? cannot : free;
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
