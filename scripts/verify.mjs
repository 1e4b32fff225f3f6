// @ts-check
/** `npm run verify`: runs the parts of `verify/parts.mjs`, and keeps their results. */
import { parseArgs } from 'node:util';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { PartInputs } from './verify/inputs.mjs';
import { overdueParts, partsNamed } from './verify/order.mjs';
import { parts } from './verify/parts.mjs';
import { keepResult, readResults } from './verify/results.mjs';
import { runPart } from './verify/run-part.mjs';

const usage = `npm run verify -- [name…] [--changed] [--minutes N] [--list] [-- arguments for the test runner]
Without a name: every part that has not passed on the product as it is now, the longest overdue first.
--changed: only the parts that have not passed since their tests or the source that they guard changed.`;

requireNode();
const results = readResults();
const inputs = new PartInputs();
try {
  const request = readRequest(process.argv.slice(2));
  if (request.isList) request.chosen.forEach(describe);
  else await verify(request);
} catch (error) {
  console.error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`);
  process.exitCode = 2;
}

/** @param {string[]} words */
function readRequest(words) {
  const end = words.includes('--') ? words.indexOf('--') : words.length;
  const { values, positionals } = parseArgs({
    args: words.slice(0, end),
    allowPositionals: true,
    options: { minutes: { type: 'string' }, list: { type: 'boolean' }, changed: { type: 'boolean' } },
  });
  const minutes = Number(values.minutes ?? Infinity);
  if (!(minutes > 0)) throw new Error('--minutes needs a number above 0');
  const mode = process.env['CONCLAVE_MODE'];
  if (![undefined, 'page', 'service'].includes(mode)) throw new Error('CONCLAVE_MODE must be "page" or "service"');
  const all = Object.keys(parts);
  const named = positionals.length > 0 ? partsNamed(all, positionals) : all;
  const isOnlyDue = values.changed === true || (positionals.length === 0 && values.list !== true);
  const chosen = (isOnlyDue ? dueAmong(named, values.changed === true) : named).flatMap((name) => {
    const part = parts[name];
    const isOtherMode = mode !== undefined && (part?.env?.['CONCLAVE_MODE'] ?? mode) !== mode;
    return part === undefined || isOtherMode ? [] : [{ name, part }];
  });
  return { chosen, isList: values.list, filters: words.slice(end + 1), endsAt: Date.now() + minutes * 60_000 };
}

/** @param {readonly string[]} names @param {boolean} isByGuards otherwise any change to the product counts */
function dueAmong(names, isByGuards) {
  const present = Object.entries(parts)
    .filter(([name]) => names.includes(name))
    .map(([name, part]) => {
      const { guarded, product } = inputs.fingerprintsOf(name, part);
      return /** @type {const} */ ([name, isByGuards ? { guarded } : { guarded, product }]);
    });
  return overdueParts(Object.fromEntries(present), results);
}

/** @param {{ name: string, part: import('./verify/parts.mjs').Part }} chosen */
function describe({ name, part }) {
  const last = results[name];
  const when = last && `${last.at.slice(0, 10)} in ${Math.ceil(last.seconds / 60)} min`;
  const due = dueAmong([name], true).length > 0 ? '; due' : '';
  console.log(`${name}: ${last ? `${last.result} on ${when}` : 'never run'}${due}\n    ${part.what}`);
}

/** @param {ReturnType<typeof readRequest>} request */
async function verify({ chosen, filters, endsAt }) {
  await ensureDependencies();
  // A filtered or shortened run says nothing about the whole part.
  const isWhole =
    filters.length === 0 && !Object.keys(process.env).some((key) => /^CONCLAVE_.*(MINUTES|POLLS|MESSAGES)$/.test(key));
  /** @type {Record<'passed' | 'failed' | 'out of time', string[]>} */
  const ended = { passed: [], failed: [], 'out of time': [] };
  for (const { name, part } of chosen) {
    if (Date.now() + (results[name]?.seconds ?? 0) * 1000 >= endsAt) {
      ended['out of time'].push(name);
      continue;
    }
    console.log(`\n== ${name}: ${part.what}`);
    // Taken just before the part, which reads the files as they are then.
    const fingerprints = new PartInputs().fingerprintsOf(name, part);
    const { result, seconds } = await runPart(name, part, { filters, endsAt });
    ended[result].push(name);
    if (isWhole && result !== 'out of time')
      keepResult(name, { result, at: new Date().toISOString(), seconds, ...fingerprints });
  }
  if (chosen.length === 0) console.log('Nothing is due.');
  for (const [result, names] of Object.entries(ended))
    if (names.length > 0) console.log(`${names.length} ${result}: ${names.join(', ')}`);
  process.exitCode = ended.failed.length === 0 ? 0 : 1;
}
