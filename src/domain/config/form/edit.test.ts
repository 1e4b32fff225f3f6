import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { fc, test, tries } from '#testing/property.ts';
import { minute } from '#domain/config/schema/duration.ts';
import { streamConfig, streamFields, type StreamConfig } from '#domain/config/stream/fields.ts';
import { draftsOf, type Drafts } from './draft.ts';
import {
  beginEdit,
  conflictsOf,
  editedConfig,
  rebaseEdit,
  resolveConflict,
  typedFields,
  type ConfigEdit,
} from './edit.ts';

type StreamEdit = ConfigEdit<typeof streamFields>;
const opened = streamConfig({ name: 'S', subjects: ['a'], maxAge: 60 * minute, metadata: { ' odd ': 'x' } });
const type = (edit: StreamEdit, drafts: Drafts): StreamEdit => ({ ...edit, drafts: { ...edit.drafts, ...drafts } });
const carried = (edit: StreamEdit, present: StreamConfig) => rebaseEdit(streamFields, edit, present);
const wanted = (edit: StreamEdit) => editedConfig(streamFields, edit).config;
const begun = beginEdit(streamFields, opened);

describe('an edit', () => {
  it('consists of the fields the user typed', () => {
    expect(typedFields(streamFields, begun)).toEqual({});
    expect(typedFields(streamFields, type(begun, { maxAge: '2h' }))).toEqual({ maxAge: '2h' });
    expect(wanted(type(begun, { maxAge: '2h' }))).toEqual({ ...opened, maxAge: 120 * minute });
  });

  it('picks up concurrent changes and keeps the typed text verbatim', () => {
    const present = { ...opened, subjects: ['a', 'b'], maxMsgs: 5 };
    const edit = carried(type(begun, { maxAge: '120m' }), present);
    expect(wanted(edit)).toEqual({ ...present, maxAge: 120 * minute });
    expect(edit.drafts).toMatchObject({ maxAge: '120m', subjects: 'a\nb' });
    expect(typedFields(streamFields, edit)).toEqual({ maxAge: '120m' });
    expect(edit.opened).toBe(opened);
  });

  it('does not restore a value that existed only temporarily', () => {
    const edit = carried(type(begun, { subjects: 'a\nmine' }), { ...opened, subjects: ['a', 'theirs'] });
    expect(wanted(edit).subjects).toEqual(['a', 'theirs', 'mine']);
    expect(wanted(carried(edit, opened)).subjects).toEqual(['a', 'mine']);
  });

  it('is dropped when a concurrent change sets the same value', () => {
    const edit = carried(type(begun, { maxAge: '120m' }), { ...opened, maxAge: 120 * minute });
    expect(typedFields(streamFields, edit)).toEqual({});
  });

  it('that cannot be parsed stays as typed and causes no conflict', () => {
    const present = { ...opened, maxAge: 5 * minute };
    const edit = carried(type(begun, { maxAge: 'long' }), present);
    expect(edit.drafts['maxAge']).toBe('long');
    expect(conflictsOf(streamFields, edit, present)).toEqual([]);
    expect(editedConfig(streamFields, edit).faults).toEqual([{ path: 'maxAge', fault: 'notNumber' }]);
    expect(conflictsOf(streamFields, type(edit, { maxAge: '2h' }), present)).toHaveLength(1);
  });
});

describe('a conflict', () => {
  const present = { ...opened, maxAge: 5 * minute, maxMsgs: 7 };
  const edit = carried(type(begun, { maxAge: '2h' }), present);

  it('is reported with all three values, however often it is checked', () => {
    const conflict = { field: 'maxAge', before: 60 * minute, choices: { typed: 120 * minute, present: 5 * minute } };
    expect(conflictsOf(streamFields, edit, present)).toEqual([conflict]);
    expect(conflictsOf(streamFields, carried(edit, present), present)).toEqual([conflict]);
  });

  it.each([
    ['typed', 120 * minute],
    ['present', 5 * minute],
  ] as const)('is resolved by choosing a side: %s', (side, maxAge) => {
    const settled = resolveConflict(streamFields, edit, present, { field: 'maxAge', side });
    expect(conflictsOf(streamFields, settled, present)).toEqual([]);
    expect(wanted(settled)).toEqual({ ...present, maxAge });
  });

  it('reappears when the field changes again after the choice', () => {
    const settled = resolveConflict(streamFields, edit, present, { field: 'maxAge', side: 'typed' });
    expect(conflictsOf(streamFields, settled, { ...present, maxAge: minute })).toHaveLength(1);
  });
});

const someConfig = anyConfig(streamFields);
const someFields = fc.subarray(Object.keys(streamFields));

test.prop([someConfig, someConfig, someConfig, someFields, someFields], tries(30))(
  'loses no change: a field has the value of whoever changed it, or is a conflict',
  (before, mine, theirs, typed, changed) => {
    const pick = (from: object, fields: readonly string[]) =>
      Object.fromEntries(Object.entries(from).filter(([field]) => fields.includes(field)));
    const valuesOf = (config: StreamConfig) => new Map<string, unknown>(Object.entries(config));
    const present = { ...before, ...pick(theirs, changed) };
    const edit = type(beginEdit(streamFields, before), pick(draftsOf(streamFields, mine), typed));
    const result = carried(edit, present);
    const [own, now, merged] = [valuesOf(wanted(edit)), valuesOf(present), valuesOf(wanted(result))];
    for (const field of Object.keys(streamFields)) {
      if (!typed.includes(field)) expect(merged.get(field)).toEqual(now.get(field));
      else if (!changed.includes(field)) expect(merged.get(field)).toEqual(own.get(field));
    }
    expect(carried(result, present)).toEqual(result);
    expect(wanted(carried(edit, before))).toEqual(wanted(edit));
  },
);
