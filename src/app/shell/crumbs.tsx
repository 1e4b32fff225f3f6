import { useSearch } from '@tanstack/react-router';
import { clsx } from 'clsx';
import { Fragment } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useClusterLabel } from '#state/service/served-cluster.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { crumbsOf, useRouteInfo } from './route-info.ts';
import { useScreens } from './use-screens.ts';

/** The path to the current screen. */
export function Crumbs() {
  const { t } = useTranslation();
  const place = useRouteInfo();
  const row = useCluster();
  // Use the cluster's display name, not its URL key.
  const label = useClusterLabel();
  const name = row?.key === place.cluster ? label : null;
  const search: Readonly<Record<string, unknown>> = useSearch({ strict: false });
  const domain = typeof search['domain'] === 'string' ? search['domain'] : '';
  const crumbs = crumbsOf(place, useScreens().nameOf, {
    clusterName: name,
    domain,
    hasOneAccount: useHasOneAccount(),
  });
  return (
    <nav aria-label={t('shell:breadcrumbs')} className="flex min-w-0 items-center gap-1.5 whitespace-nowrap">
      {crumbs.map(({ text, kind, href }, index) => {
        const last = index === crumbs.length - 1;
        const shown = kind === undefined ? text : <Name text={text} among={kind} />;
        return (
          <Fragment key={`${String(index)} ${text}`}>
            {index > 0 && <span className="hidden text-text-3 sm:inline">/</span>}
            {last || href === null ? (
              <span
                aria-current={last ? 'page' : undefined}
                className={clsx('text-text', kind ? 'flex max-w-max min-w-0 flex-1' : 'truncate sm:shrink-0')}
              >
                {shown}
              </span>
            ) : (
              <a
                href={href}
                className={clsx('hidden text-text-2 hover:text-text sm:flex', kind && 'max-w-max min-w-0 flex-1')}
              >
                {shown}
              </a>
            )}
          </Fragment>
        );
      })}
    </nav>
  );
}
