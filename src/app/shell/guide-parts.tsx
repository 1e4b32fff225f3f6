import { IncidentBanner } from '#pages/overview/incidents/incident-banner.tsx';
import { useCluster } from '#state/cluster/use-rows.ts';
import { concernOf } from './concern-of.ts';
import { useRouteInfo } from './route-info.ts';

export { IncidentGuide } from '#pages/overview/incidents/incident-guide.tsx';

interface RouteBannerProps {
  readonly domain: string;
  readonly selected: string;
}

export function RouteBanner({ domain, selected }: RouteBannerProps) {
  const concern = concernOf(useRouteInfo(), domain);
  const hasProblems = (useCluster()?.problems?.count ?? 0) > 0;
  return hasProblems && concern && <IncidentBanner concern={concern} selected={selected} />;
}
