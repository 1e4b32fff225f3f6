import { useContextLabel } from '../../state/served-cluster';
import { Kbd } from '../../ui/kbd';
import { useTranslation } from '../../ui/translate';
import { LazyClusterSwitch } from '../clusters/lazy-parts';
import { Crumbs } from './crumbs';
import { Freshness } from './freshness';
import { RespondingServers } from './responding-servers';

/** Breadcrumbs, the number of responding servers and the palette button. Without a sidebar, also the cluster switch. */
export function TopBar({ onJump }: { readonly onJump: () => void }) {
  const { t } = useTranslation();
  const hasOthers = useContextLabel() !== null;
  const apple = navigator.userAgent.includes('Mac');
  return (
    <>
      {hasOthers && (
        <div className="shrink-0 px-3 pt-2 sm:px-5 md:hidden">
          <LazyClusterSwitch isCompact />
        </div>
      )}
      <header className="flex h-12 shrink-0 items-center gap-2 border-b border-line px-3 sm:px-5">
        <Crumbs />
        <div className="ml-auto flex shrink-0 items-center gap-2">
          <div className="md:hidden">
            <Freshness />
          </div>
          <RespondingServers />
          <button
            type="button"
            onClick={onJump}
            aria-keyshortcuts="Control+K Meta+K"
            className="type-small hidden h-6 items-center gap-2 rounded-control border border-line px-2 text-text-2 hover:bg-raised sm:flex"
          >
            {t('shell:jump')}
            <Kbd className="border-0">{apple ? '⌘ K' : 'Ctrl K'}</Kbd>
          </button>
        </div>
      </header>
    </>
  );
}
