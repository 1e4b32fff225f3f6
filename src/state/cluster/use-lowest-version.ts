import { useMemo } from 'react';
import { lowestVersion, type Version } from '#domain/base/version.ts';
import { useServers } from './use-rows.ts';

/** The lowest version among the responding servers. `null`: unknown. */
export function useLowestVersion(): Version | null {
  const servers = useServers().rows;
  return useMemo(() => lowestVersion(servers), [servers]);
}
