import { useContextLabel } from '#state/service/served-cluster.ts';
import { useTopBarExtra } from '#state/top-bar-extra.ts';
import { Kbd } from '#ui/kbd.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ClusterLabel } from '#widgets/cluster-label.tsx';
import { LazyClusterSwitch } from '#app/clusters/lazy-parts.tsx';
import { RunsButton } from '#app/runs/runs-button.tsx';
import { Crumbs } from './crumbs.tsx';
import { Freshness } from './freshness.tsx';
import { HelpLink } from './help-link.tsx';
import { RespondingServers } from './responding-servers.tsx';

const buttonClass =
  'hidden h-7 items-center gap-2 rounded-control px-2 text-text-2 hover:bg-raised hover:text-text sm:flex';

/** Breadcrumbs, the responding servers, the saved views and the palette. Without a sidebar, also the cluster switch. */
export function TopBar({ onJump, onViews }: { readonly onJump: () => void; readonly onViews: () => void }) {
  const { t } = useTranslation();
  const hasOthers = useContextLabel() !== null;
  const extra = useTopBarExtra();
  const apple = navigator.userAgent.includes('Mac');
  return (
    <>
      {hasOthers && (
        <div className="shrink-0 px-3 pt-2 sm:px-5 md:hidden">
          <LazyClusterSwitch isCompact />
        </div>
      )}
      <header className="flex min-h-12 shrink-0 items-center gap-2 border-b border-line px-3 sm:px-6 low:min-h-8">
        {!hasOthers && (
          <span className="flex empty:hidden md:hidden">
            <ClusterLabel />
          </span>
        )}
        <Crumbs />
        <div className="ml-auto flex max-w-full shrink-0 flex-wrap items-center justify-end gap-x-2">
          {extra}
          <RunsButton />
          <Freshness isBrief />
          <RespondingServers />
          <button type="button" onClick={onViews} aria-haspopup="dialog" className={buttonClass}>
            {t('shell:views')}
          </button>
          <button type="button" onClick={onJump} aria-keyshortcuts="Control+K Meta+K" className={buttonClass}>
            {t('shell:jump')}
            <Kbd>{apple ? '⌘ K' : 'Ctrl K'}</Kbd>
          </button>
          <HelpLink />
        </div>
      </header>
    </>
  );
}
