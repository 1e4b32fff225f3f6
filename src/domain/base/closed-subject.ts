/** A closed stream listens on a subject with this prefix alone, to which no application publishes. */
const closedPrefix = '$CONCLAVE.CLOSED.';

/** `token` must be unique, because streams of one account in different domains would otherwise share a subject. */
export const closedSubject = (token: string) => closedPrefix + token;

export function isClosed(subjects: readonly string[]): boolean {
  return subjects.length === 1 && subjects.every((subject) => subject.startsWith(closedPrefix));
}
