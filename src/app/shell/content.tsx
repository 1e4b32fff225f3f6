import { Outlet, useRouterState } from '@tanstack/react-router';
import { Fragment, Suspense, useMemo } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useFlows } from '#state/flows.tsx';
import { NextScreenNote } from '#state/next-screen.tsx';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { TableOriginContext } from '#ui/data-table/table-context.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useHasOneAccount } from '#widgets/one-account.ts';
import { ErrorBoundary } from './error-boundary.tsx';
import { useRouteInfo } from './route-info.ts';

/** Renders the current screen once the model of the cluster in the URL is available. */
export function Content() {
  const { t } = useTranslation();
  const row = useCluster();
  const wanted = useRouteInfo().cluster;
  // The URL changes before the screen does. Without both paths, the previous screen's error would show for the new one.
  const place = useRouterState({
    select: ({ location, resolvedLocation }) => `${location.pathname}\n${resolvedLocation?.pathname ?? ''}`,
  });
  const { CommandHost = Fragment } = useFlows();
  const cluster = row?.key ?? null;
  const isStale = useStaleness() !== null;
  const uniform = useHasOneAccount() ? 'account' : undefined;
  const origin = useMemo(() => ({ cluster, isStale, uniform }), [cluster, isStale, uniform]);
  if (row === null) return <Skeleton label={t('shell:waiting')} lines={8} className="p-5" />;
  if (wanted !== null && wanted !== row.key) return <OtherCluster wanted={wanted} actual={row.key} />;
  return (
    <ErrorBoundary place={place}>
      <Suspense fallback={<Skeleton label={t('ui:loading')} lines={8} className="p-5" />}>
        <TableOriginContext value={origin}>
          <CommandHost>
            <NextScreenNote>
              <Outlet />
            </NextScreenNote>
          </CommandHost>
        </TableOriginContext>
      </Suspense>
    </ErrorBoundary>
  );
}

/** A URL for one cluster never shows the data of another. */
function OtherCluster({ wanted, actual }: { readonly wanted: string; readonly actual: string }) {
  const { t } = useTranslation();
  const shown = literal(actual);
  return (
    <EmptyState
      title={t('shell:otherCluster.title', { wanted: literal(wanted) })}
      action={
        <ButtonLink href={paths.overview(actual)}>{t('shell:otherCluster.action', { actual: shown })}</ButtonLink>
      }
    >
      {t('shell:otherCluster.body', { actual: shown })}
    </EmptyState>
  );
}
