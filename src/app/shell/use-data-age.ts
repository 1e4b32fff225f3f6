import { useLastResponseAt } from '../../state/use-last-response';
import { useNow } from '../../ui/use-now';
import { formatAge } from '../../widgets/format';

/** The age of the data on screen, as text. `null`: there is none. */
export function useDataAge(): string | null {
  const asOf = useLastResponseAt();
  const now = useNow();
  return asOf === null ? null : formatAge(Math.max(now - asOf, 0));
}
