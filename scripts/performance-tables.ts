/** `npm run docs:performance`: writes what `bench` and `verify` last measured on this machine into the manual's tables. */
import { readFileSync, writeFileSync } from 'node:fs';
import { withResults } from './performance/manual.ts';
import { latestResults } from './performance/results.ts';
import { root } from './setup/run.ts';

const file = 'docs/reference/performance.md';
const old = readFileSync(`${root}/${file}`, 'utf8');
const { page, kept } = withResults(old, latestResults());
writeFileSync(`${root}/${file}`, page);
for (const line of kept) console.log(line);
console.log(
  page === old ? `${file} is unchanged.` : `Wrote ${file}. Check that the text beside the tables still holds.`,
);
