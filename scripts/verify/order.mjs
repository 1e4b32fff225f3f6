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
 * The parts whose result is not a pass with the present inputs: failures that may have been mended, then those that never
 * ran, then the oldest. One that has failed with these very inputs thus comes last, and does not keep a continued run
 * from the others.
 * @param {Readonly<Record<string, Partial<import('./inputs.mjs').Fingerprints>>>} present by part; only those that count
 * @param {import('./results.mjs').LastRuns} results
 */
export function overdueParts(present, results) {
  /** @param {string} name */
  const isCurrent = (name) => {
    const [last, { guarded, product = last?.product } = {}] = [results[name], present[name]];
    return last !== undefined && last.guarded === guarded && last.product === product;
  };
  /** @param {string} name */
  const rank = (name) => {
    const last = results[name];
    if (last === undefined) return 0;
    return last.result === 'failed' && !isCurrent(name) ? -1 : Date.parse(last.at);
  };
  return Object.keys(present)
    .filter((name) => results[name]?.result !== 'passed' || !isCurrent(name))
    .sort((a, b) => rank(a) - rank(b));
}
