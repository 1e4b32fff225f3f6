import { clsx } from 'clsx';
import { useLayoutEffect } from 'react';
import { useFrame } from '#state/frame.ts';
import { RunsButton } from '#app/runs/runs-button.tsx';
import { Content } from '#app/shell/content.tsx';
import { Crumbs } from '#app/shell/crumbs.tsx';
import { Freshness } from '#app/shell/freshness.tsx';
import { RespondingServers } from '#app/shell/responding-servers.tsx';
import { useRouteInfo } from '#app/shell/route-info.ts';
import { useRouteAnnouncer, useTabStatus } from '#app/shell/tab-status.ts';
import { FrameBanner } from './frame-banner.tsx';
import { FrameTabs } from './frame-tabs.tsx';

/** The console's pages inside a host. Navigation is the host's, unless it asks for ours. */
export function FrameShell() {
  const { chrome = 'none', autoHeight = false } = useFrame() ?? {};
  const { rest, part } = useRouteInfo();
  useLayoutEffect(() => void document.documentElement.toggleAttribute('data-auto-height', autoHeight), [autoHeight]);
  useTabStatus();
  useRouteAnnouncer();
  return (
    <div className={clsx('flex flex-col', !autoHeight && 'h-dvh')}>
      {chrome === 'full' && <FrameTabs />}
      <FrameBanner />
      {chrome === 'full' && (rest.length > 0 || part !== null) && (
        <div className="hidden shrink-0 px-5 pt-3 sm:block">
          <Crumbs />
        </div>
      )}
      <main
        id="content"
        tabIndex={autoHeight ? -1 : 0}
        className={clsx(
          'outline-none in-data-by-key:not-data-quiet:focus-visible:focus-ring-inset',
          autoHeight ? 'overflow-x-auto' : 'min-h-0 flex-1 overflow-y-auto',
        )}
      >
        <Content />
      </main>
      <footer className="flex shrink-0 flex-wrap items-center justify-between gap-x-4 border-t border-line px-3 py-1 sm:px-5">
        <Freshness />
        <RunsButton />
        <RespondingServers />
      </footer>
      <div id="announcer" aria-live="polite" className="sr-only" />
    </div>
  );
}
