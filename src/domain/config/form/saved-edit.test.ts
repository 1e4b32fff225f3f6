import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { fc, test, tries } from '#testing/property.ts';
import { hour, minute } from '#domain/config/schema/duration.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { beginEdit, rebaseEdit } from './edit.ts';
import { legacyDraftFields, readSavedEdit, toSavedEdit } from './saved-edit.ts';

const someConfig = anyConfig(streamFields);

test.prop([someConfig, someConfig, fc.subarray(['maxAge', 'subjects', 'sources', 'metadata'])], tries(30))(
  'a saved edit is unchanged after a reload',
  (opened, other, typed) => {
    const begun = beginEdit(streamFields, opened);
    const drafts = beginEdit(streamFields, other).drafts;
    const changes = Object.fromEntries(typed.map((field) => [field, drafts[field] ?? null]));
    const edit = rebaseEdit(streamFields, { ...begun, drafts: { ...begun.drafts, ...changes } }, opened);
    const kept: unknown = JSON.parse(JSON.stringify(toSavedEdit(streamFields, edit)));
    expect(readSavedEdit(streamFields, kept as ReturnType<typeof toSavedEdit>)).toEqual(edit);
  },
);

describe('a draft without its starting configuration', () => {
  it.each([undefined, null, 'x', {}, { opened: '{}' }, { opened: '{}', base: 7 }, { opened: '{}', base: '{broken' }])(
    'is not restored as an edit: %j',
    (start) => {
      expect(readSavedEdit(streamFields, { drafts: { maxAge: '1h' }, start })).toBeNull();
    },
  );

  it('differs from the current configuration in the typed fields and those others changed since', () => {
    const present = streamConfig({ name: 'S', subjects: ['a', 'theirs'], maxAge: 5 * minute });
    const drafts = { name: 'S', subjects: 'a', maxAge: '1h', maxBytes: 'lots', later: 'unknown' };
    expect(legacyDraftFields(streamFields, drafts, present)).toEqual([
      { field: 'subjects', present: ['a', 'theirs'], typed: ['a'], draft: 'a', isUnread: false },
      { field: 'maxAge', present: 5 * minute, typed: hour, draft: '1h', isUnread: false },
      { field: 'maxBytes', present: 'unlimited', typed: 'unlimited', draft: 'lots', isUnread: true },
    ]);
  });
});
