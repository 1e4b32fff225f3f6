/** Why the command cannot do what it was asked. Printed to the terminal, so it never contains credentials. */
export interface StartFailure {
  /** What is wrong, as one sentence. */
  readonly problem: string;
  /** What to do about it. */
  readonly next: string;
}
