import { describe, expect, it } from 'vitest';
import { withMemoryFallback } from '#lib/storage.ts';
import { dismissedIds, dismissId } from './dismissed.ts';

const blocked = () =>
  withMemoryFallback(() => {
    throw new DOMException('blocked', 'SecurityError');
  });

describe('dismissed items', () => {
  it('are remembered without duplicates, newest first, up to 200', () => {
    const shelf = blocked();
    for (let number = 0; number < 210; number += 1) dismissId(`a${String(number)}`, shelf);
    expect(dismissId('a100', shelf).slice(0, 2)).toEqual(['a100', 'a209']);
    expect(dismissedIds(shelf)).toHaveLength(200);
  });

  it.each(['', 'no json', '{"a":1}', '[1]'])('are empty when the storage contains %j', (text) => {
    const shelf = blocked();
    shelf.set('conclave.dismissed', text);
    expect(dismissedIds(shelf)).toEqual([]);
  });
});
