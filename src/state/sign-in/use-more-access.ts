import { paths } from '#text/paths.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useHasProvider } from './use-tenant.ts';

/** The page that says how to get more access. `null`: that is up to a provider. */
export function useMoreAccessHref(): string | null {
  const key = useClusterKey();
  return useHasProvider() ? null : paths.access(key);
}
