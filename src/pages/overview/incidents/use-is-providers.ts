import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { useHasProvider } from '#state/sign-in/use-tenant.ts';

/** Whether this page is a tenant's, and the incident is one that only whoever runs the cluster can repair. */
export function useIsProviders(incident: Incident): boolean {
  const [{ kind }] = leadFinding(incident).subjects;
  return useHasProvider() && (kind === 'server' || kind === 'meta' || kind === 'cluster');
}
