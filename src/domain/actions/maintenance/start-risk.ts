import type { ServerName } from '../../base/ids';
import type { Finding } from '../../cluster/diagnosis/finding';
import type { Incident } from '../../cluster/diagnosis/incident';

/** The finding, muted or not, because of which this server may not start again. */
export function startRiskOf(incidents: readonly Incident[], server: ServerName | null): Finding | undefined {
  return incidents
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => code === 'operatorJwtExpiring' || code === 'operatorJwtExpired')
    .filter(({ phase, severity }) => phase === 'open' && severity !== 'P3')
    .find(({ subjects, count }) => count > subjects.length || subjects.some(({ name }) => name === server));
}
