import { expect, test } from 'vitest';
import { describeBudget } from './budget.mjs';
import { budgets } from './sizes.mjs';

test.each(/** @type {const} */ (['quick', 'full']))(
  'the budget of the %s run grows with the slowness of the machine',
  (size) => {
    const spent = 2 * budgets[size];
    expect(describeBudget(size, spent, 3)).toMatch(/^Within its budget/);
    expect(describeBudget(size, spent, 1)).toMatch(/^OVER ITS BUDGET/);
  },
);
