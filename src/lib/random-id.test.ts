import { describe, expect, it, vi } from 'vitest';
import { randomId } from './random-id.ts';

describe('a random ID', () => {
  it('is a single token of 32 hex digits and differs each time', () => {
    const ids = Array.from({ length: 100 }, randomId);
    expect(ids.every((id) => /^[0-9a-f]{32}$/.test(id))).toBe(true);
    expect(new Set(ids).size).toBe(100);
  });

  it('does not need APIs that browsers restrict to secure contexts', () => {
    vi.stubGlobal('crypto', { getRandomValues: <T>(bytes: T) => bytes });
    expect(randomId()).toBe('0'.repeat(32));
    vi.unstubAllGlobals();
  });
});
