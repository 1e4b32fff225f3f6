// @ts-check
import { basename } from 'node:path';

/**
 * @typedef {object} Step what is used of Playwright's `TestStep`
 * @property {string} title
 * @property {string} category
 * @property {Date} startTime
 * @property {number} duration in ms; -1 if it has not ended
 * @property {{ file: string, line: number }} [location]
 * @property {readonly Step[]} steps
 */

const shown = 5;

/**
 * Where a browser test was when its time ran out. Playwright's own report often says only that it did.
 * @param {{ startTime: Date, steps: readonly Step[] }} result
 * @returns {string[]} a line for each of the last steps that began, apart from hooks
 */
export function lastSteps({ startTime, steps }) {
  return flatten(steps.filter(({ category }) => category !== 'hook'))
    .slice(-shown)
    .map((step) => {
      const began = seconds(step.startTime.getTime() - startTime.getTime());
      const took = step.duration < 0 ? 'never ended' : `took ${seconds(step.duration)}`;
      const place = step.location === undefined ? '' : ` (${basename(step.location.file)}:${step.location.line})`;
      return `at ${began}, ${took}: ${step.title}${place}`;
    });
}

/** @param {readonly Step[]} steps @returns {Step[]} */
const flatten = (steps) => steps.flatMap((step) => [step, ...flatten(step.steps)]);

/** @param {number} ms */
const seconds = (ms) => `${(ms / 1000).toFixed(1)} s`;
