/** Turns rates into numbers of messages for each tick of a timer. */

export const tickMs = 250;
const turn = 2 * Math.PI;

/** A period in seconds, and by how much it changes a rate. */
type Swell = readonly [period: number, share: number];

export const swells: Readonly<Record<'orders' | 'app', readonly Swell[]>> = {
  orders: [
    [530, 0.24],
    [170, -0.14],
    [47, 0.07],
    [19, 0.05],
  ],
  app: [
    [410, -0.25],
    [110, 0.14],
    [29, 0.08],
  ],
};

/** @param rate messages per second; may be less than one per tick */
export function due(rate: number, tick: number, waves: readonly Swell[] = []): number {
  const sentAfter = (ticks: number) => {
    const seconds = (ticks * tickMs) / 1000;
    const ahead = waves.map(([period, share]) => (share * Math.sin((turn * seconds) / period) * period) / turn);
    return Math.floor(rate * ahead.reduce((sum, part) => sum + part, seconds));
  };
  return sentAfter(tick) - sentAfter(tick - 1);
}
