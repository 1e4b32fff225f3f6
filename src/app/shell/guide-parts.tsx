import { IncidentBanner } from '../../pages/overview/incidents/incident-banner';
import { useCluster } from '../../state/cluster/use-rows';
import { concernOf } from './concern-of';
import { useRouteInfo } from './route-info';

export { IncidentGuide } from '../../pages/overview/incidents/incident-guide';

interface RouteBannerProps {
  readonly domain: string;
  readonly selected: string;
}

export function RouteBanner({ domain, selected }: RouteBannerProps) {
  const concern = concernOf(useRouteInfo(), domain);
  const hasProblems = (useCluster()?.problems?.count ?? 0) > 0;
  return hasProblems && concern && <IncidentBanner concern={concern} selected={selected} />;
}
