// @ts-check

/**
 * @param {readonly string[]} all names of parts
 * @param {readonly string[]} asked each a part, or what comes before the `/` of several
 * @returns {string[]} throws if one is unknown
 */
export function partsNamed(all, asked) {
  const named = asked.flatMap((name) => {
    const found = all.filter((part) => part === name || part.startsWith(`${name}/`));
    if (found.length === 0) throw new Error(`There is no part "${name}". There are: ${all.join(', ')}`);
    return found;
  });
  return [...new Set(named)];
}

/**
 * The parts that have not passed on this commit: failures that may have been mended, then those that never ran, then the
 * oldest. One that has failed on this very commit thus comes last, and does not keep a continued run from the others.
 * @param {readonly string[]} names
 * @param {import('./results.mjs').LastRuns} results
 * @param {string} commit ends in `+` if the code differs from it
 */
export function overdueParts(names, results, commit) {
  /** @param {string} name */
  const isDone = (name) => results[name]?.result === 'passed' && results[name].commit === commit;
  /** @param {string} name */
  const rank = (name) => {
    const last = results[name];
    if (last === undefined) return 0;
    return last.result === 'failed' && last.commit !== commit ? -1 : Date.parse(last.at);
  };
  return names.filter((name) => commit.endsWith('+') || !isDone(name)).sort((a, b) => rank(a) - rank(b));
}
