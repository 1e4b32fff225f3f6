import type { Diary } from './diary';
import type { Trouble } from './troubles';

/** Why the servers' figures cannot show a trouble, or `null` if they can. The manual lists the same cases. */
export function whyUnrevealed(diary: Diary, trouble: Trouble): string | null {
  return null;
}
