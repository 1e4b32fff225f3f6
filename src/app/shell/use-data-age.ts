import { useLastResponseAt } from '../../state/engine/use-last-response';
import { formatAge } from '../../text/format';
import { useNow } from '../../ui/use-now';

/** The age of the data on screen, as text. `null`: there is none. */
export function useDataAge(): string | null {
  const asOf = useLastResponseAt();
  const now = useNow();
  return asOf === null ? null : formatAge(Math.max(now - asOf, 0));
}
