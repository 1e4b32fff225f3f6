const collator = new Intl.Collator('en', { numeric: true });

/** Natural order, `n2` before `n10`. Independent of the UI language, so rows keep their position when it changes. */
export function compareNames(a: string, b: string): number {
  return a === b ? 0 : collator.compare(a, b);
}
