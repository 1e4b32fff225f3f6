import { useNavigate, useSearch } from '@tanstack/react-router';
import { lazy, Suspense, type PropsWithChildren } from 'react';
import { useCluster } from '../../state/use-rows';
import { PageBannerContext } from '../../ui/page-banner';
import { loadPageMessages } from '../i18n/start';
import { useRouteInfo } from './route-info';

const loadParts = async () => (await Promise.all([import('./guide-parts'), loadPageMessages()]))[0];
const IncidentGuide = lazy(async () => ({ default: (await loadParts()).IncidentGuide }));
const RouteBanner = lazy(async () => ({ default: (await loadParts()).RouteBanner }));

/**
 * Gives any page the banner of its problems, and the guide that its address names. The guide stands beside the page, or
 * takes its place where there is no room for both.
 */
export function WithGuide({ children }: PropsWithChildren) {
  const { incident = '', finding = '', domain = '' }: Readonly<Record<string, string>> = useSearch({ strict: false });
  const navigate = useNavigate();
  const route = useRouteInfo();
  const hasProblems = (useCluster()?.problems?.count ?? 0) > 0;
  const isOpen = incident !== '';
  const close = async () => {
    const link = document.querySelector<HTMLElement>('a[aria-current="true"][href*="incident="]');
    const search = (before: object) => ({ ...before, incident: '', finding: '' });
    await navigate({ to: '.', search, replace: true, resetScroll: false });
    // The link is hidden until the page has been rendered without the guide.
    requestAnimationFrame(() => (link?.isConnected === true ? link : document.getElementById('content'))?.focus());
  };
  const banner = hasProblems && (route.rest.length > 0 || route.screen === 'meta' || route.screen === 'lag') && (
    <Suspense>
      <RouteBanner route={route} domain={domain} selected={incident} />
    </Suspense>
  );
  return (
    <div className={isOpen ? '@container flex h-full' : 'contents'}>
      <div className={isOpen ? 'relative hidden min-w-0 flex-1 overflow-y-auto @5xl:block' : 'contents'}>
        <PageBannerContext value={banner}>{children}</PageBannerContext>
      </div>
      {isOpen && (
        <Suspense>
          <IncidentGuide incidentId={incident} findingId={finding} onClose={() => void close()} />
        </Suspense>
      )}
    </div>
  );
}
