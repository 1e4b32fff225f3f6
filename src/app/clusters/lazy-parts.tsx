import { lazyComponent } from '#ui/lazy-component.tsx';

/** These are loaded only if the service has several clusters. */
export const LazyClusterSwitch = lazyComponent(
  async () => (await import('./cluster-switch.tsx')).ClusterSwitch,
  <div className="h-8.5" />,
);
export const LazyClusterLinks = lazyComponent(async () => (await import('./cluster-links.tsx')).ClusterLinks);
