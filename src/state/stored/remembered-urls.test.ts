import { describe, expect, it } from 'vitest';
import { withMemoryFallback, type PreferenceStorage } from '#lib/storage.ts';
import { forgetUrl, lastUrls, rememberedUrls, rememberUrls } from './remembered-urls.ts';

const blocked = () =>
  withMemoryFallback(() => {
    throw new DOMException('blocked', 'SecurityError');
  });

function shelfWith(text: string): PreferenceStorage {
  const shelf = blocked();
  shelf.set('conclave.urls', text);
  return shelf;
}

describe('remembered URLs', () => {
  it('are newest first, without duplicates and at most eight, even if storage is blocked', () => {
    const shelf = blocked();
    for (let i = 0; i < 10; i += 1) rememberUrls([`ws://n${String(i)}:1`], shelf);
    rememberUrls(['ws://n5:1'], shelf);
    expect(rememberedUrls(shelf)[0]).toBe('ws://n5:1');
    expect(rememberedUrls(shelf)).toHaveLength(8);
    forgetUrl('ws://n5:1', shelf);
    expect(rememberedUrls(shelf)).not.toContain('ws://n5:1');
  });

  it.each(['', 'no json', '{"a":1}', '[1]'])('are empty when the storage contains %j', (text) => {
    expect(rememberedUrls(shelfWith(text))).toEqual([]);
  });
});

it('offers all URLs of the latest sign-in, and none of another cluster or that was forgotten', () => {
  const shelf = shelfWith('["ws://old:1","ws://older:1"]');
  expect(lastUrls(shelf)).toEqual(['ws://old:1']);
  rememberUrls(['ws://n1:1', 'ws://n2:1', 'ws://n3:1'], shelf);
  forgetUrl('ws://n2:1', shelf);
  expect(lastUrls(shelf)).toEqual(['ws://n1:1', 'ws://n3:1']);
});
