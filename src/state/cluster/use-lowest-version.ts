import { useMemo } from 'react';
import { lowestVersion, type Version } from '../../domain/base/version';
import { useServers } from './use-rows';

/** The lowest version among the responding servers. `null`: unknown. */
export function useLowestVersion(): Version | null {
  const servers = useServers().rows;
  return useMemo(() => lowestVersion(servers), [servers]);
}
