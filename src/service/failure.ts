/** Why the command cannot do what it was asked. Printed to the terminal, so it never contains credentials. */
export interface StartFailure {
  /** What is wrong, as one sentence. */
  readonly problem: string;
  /** What to do about it. */
  readonly next: string;
}

/** @param origin such as "The context file prod.json" */
export function notUnicode(origin: string): StartFailure {
  return { problem: `${origin} is neither UTF-8 nor UTF-16 with a byte order mark.`, next: 'Save it as UTF-8.' };
}
