// @ts-check
import { existsSync, readFileSync, readdirSync } from 'node:fs';

/** `/proc` clock ticks per second: 100 on every Linux that Node runs on. */
const ticksPerSecond = 100;

/**
 * CPU time used so far by this process and all its descendants, including those that have exited. A test's servers and
 * browsers are children of its worker, so the difference between two readings is the test's cost.
 * @returns {number | undefined} seconds; undefined on systems without `/proc`
 */
export function cpuSeconds() {
  if (!existsSync('/proc/self/stat')) return undefined;
  // Descendants have higher IDs, except just after the IDs have started again from the lowest.
  const processes = readdirSync('/proc').flatMap((entry) =>
    Number(entry) >= process.pid ? (readStat(entry) ?? []) : [],
  );
  /** @param {number} parent @returns {number} */
  const below = (parent) =>
    processes.reduce((sum, child) => (child.parent === parent ? sum + child.ticks + below(child.pid) : sum), 0);
  const own = processes.find(({ pid }) => pid === process.pid)?.ticks ?? 0;
  return (own + below(process.pid)) / ticksPerSecond;
}

/** @param {string} pid @returns {{ pid: number, parent: number, ticks: number } | undefined} undefined if it has just exited */
function readStat(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The program name in parentheses may contain spaces, so fields are counted from the end of it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    // User and system time, for the process itself and its exited children.
    const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
    return { pid: Number(pid), parent: Number(fields[1]), ticks };
  } catch {
    return undefined;
  }
}
