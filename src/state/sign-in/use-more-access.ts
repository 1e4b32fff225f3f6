import { paths } from '../../text/paths';
import { useClusterKey } from '../use-page-search';
import { useHasProvider } from './use-tenant';

/** The page that says how to get more access. `null`: that is up to a provider. */
export function useMoreAccessHref(): string | null {
  const key = useClusterKey();
  return useHasProvider() ? null : paths.access(key);
}
