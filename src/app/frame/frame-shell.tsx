import { clsx } from 'clsx';
import { useLayoutEffect } from 'react';
import { useFrame } from '../../state/frame';
import { RunsButton } from '../runs/runs-button';
import { Content } from '../shell/content';
import { Crumbs } from '../shell/crumbs';
import { Freshness } from '../shell/freshness';
import { RespondingServers } from '../shell/responding-servers';
import { useRouteInfo } from '../shell/route-info';
import { useRouteAnnouncer, useTabStatus } from '../shell/tab-status';
import { FrameBanner } from './frame-banner';
import { FrameTabs } from './frame-tabs';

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
