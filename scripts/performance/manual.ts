/** Writes results into the tables of `docs/reference/performance.md`. */
import { benchTables } from './bench-tables.ts';
import type { Tables, Cell, Name } from './cells.ts';
import { knownMisses } from './known-misses.ts';
import type { BenchResult } from './results.ts';
import { verifyTables } from './verify-tables.ts';

export const tables: Tables = {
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
 * @returns `kept`: each table that stays as it is, and why
 */
export function withResults(
  page: string,
  results: readonly BenchResult[],
  layouts: Tables = tables,
): { page: string; kept: string[] } {
  const kept: string[] = [];
  const renewed = page.replace(marked, (old, begin, name, end) => {
    const table = render(layouts[name] ?? [], results);
    if ('text' in table) return `${begin}\n\n${table.text}\n\n${end}`;
    kept.push(`The table "${name}" stays as it is, because there is no result for: ${String(table.missing)}`);
    return old;
  });
  return { page: renewed, kept };
}

function render(
  [head = [], ...rows]: readonly (readonly Cell[])[],
  results: readonly BenchResult[],
): { text: string } | { missing: Name } {
  let missing: Name | undefined;
  const textOf = (cell: Cell): string => {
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

function isNamed(result: BenchResult, name: Name) {
  return typeof name === 'string' ? result.name === name : name.test(result.name);
}
