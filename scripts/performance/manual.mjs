// @ts-check
/** Writes results into the tables of `docs/reference/performance.md`. */
import { benchTables } from './bench-tables.mjs';
import { knownMisses } from './known-misses.mjs';
import { verifyTables } from './verify-tables.mjs';

/** @typedef {import('./results.mjs').BenchResult} BenchResult */

/** @type {import('./cells.mjs').Tables} */
export const tables = {
  ...benchTables,
  ...verifyTables,
  // This table needs no results, so it is renewed whichever benchmarks have run. The limits stand in the other tables.
  'known misses': [
    ['Result', 'Why it misses its limit'],
    ...Object.values(knownMisses).map(({ what, why }) => [what, why]),
  ],
};

/** A table lies between two comments, the first of which names it. */
export const marked = /(<!-- made by npm run docs:performance: (.+?) -->)[^]*?(<!-- end -->)/g;

/**
 * A table is renewed only if all its results are there, so that none has gaps.
 * @param {string} page
 * @param {readonly BenchResult[]} results
 * @param {import('./cells.mjs').Tables} [layouts]
 * @returns {{ page: string, kept: string[] }} `kept`: each table that stays as it is, and why
 */
export function withResults(page, results, layouts = tables) {
  /** @type {string[]} */
  const kept = [];
  const renewed = page.replace(marked, (old, begin, name, end) => {
    const table = render(layouts[name] ?? [], results);
    if ('text' in table) return `${begin}\n\n${table.text}\n\n${end}`;
    kept.push(`The table "${name}" stays as it is, because there is no result for: ${String(table.missing)}`);
    return old;
  });
  return { page: renewed, kept };
}

/**
 * @param {readonly (readonly import('./cells.mjs').Cell[])[]} rows
 * @param {readonly BenchResult[]} results
 * @returns {{ text: string } | { missing: import('./cells.mjs').Name }}
 */
function render([head = [], ...rows], results) {
  /** @type {import('./cells.mjs').Name | undefined} */
  let missing;
  /** @param {import('./cells.mjs').Cell} cell @returns {string} */
  const textOf = (cell) => {
    if (typeof cell === 'string') return cell;
    if (!('show' in cell)) return cell.map(textOf).join(', ');
    const { name, show } = cell;
    const [first, ...more] = results.filter((result) => result.n > 0 && isNamed(result, name));
    if (first === undefined) missing ??= name;
    return first === undefined ? '' : show([first, ...more]);
  };
  const lines = [head, head.map(() => '---'), ...rows].map((row) => `| ${row.map(textOf).join(' | ')} |`);
  return missing === undefined ? { text: lines.join('\n') } : { missing };
}

/** @param {BenchResult} result @param {import('./cells.mjs').Name} name */
function isNamed(result, name) {
  return typeof name === 'string' ? result.name === name : name.test(result.name);
}
