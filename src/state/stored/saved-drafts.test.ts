import { describe, expect, it } from 'vitest';
import type { PreferenceStorage } from '#lib/storage.ts';
import { draftKeys, forgetDraft, loadSavedDraft, saveDraft } from './saved-drafts.ts';

function memory(): PreferenceStorage & { readonly texts: Map<string, string> } {
  const texts = new Map<string, string>();
  return {
    texts,
    get: (key) => texts.get(key) ?? null,
    set: (key, value) => void texts.set(key, value),
    remove: (key) => void texts.delete(key),
  };
}

describe('a draft', () => {
  it('is stored per cluster, even if two clusters have the same name', () => {
    const shelf = memory();
    const [one, other] = ['a', 'b'].map((store) => draftKeys('edit', 'S', { store, name: 'PROD' }));
    saveDraft(one!.own, { at: 1, drafts: {}, beside: null }, shelf);
    expect(loadSavedDraft(one!.own, shelf)).not.toBeNull();
    expect(loadSavedDraft(other!.own, shelf)).toBeNull();
    expect(loadSavedDraft(other!.released, shelf)).toBeNull();
  });

  it('is stored until it is discarded, with exact integers beyond 2^53', () => {
    const shelf = memory();
    const draft = {
      at: 5,
      drafts: { name: 'S', sources: [{ name: 'O' }] },
      beside: [{ path: ['later'], value: { big: 18_446_744_073_709_551_615n } }],
    };
    saveDraft('one', draft, shelf);
    expect(loadSavedDraft('one', shelf)).toEqual(draft);
    expect(loadSavedDraft('two', shelf)).toBeNull();
    forgetDraft('one', shelf);
    expect(loadSavedDraft('one', shelf)).toBeNull();
  });

  it.each(['', 'null', '7', '[]', '{"at":"x","drafts":{}}', '{"drafts":{}}', '{broken'])(
    'is ignored when the storage contains %s',
    (text) => {
      const shelf = memory();
      saveDraft('one', { at: 1, drafts: {}, beside: null }, shelf);
      const [key = ''] = shelf.texts.keys();
      shelf.set(key, text);
      expect(loadSavedDraft('one', shelf)).toBeNull();
    },
  );
});
