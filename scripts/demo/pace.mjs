// @ts-check
/** Turns rates into numbers of messages for each tick of a timer. */

export const tickMs = 250;
const turn = 2 * Math.PI;

/** @typedef {readonly [period: number, share: number]} Swell a period in seconds, and by how much it changes a rate */

/** @type {Readonly<Record<'orders' | 'app', readonly Swell[]>>} */
export const swells = {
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

/**
 * @param {number} rate messages per second; may be less than one per tick
 * @param {number} tick
 * @param {readonly Swell[]} [waves]
 */
export function due(rate, tick, waves = []) {
  /** @param {number} ticks */
  const sentAfter = (ticks) => {
    const seconds = (ticks * tickMs) / 1000;
    const ahead = waves.map(([period, share]) => (share * Math.sin((turn * seconds) / period) * period) / turn);
    return Math.floor(rate * ahead.reduce((sum, part) => sum + part, seconds));
  };
  return sentAfter(tick) - sentAfter(tick - 1);
}
