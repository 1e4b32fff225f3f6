import { beforeAll, describe, expect, it } from 'vitest';
import { englishTranslator } from '#testing/messages.ts';
import type { Translate } from '#ui/translate.ts';
import { provenanceLabel } from './provenance.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});
const at = new Date(2026, 10, 21, 1, 3, 46, 912).getTime();

describe('the source label of a number', () => {
  it('names the server that reported it, and when', () => {
    expect(provenanceLabel(t, { by: 'n2', at })).toBe('reported by n2 at 01:03:46');
    expect(provenanceLabel(t, { by: '', at })).toBe('reported at 01:03:46');
  });

  it('marks a last known value and includes its date', () => {
    expect(provenanceLabel(t, { by: 'n2', at, isStale: true })).toBe(
      'last known value, reported by n2 at 2026-11-21 01:03:46',
    );
    expect(provenanceLabel(t, { by: '', at, isStale: true })).toBe('last known value, reported at 2026-11-21 01:03:46');
  });

  it('is empty if the number was never reported, and escapes hidden characters in names', () => {
    expect(provenanceLabel(t, { by: 'n2', at: null })).toBe('');
    expect(provenanceLabel(t, { by: 'a\u202Eb', at })).toContain('a\\u202eb');
  });
});
