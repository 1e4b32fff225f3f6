import { describe, expect, it } from 'vitest';
import { Lazy } from './lazy';

function asked(load: () => Promise<string>) {
  const seen = { loaded: 0, errors: [] as unknown[] };
  const later = new Lazy(
    load,
    () => (seen.loaded += 1),
    (error) => seen.errors.push(error),
  );
  return { later, seen };
}

describe('a lazily loaded value', () => {
  it('is loaded on first use, and only once', async () => {
    let loads = 0;
    const { later, seen } = asked(() => Promise.resolve(String((loads += 1))));
    expect(loads).toBe(0);
    expect(later.get()).toBeNull();
    expect(later.get()).toBeNull();
    await Promise.resolve();
    expect(later.get()).toBe('1');
    expect(seen).toEqual({ loaded: 1, errors: [] });
  });

  it('is retried on the next use if loading failed', async () => {
    let loads = 0;
    const { later, seen } = asked(() =>
      (loads += 1) === 1 ? Promise.reject(new Error('gone')) : Promise.resolve('it'),
    );
    expect(later.get()).toBeNull();
    await new Promise((resolve) => setImmediate(resolve));
    expect(seen).toMatchObject({ loaded: 0, errors: [{ message: 'gone' }] });
    expect(later.get()).toBeNull();
    await new Promise((resolve) => setImmediate(resolve));
    expect(later.get()).toBe('it');
  });
});
