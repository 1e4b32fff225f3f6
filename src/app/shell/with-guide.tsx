import { useNavigate, useSearch } from '@tanstack/react-router';
import { useMemo, type PropsWithChildren } from 'react';
import { lazyComponent } from '#ui/lazy-component.tsx';
import { PageBannerContext } from '#ui/page-banner.ts';
import { loadPageMessages } from '#app/i18n/start.ts';

const loadParts = async () => (await Promise.all([import('./guide-parts.tsx'), loadPageMessages()]))[0];
const IncidentGuide = lazyComponent(async () => (await loadParts()).IncidentGuide);
/** Rendered with every page, so that the guide's code is there before a problem is. */
const RouteBanner = lazyComponent(async () => (await loadParts()).RouteBanner);

/**
 * Gives any page the banner of its problems, and the guide that its address names. The guide stands beside the page, or
 * takes its place where there is no room for both.
 */
export function WithGuide({ children }: PropsWithChildren) {
  const { incident = '', finding = '', domain = '' }: Readonly<Record<string, string>> = useSearch({ strict: false });
  const navigate = useNavigate();
  const isOpen = incident !== '';
  const close = async () => {
    const link = document.querySelector<HTMLElement>('a[aria-current="true"][href*="incident="]');
    const search = (before: object) => ({ ...before, incident: '', finding: '' });
    await navigate({ to: '.', search, replace: true, resetScroll: false });
    // The link is hidden until the page has been rendered without the guide.
    requestAnimationFrame(() => (link?.isConnected === true ? link : document.getElementById('content'))?.focus());
  };
  const banner = useMemo(() => <RouteBanner domain={domain} selected={incident} />, [domain, incident]);
  return (
    <div className={isOpen ? '@container flex h-full' : 'contents'}>
      <div className={isOpen ? 'relative hidden min-w-0 flex-1 overflow-y-auto @5xl:block' : 'contents'}>
        <PageBannerContext value={banner}>{children}</PageBannerContext>
      </div>
      {isOpen && <IncidentGuide incidentId={incident} findingId={finding} onClose={() => void close()} />}
    </div>
  );
}
