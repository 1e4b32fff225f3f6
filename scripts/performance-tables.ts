/**
 * `npm run docs:performance`: writes the latest results of `npm run bench` into the manual's tables. A row's first cell
 * names its result, or the worst of those called `NAME: …`. A column has the statistic in its head, or else the median.
 * In the table of jobs, each cell has a result of its own, called `ROW, COLUMN`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { root } from './setup/run.ts';
import { formatted, latestResults, statistics } from './test/bench-results.ts';

const pages = ['docs/reference/performance.md', 'docs/internals/benchmarks.md'];
const results = latestResults();
const cellsOf = (row: string) => row.slice(2, -2).split(' | ');

function renewed(row: string, head: string): string {
  const [label = ''] = cellsOf(row);
  const own = results.filter(({ name }) => `${name}: `.toLowerCase().startsWith(`${label}: `.toLowerCase()));
  const [first] = own;
  if (first === undefined) {
    console.log(`There is no result for "${label}", so its row stays as it is.`);
    return row;
  }
  const figures = cellsOf(head.toLowerCase())
    .slice(1)
    .map((column) => statistics.find((statistic) => statistic === column) ?? 'median')
    .map((statistic) => formatted(Math.max(...own.map((result) => result[statistic])), first.unit));
  return `| ${[label, ...figures].join(' | ')} |`;
}

function renewedJob(row: string, head: string): string {
  const cells = cellsOf(row);
  const figures = cellsOf(head).map((column, index) => {
    const result = results.find(({ name }) => name.toLowerCase() === `${cells[0]}, ${column}`.toLowerCase());
    return result === undefined ? cells[index] : formatted(result.median, result.unit);
  });
  return `| ${figures.join(' | ')} |`;
}

function renewedTable(table: string): string {
  const [head = '', rule, ...rows] = table.split('\n');
  const renew = head.startsWith('| Job |') ? renewedJob : renewed;
  return [head, rule, ...rows.map((row) => renew(row, head))].join('\n');
}

for (const page of pages) {
  const file = `${root}/${page}`;
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/^\|.*(\n\|.*)+/gm, renewedTable));
  console.log(`Wrote ${page}. Check that the text beside the tables still holds.`);
}
