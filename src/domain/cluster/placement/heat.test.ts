import { describe, expect, it } from 'vitest';
import { modelFixture } from '#testing/model-fixtures.ts';
import { placed } from '#testing/placement.ts';
import { fc, test } from '#testing/property.ts';
import { heatLevel, heatLevels, heatOf, heats, maxHeat } from './heat.ts';

const { rows } = placed(modelFixture('oneSilent'));
const row = (name: string) => rows.find(({ stream }) => stream.name === (name as never))!;
const cell = (name: string, server: string) => row(name).cells.find((one) => one.server === (server as never))!;
const at = (name: string, server: string, heat: (typeof heats)[number]) =>
  heatOf(row(name), cell(name, server), heat, () => 7);

describe('heat', () => {
  it("is a replica's lag in messages, lag in entries, bytes, or messages per second", () => {
    expect(at('ORDERS_3', 'n5', 'entries')).toBe(158);
    expect(at('ORDERS_3', 'n5', 'messages')).toBeGreaterThan(1_000);
    expect(at('ORDERS_0', 'n2', 'messages')).toBe(0);
    expect(at('ORDERS_0', 'n2', 'bytes')).toBeGreaterThan(1_000);
    expect(at('ORDERS_0', 'n2', 'rate')).toBe(7);
    expect(at('ORDERS_0', 'n2', 'role')).toBe(null);
  });

  it('is unknown rather than zero for an unresponsive replica', () => {
    for (const heat of heats) expect(at('ORDERS', 'n3', heat)).toBe(null);
  });

  it('maps the largest value to the highest level', () => {
    const maximum = maxHeat(rows, 'bytes', () => null);
    expect(heatLevel(maximum, maximum)).toBe(heatLevels);
    expect(heatLevel(0, maximum)).toBe(0);
    expect(maxHeat(rows, 'rate', () => null)).toBe(0);
  });

  test.prop([fc.nat(), fc.nat(), fc.nat()])('never decreases as the value grows', (a, b, maximum) => {
    const [low, high] = a < b ? [a, b] : [b, a];
    expect(heatLevel(low, maximum)).toBeLessThanOrEqual(heatLevel(high, maximum));
    expect(heatLevel(high, maximum)).toBeLessThanOrEqual(heatLevels);
    expect(heatLevel(low, maximum) === 0).toBe(low === 0);
  });
});
