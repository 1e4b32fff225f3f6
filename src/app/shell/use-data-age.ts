import { useLastResponseAt } from '#state/engine/use-last-response.ts';
import { formatAge } from '#text/format.ts';
import { useNow } from '#ui/use-now.ts';

/** The age of the data on screen, as text. `null`: there is none. */
export function useDataAge(): string | null {
  const asOf = useLastResponseAt();
  const now = useNow();
  return asOf === null ? null : formatAge(Math.max(now - asOf, 0));
}
