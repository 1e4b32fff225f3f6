import { describe, expect, it } from 'vitest';
import { consumerConfig, consumerFields } from '#domain/config/consumer/fields.ts';
import { blankDrafts, readDrafts, restoreDrafts } from '#domain/config/form/draft.ts';
import { legacyDraftFields } from '#domain/config/form/saved-edit.ts';
import { minute } from '#domain/config/schema/duration.ts';
import type { ConfigFields } from '#domain/config/schema/field.ts';
import { keyValueFields, objectFields } from '#domain/config/stream/buckets.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import type { PreferenceStorage } from '#lib/storage.ts';
import released from '#testing/first-release/session-storage.json';
import { draftKeys, loadSavedDraft } from './saved-drafts.ts';

const texts = new Map<string, string>(Object.entries(released));
const shelf: PreferenceStorage = {
  get: (key) => texts.get(key) ?? null,
  set: () => undefined,
  remove: () => undefined,
};
const cluster = { store: 'a key of its own', name: 'C1' };

const kept = (what: string, place: string) => {
  const keys = draftKeys(what, place, cluster);
  expect(loadSavedDraft(keys.own, shelf)).toBeNull();
  return loadSavedDraft(keys.released, shelf);
};
const typed = (fields: ConfigFields, drafts: unknown) =>
  readDrafts(fields, restoreDrafts(fields, drafts, blankDrafts(fields))).config;

describe('drafts saved by the first release', () => {
  it.each([
    [
      'stream',
      '\nAPP',
      streamFields,
      { name: 'NEXT', maxBytes: 9_007_199_254_740_993n, subjects: ['next.a', 'next.b.*'] },
    ],
    ['copy', '\nAPP\n\nORDERS\nORDERS', streamFields, { name: 'ORDERS_COPY', subjects: ['copied.orders.>'] }],
    ['consumer', '\nAPP\nJOBS', consumerFields, { durableName: 'night', optStartSeq: 9_007_199_254_740_993n }],
    ['keyValue', '\nAPP', keyValueFields, { name: 'flags', ttl: 60 * minute, history: 7 }],
    ['objects', '\nAPP', objectFields, { name: 'pictures' }],
  ])('for new assets are found under the cluster name: %s', (what, place, fields, expected) => {
    expect(typed(fields, kept(what, place)?.drafts)).toMatchObject(expected);
  });

  it('for an edit show how they differ from the current configuration', () => {
    const orders = streamConfig({ name: 'ORDERS', subjects: ['orders.>', 'returns.>'], replicas: 3 });
    const ofStream = kept('edit', '\nORDERS\nORDERS');
    expect(ofStream?.start).toBeUndefined();
    const differing = legacyDraftFields(streamFields, ofStream?.drafts, orders).map(({ field }) => field);
    expect(differing).toEqual(expect.arrayContaining(['subjects', 'maxAge', 'maxBytes']));
    const worker = consumerConfig({ durableName: 'worker', name: 'worker', ackPolicy: 'explicit', maxDeliver: 3 });
    const ofConsumer = legacyDraftFields(consumerFields, kept('edit consumer', '\nAPP\nJOBS\nworker')?.drafts, worker);
    expect(ofConsumer).toContainEqual(expect.objectContaining({ field: 'maxDeliver', present: 3, typed: 9 }));
  });
});
