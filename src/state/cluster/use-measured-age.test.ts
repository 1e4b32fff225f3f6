import { describe, expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { AgeMeter } from './use-measured-age.ts';

const hour = 3_600_000;
const poll = (endedAt: number, answered = [serverName('n1')]) => ({ endedAt, answered }) as unknown as RoundModel;
const row = (now: number, ...rounds: RoundModel[]) => ({ now: localMs(now), rounds });
const time = (calendar: number, steady = calendar) => ({ calendar, steady });

describe('the age of the data', () => {
  it('is unknown until a server has responded', () => {
    expect(new AgeMeter().read(row(100, poll(90, [])), time(0))).toBeNull();
  });

  it('grows while models arrive without responses, however far the clocks are apart', () => {
    const meter = new AgeMeter();
    expect(meter.read(row(hour + 300, poll(hour), poll(hour - 4000)), time(0))).toEqual({ asOf: hour, age: 300 });
    const later = row(hour + 5300, poll(hour + 5000, []), poll(hour - 4000));
    expect(meter.read(later, time(5000))).toEqual({ asOf: hour, age: 5300 });
    expect(meter.read(undefined, time(9000))).toEqual({ asOf: hour, age: 9300 });
  });

  it.each([
    ['the machine has slept', time(hour + 20_000, 1000)],
    ['the browser’s clock was set back', time(0, 20_000)],
  ])('is not too low after %s', (_, after) => {
    const meter = new AgeMeter();
    meter.read(row(50, poll(50)), time(hour, 0));
    expect(meter.read(row(50, poll(50)), after)?.age).toBe(20_000);
  });

  it('follows the polls after the engine’s clock was set back', () => {
    const meter = new AgeMeter();
    meter.read(row(hour, poll(hour)), time(0));
    expect(meter.read(row(2000, poll(2000), poll(hour)), time(2000))).toEqual({ asOf: 2000, age: 0 });
    expect(meter.read(row(4000, poll(4000), poll(hour)), time(4000))).toEqual({ asOf: 4000, age: 0 });
  });
});
