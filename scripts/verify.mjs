// @ts-check
/** `npm run verify`: runs the parts of `verify/parts.mjs`, and keeps their results. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { ensureDependencies } from './setup/dependencies.mjs';
import { startCpuMeter } from './test/costs.mjs';
import { slowness } from './test/machine-speed.mjs';
import { PartInputs } from './verify/inputs.mjs';
import { provide } from './verify/needs.mjs';
import { overdueParts, partsNamed } from './verify/order.mjs';
import { parts } from './verify/parts.mjs';
import { keepResult, readResults } from './verify/results.mjs';
import { runPart } from './verify/run-part.mjs';
import { expectedSeconds, inOrder, placesFor, runSideBySide } from './verify/schedule.mjs';

const usage = `npm run verify -- [name…] [--changed] [--minutes N] [--list] [-- arguments for the test runner]
Without a name: every part that has not passed on the product as it is now.
--changed: only the parts that have not passed since their tests or the source that they guard changed.
--minutes: only the parts that fit, the longest overdue first.`;

const results = readResults();
const inputs = new PartInputs();
try {
  const request = readRequest(process.argv.slice(2));
  if (request.isList) list(request.chosen);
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
  const isOnlyDue = values.changed === true || (positionals.length === 0 && values.list !== true);
  const unnamed = all.filter((name) => !(isOnlyDue && parts[name]?.isOnlyByName));
  const named = positionals.length > 0 ? partsNamed(all, positionals) : unnamed;
  const chosen = (isOnlyDue ? dueAmong(named, values.changed === true) : named).flatMap((name) => {
    const part = parts[name];
    const isOtherMode = mode !== undefined && (part?.env?.['CONCLAVE_MODE'] ?? mode) !== mode;
    return part === undefined || isOtherMode
      ? []
      : [{ name, part, load: part.load, seconds: results[name]?.seconds ?? 0 }];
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

/** @param {ReturnType<typeof readRequest>['chosen']} chosen */
function list(chosen) {
  for (const { name, part } of chosen) {
    const last = results[name];
    const when = last && `${last.at.slice(0, 10)} in ${minutesOf(last.seconds)}`;
    const due = !part.isOnlyByName && dueAmong([name], true).length > 0 ? '; due' : '';
    console.log(`${name}: ${last ? `${last.result} on ${when}` : 'never run'}${due}\n    ${part.what}`);
  }
  printEstimate(inOrder(chosen, false));
}

/** @param {ReturnType<typeof readRequest>} request */
async function verify({ chosen, filters, endsAt }) {
  if (chosen.length === 0) return console.log('Nothing is due.');
  await ensureDependencies();
  // A filtered or shortened run says nothing about the whole part.
  const isWhole =
    filters.length === 0 && !Object.keys(process.env).some((key) => /^CONCLAVE_.*(MINUTES|POLLS|MESSAGES)$/.test(key));
  // Taken before the builds, so that a part stays due if its source is edited during the run.
  const queue = inOrder(chosen, endsAt < Infinity).map((job) => ({
    ...job,
    fingerprints: inputs.fingerprintsOf(job.name, job.part),
  }));
  const fits = (/** @type {{ seconds: number }} */ { seconds }) => Date.now() + seconds * 1000 < endsAt;
  printEstimate(queue.filter(fits));
  // Compilers must not run beside servers. If something cannot be had, the parts that need it say so.
  for (const { part } of queue.filter(fits)) await provide(part.needs).catch(() => null);

  const cpuMinutes = startCpuMeter();
  /** @type {Record<'passed' | 'failed' | 'out of time', string[]>} */
  const ended = { passed: [], failed: [], 'out of time': [] };
  await runSideBySide(queue, places(), async (job) => {
    const { name, part, fingerprints } = job;
    if (!fits(job)) return void ended['out of time'].push(name);
    console.log(`\n== ${name}: ${part.what}`);
    // The output of one among several parts is printed in one piece, when it ends.
    /** @type {string[]} */
    const output = [];
    const say = queue.length === 1 ? console.log : (/** @type {string} */ line) => output.push(line);
    const { result, seconds } = await runPart(name, part, { filters, endsAt, say });
    console.log([`\n== ${name}: ${result} after ${minutesOf(seconds)}`, ...output].join('\n'));
    ended[result].push(name);
    if (isWhole && result !== 'out of time')
      keepResult(name, { result, at: new Date().toISOString(), seconds, ...fingerprints });
  });

  const cpu = `${Math.round(cpuMinutes())} CPU minutes on ${availableParallelism()} cores`;
  console.log(`\nThe run took ${minutesOf(process.uptime())}. Its parts needed ${cpu}.`);
  for (const [result, names] of Object.entries(ended))
    if (names.length > 0) console.log(`${names.length} ${result}: ${names.join(', ')}`);
  process.exitCode = ended.failed.length === 0 ? 0 : 1;
}

/** @param {readonly import('./verify/schedule.mjs').Job[]} jobs */
function printEstimate(jobs) {
  console.log(
    `Parts: ${jobs.length}. By their last times, they take at least ${minutesOf(expectedSeconds(jobs, places()))}.`,
  );
}

function places() {
  return placesFor(availableParallelism(), slowness());
}

/** @param {number} seconds */
function minutesOf(seconds) {
  return `${Math.ceil(seconds / 60)} min`;
}
