import type { Collector } from '#collect/collector.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';

/** What was denied or unreadable when no server could be discovered. */
export function detailOf(problem: ConnectProblem['code'], { missing, unread }: Collector): string | null {
  const { latest } = unread;
  if (problem === 'unreadable' && latest !== null) {
    return shorten(`${latest.what} of ${latest.server ?? '?'}: ${latest.reason}`);
  }
  return missing.length === 0 ? null : missing.join(', ');
}

/** The text contains names from the cluster, which may be long. */
function shorten(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}
