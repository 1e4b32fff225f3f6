// @ts-check
import { budgets } from './sizes.mjs';

/**
 * Says how a run compares with its budget. Exceeding it fails no run, because other programs may have kept the machine busy.
 * @param {keyof typeof budgets} size
 * @param {number} cpuMinutes
 * @param {number} slowness as in `machine-speed.mjs`
 */
export function describeBudget(size, cpuMinutes, slowness) {
  const budget = budgets[size] * slowness;
  const figures = `${cpuMinutes.toFixed(1)} CPU minutes without the installations; the budget at this machine's speed is ${budget.toFixed(1)}.`;
  return cpuMinutes <= budget
    ? `Within its budget: ${figures}`
    : `OVER ITS BUDGET: ${figures} Unless the machine was busy with something else, make tests faster or move them to a cheaper tier.`;
}
