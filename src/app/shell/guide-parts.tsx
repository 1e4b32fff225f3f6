import { IncidentBanner } from '../../pages/overview/incidents/incident-banner';
import { concernOf } from './concern-of';
import type { RouteInfo } from './route-info';

export { IncidentGuide } from '../../pages/overview/incidents/incident-guide';

interface RouteBannerProps {
  readonly route: RouteInfo;
  readonly domain: string;
  readonly selected: string;
}

export function RouteBanner({ route, domain, selected }: RouteBannerProps) {
  const concern = concernOf(route, domain);
  return concern && <IncidentBanner concern={concern} selected={selected} />;
}
