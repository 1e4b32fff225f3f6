import { describe, expect, it } from 'vitest';
import { modelFixture } from '../../../testing/model-fixtures';
import { placed } from '../../../testing/placement';
import { fc, test } from '../../../testing/property';
import { localMs } from '../../base/time';
import { heatLevel, heatLevels, heatOf, heats, maxHeat } from './heat';
import { rateAt, readRates } from './rates';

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

describe('the rate of a stream', () => {
  const { stream } = row('ORDERS_0');
  const key = stream.key;
  const seen = (lastSeq: number, ms: number) => ({
    ...stream,
    asOf: localMs(ms),
    state: { ...stream.state!, lastSeq },
  });

  it('is known from the second reading on', () => {
    const first = readRates(new Map(), [seen(100, 10_000)]);
    expect(rateAt(first, key, localMs(10_000))).toBe(null);
    const second = readRates(first, [seen(600, 15_000)]);
    expect(rateAt(second, key, localMs(15_500))).toBe(100);
  });

  it('drops to zero when polls show no new messages for twice its interval', () => {
    const known = readRates(readRates(new Map(), [seen(100, 10_000)]), [seen(600, 15_000)]);
    expect(rateAt(known, key, localMs(24_000))).toBe(100);
    expect(rateAt(known, key, localMs(26_000))).toBe(0);
  });

  it('is unchanged while the row is, and resets when the stream does', () => {
    const known = readRates(readRates(new Map(), [seen(100, 10_000)]), [seen(600, 15_000)]);
    expect(readRates(known, [seen(600, 15_000)]).get(key)).toBe(known.get(key));
    expect(rateAt(readRates(known, [seen(3, 20_000)]), key, localMs(20_000))).toBe(null);
  });

  it('is unknown for a stream that is not currently reported', () => {
    const known = readRates(new Map(), [seen(100, 10_000)]);
    expect(readRates(known, [{ ...seen(600, 15_000), source: 'remembered' as const }]).has(key)).toBe(false);
    expect(rateAt(new Map(), key, localMs(0))).toBe(null);
  });
});
