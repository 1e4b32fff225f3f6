import { lazy, Suspense, useCallback, useRef, useState } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStreamingLookout } from '#state/stored/streaming-systems.ts';
import { useTranslation } from '#ui/translate.ts';
import { ClusterBand } from '#widgets/cluster-label.tsx';
import { loadPageMessages } from '#app/i18n/start.ts';
import { Banners } from './banners.tsx';
import { Content } from './content.tsx';
import { ErrorBoundary } from './error-boundary.tsx';
import { BottomBar, Sidebar } from './navigation.tsx';
import { PhoneMenu } from './phone-menu.tsx';
import { useRouteInfo } from './route-info.ts';
import { useShortcuts } from './shortcuts.ts';
import { useRouteAnnouncer, useTabStatus } from './tab-status.ts';
import { TopBar } from './top-bar.tsx';
import { useScreens } from './use-screens.ts';

const withMessages = async <Code,>(code: Promise<Code>) => (await Promise.all([code, loadPageMessages()]))[0];

const Palette = lazy(async () => ({ default: (await withMessages(import('./palette.tsx'))).Palette }));
const SavedViews = lazy(async () => ({ default: (await withMessages(import('./saved-views-dialog.tsx'))).SavedViews }));
const ShortcutList = lazy(async () => ({ default: (await withMessages(import('./shortcut-list.tsx'))).ShortcutList }));

type Overlay = 'palette' | 'help' | 'menu' | 'views' | null;

/** The console's layout. */
export function ConsoleShell() {
  const { t } = useTranslation();
  const row = useCluster();
  const wanted = useRouteInfo().cluster;
  const cluster = row?.key ?? wanted ?? '';
  const [overlay, setOverlay] = useState<Overlay>(null);
  const typed = useRef('');
  const close = useCallback(() => {
    typed.current = '';
    setOverlay(null);
  }, []);
  const onPalette = useCallback(() => {
    setOverlay('palette');
  }, []);
  const onHelp = useCallback(() => {
    setOverlay('help');
  }, []);
  const onViews = useCallback(() => {
    setOverlay('views');
  }, []);
  useShortcuts({ cluster, destinations: useScreens().destinations, onPalette, onHelp, onViews, typed });
  useStreamingLookout();
  useTabStatus();
  useRouteAnnouncer();
  return (
    <div className="flex h-dvh">
      <a
        href="#content"
        onClick={skip}
        className="sr-only focus:not-sr-only focus:absolute focus:z-20 focus:bg-panel focus:p-2"
      >
        {t('shell:skip')}
      </a>
      <ClusterBand />
      <Sidebar cluster={cluster} />
      <div className="flex min-w-0 flex-1 flex-col">
        <TopBar onJump={onPalette} onViews={onViews} />
        <Banners controls />
        {/* Its ring is only for keyboard users: browsers would also draw it after the sign-in form is removed. */}
        <main
          id="content"
          tabIndex={0}
          className="relative min-h-0 flex-1 overflow-y-auto overscroll-y-contain outline-none in-data-by-key:not-data-quiet:focus-visible:focus-ring-inset"
        >
          <Content />
        </main>
        <BottomBar cluster={cluster} onMenu={() => setOverlay('menu')} />
      </div>
      <div id="announcer" aria-live="polite" className="sr-only" />
      <ErrorBoundary place={overlay ?? ''} onClose={close}>
        <Suspense>
          {overlay === 'palette' && <Palette cluster={cluster} typed={typed} onClose={close} />}
          {overlay === 'menu' && <PhoneMenu cluster={cluster} onClose={close} onJump={onPalette} onViews={onViews} />}
          {overlay === 'views' && <SavedViews cluster={cluster} onClose={close} />}
          {overlay === 'help' && <ShortcutList onClose={close} />}
        </Suspense>
      </ErrorBoundary>
    </div>
  );
}

/** The hash holds the route, so the browser must not follow this link. */
function skip(event: { preventDefault: () => void }) {
  event.preventDefault();
  document.getElementById('content')?.focus();
}
