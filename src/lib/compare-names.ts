const collator = new Intl.Collator('en', { numeric: true });

/** Natural order, `n2` before `n10`. The same in every language, so that a row keeps its place when the language changes. */
export function compareNames(a: string, b: string): number {
  return collator.compare(a, b);
}
