// @ts-check
/**
 * Which parts of `verify` run at the same time. Most parts wait for elections, polls and time limits, so several fit on a
 * core. There are places for such parts, and other places for those that keep a core busy. Whenever a place is free, the
 * first part of its kind in the queue starts. A suite has a worker for each core, so it takes all the places of busy
 * parts. A part that measures time has the machine to itself.
 *
 * The places are only an upper limit, because a part that waits can still need half a core. A further part starts only
 * while the cores have time to spare. Without that, checks fail because their own processes are starved.
 */
import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

/** Long enough to span the bursts of a part that starts servers and a browser. */
const watchMs = 15_000;
/** What a part that mostly waits may need. */
const spareCores = 0.7;

/** @typedef {'waiting' | 'busy' | 'suite' | 'alone'} Load */
/** @typedef {{ load: Load, seconds: number }} Job `seconds`: how long it took last time */
/** @typedef {Readonly<Record<'waiting' | 'busy', number>>} Places */

/**
 * With more parts at once, servers that are short of CPU hold elections that no test has asked for.
 * @param {number} cores
 * @param {number} slowness of each, as in `machine-speed.mjs`
 * @returns {Places}
 */
export function placesFor(cores, slowness) {
  const busy = Math.max(1, Math.round(cores / Math.max(1, slowness)));
  return { busy, waiting: busy + 1 };
}

/**
 * Those that run alone come first, because they could otherwise start only at the very end.
 * @template {Job} T
 * @param {readonly T[]} jobs the most urgent first
 * @param {boolean} isTimeLimited if not, all will run, and they end soonest if the longest begin
 * @returns {T[]}
 */
export function inOrder(jobs, isTimeLimited) {
  const isAlone = (/** @type {Job} */ { load }) => Number(load === 'alone');
  return jobs.toSorted((a, b) => isAlone(b) - isAlone(a) || (isTimeLimited ? 0 : b.seconds - a.seconds));
}

/**
 * @template {Job} T
 * @param {readonly T[]} jobs in order
 * @param {Places} places
 * @param {(job: T) => Promise<void>} run
 * @param {() => Promise<boolean>} [hasRoom] watches the machine for a while
 */
export async function runSideBySide(jobs, places, run, hasRoom = hasSpareCores) {
  const queue = [...jobs];
  /** @type {Map<T, Promise<unknown>>} */
  const running = new Map();
  while (queue.length + running.size > 0) {
    const next = nextToStart(queue, [...running.keys()], places);
    if (next === undefined) await Promise.race(running.values());
    else if (running.size === 0 || (await Promise.race([hasRoom(), Promise.all(running.values())]))) {
      queue.splice(queue.indexOf(next), 1);
      const ending = run(next).finally(() => running.delete(next));
      running.set(next, ending);
    }
  }
}

async function hasSpareCores() {
  const idleMs = () => cpus().reduce((sum, { times }) => sum + times.idle, 0);
  const before = idleMs();
  await sleep(watchMs);
  return (idleMs() - before) / watchMs >= spareCores;
}

/**
 * How long `runSideBySide` takes at best: if each job takes as long as last time, and the cores always have room.
 * @param {readonly Job[]} jobs in order
 * @param {Places} places
 */
export function expectedSeconds(jobs, places) {
  const queue = [...jobs];
  /** @type {(Job & { endsAt: number })[]} the next to end first */
  const running = [];
  let now = 0;
  while (queue.length + running.length > 0) {
    const next = nextToStart(queue, running, places);
    if (next === undefined) now = running.shift()?.endsAt ?? now;
    else {
      queue.splice(queue.indexOf(next), 1);
      running.push({ ...next, endsAt: now + next.seconds });
    }
    running.sort((a, b) => a.endsAt - b.endsAt);
  }
  return now;
}

/**
 * The first job of the queue for which a place is free.
 * @template {Job} T
 * @param {readonly T[]} queue
 * @param {readonly Job[]} running
 * @param {Places} places
 * @returns {T | undefined}
 */
function nextToStart(queue, running, places) {
  const count = (/** @type {Load} */ kind) => running.filter(({ load }) => load === kind).length;
  if (count('alone') > 0) return undefined;
  const mayStart = {
    waiting: count('waiting') < places.waiting,
    busy: count('suite') === 0 && count('busy') < places.busy,
    suite: count('suite') + count('busy') === 0,
    alone: running.length === 0,
  };
  return queue.find(({ load }) => mayStart[load]);
}
