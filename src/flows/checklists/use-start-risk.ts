import type { ServerName } from '../../domain/base/ids';
import type { Finding } from '../../domain/cluster/diagnosis/finding';
import { useIncidents } from '../../state/cluster/use-incidents';

/**
 * The finding, muted or not, because of which this server may not start again. It locks no step, because older servers
 * load a renewed operator JWT only by that very restart.
 */
export function useStartRisk(server: ServerName | null): Finding | undefined {
  return useIncidents()
    .rows.flatMap(({ findings }) => findings)
    .filter(({ code }) => code === 'operatorJwtExpiring' || code === 'operatorJwtExpired')
    .filter(({ phase, severity }) => phase === 'open' && severity !== 'P3')
    .find(({ subjects, count }) => count > subjects.length || subjects.some(({ name }) => name === server));
}
