import { lazy, Suspense } from 'react';
import { ErrorBoundary } from '../shell/error-boundary';

const Switch = lazy(async () => ({ default: (await import('./cluster-switch')).ClusterSwitch }));
const Links = lazy(async () => ({ default: (await import('./cluster-links')).ClusterLinks }));

/** These are loaded only if the service has several clusters. */
export function LazyClusterSwitch({ isCompact }: { readonly isCompact: boolean }) {
  return (
    <ErrorBoundary place="clusters">
      <Suspense fallback={<div className="h-8.5" />}>
        <Switch isCompact={isCompact} />
      </Suspense>
    </ErrorBoundary>
  );
}

export function LazyClusterLinks() {
  return (
    <ErrorBoundary place="clusters">
      <Suspense>
        <Links />
      </Suspense>
    </ErrorBoundary>
  );
}
