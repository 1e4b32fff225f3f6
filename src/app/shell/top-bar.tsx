import { useSearch } from '@tanstack/react-router';
import { Fragment } from 'react';
import { useClusterLabel, useContextLabel } from '../../state/served-cluster';
import { useCluster } from '../../state/use-rows';
import { Kbd } from '../../ui/kbd';
import { useTranslation } from '../../ui/translate';
import { LazyClusterSwitch } from '../clusters/lazy-parts';
import { Freshness } from './freshness';
import { RespondingServers } from './responding-servers';
import { crumbsOf, useRouteInfo } from './route-info';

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

function Crumbs() {
  const { t } = useTranslation();
  const place = useRouteInfo();
  const row = useCluster();
  // Use the cluster's display name, not its URL key.
  const label = useClusterLabel();
  const name = row?.key === place.cluster ? label : null;
  const search: Readonly<Record<string, unknown>> = useSearch({ strict: false });
  const domain = typeof search['domain'] === 'string' ? search['domain'] : '';
  const crumbs = crumbsOf(place, (screen) => t(`shell:nav.${screen}`), { clusterName: name, domain });
  return (
    <nav aria-label={t('shell:breadcrumbs')} className="flex min-w-0 items-center gap-1.5 whitespace-nowrap">
      {crumbs.map(({ text, href }, index) => {
        const last = index === crumbs.length - 1;
        return (
          <Fragment key={`${String(index)} ${text}`}>
            {index > 0 && <span className="hidden text-text-3 sm:inline">/</span>}
            {last || href === null ? (
              <span aria-current={last ? 'page' : undefined} className="truncate text-text">
                {text}
              </span>
            ) : (
              <a href={href} className="hidden truncate text-text-2 hover:text-text sm:inline">
                {text}
              </a>
            )}
          </Fragment>
        );
      })}
    </nav>
  );
}
