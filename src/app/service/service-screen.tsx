import { Outlet, useLocation } from '@tanstack/react-router';
import { Suspense, useEffect } from 'react';
import { ConnectFrame } from '#pages/connect/connect-frame.tsx';
import { ProblemNotice } from '#pages/connect/problem-notice.tsx';
import type { EngineState } from '#state/engine/engine-client.ts';
import { useEngineState, useStatus } from '#state/engine/use-engine-state.ts';
import { useContextLabel } from '#state/service/served-cluster.ts';
import {
  useAccessDenial,
  useIsClusterGone,
  useIsServiceFull,
  type AccessDenial,
} from '#state/sign-in/service-access.ts';
import { reloadWithInput } from '#state/stored/kept-input.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { UpgradeNotice } from '#widgets/upgrade-notice.tsx';
import { ClusterGone } from '#app/clusters/cluster-gone.tsx';
import { LazyClusterLinks } from '#app/clusters/lazy-parts.tsx';
import { LanguageSwitch } from '#app/shell/language-switch.tsx';
import { Brand } from '#app/shell/logo.tsx';
import { useRouteInfo } from '#app/shell/route-info.ts';
import { ServiceBanners } from './service-banners.tsx';
import { SignIn } from './sign-in.tsx';

type Obstacle = AccessDenial | 'clusterGone' | 'wrongBuild' | 'lost' | 'notConnected';

/** Says why the service shows no cluster. The page keeps reconnecting meanwhile, so this screen ends with its cause. */
export function ServiceScreen() {
  const { t } = useTranslation();
  const state = useEngineState();
  const denial = useAccessDenial();
  const obstacle = useIsClusterGone() ? 'clusterGone' : (denial ?? obstacleOf(state));
  const hasOthers = useContextLabel() !== null;
  const historyOf = obstacle === 'notConnected' ? state.status?.historyOf : undefined;
  const { cluster, screen } = useRouteInfo();
  const isAsked = useLocation({ select: ({ pathname }) => pathname === '/connect' });
  useEffect(() => {
    // The service chooses the cluster, so there is nothing to connect to.
    if (isAsked) location.replace('#/');
  }, [isAsked]);
  if (obstacle === null) return <main aria-busy aria-label={t('ui:loading')} />;
  if (cluster === historyOf && screen === 'activity') return <HistoryAlone />;
  // Other obstacles often pass in a moment. A denial does not, and a hidden form could not take the focus.
  return (
    <div className={denial === null ? 'appear-late' : undefined} data-testid="service-screen" data-state={obstacle}>
      <ConnectFrame mark={<Brand />} settings={<LanguageSwitch />} title={t('service:title')} lead={t('service:lead')}>
        <ObstacleNotice obstacle={obstacle} />
        {historyOf !== undefined && (
          <ButtonLink href={paths.activity(historyOf)} className="self-start">
            {t('service:notConnected.history')}
          </ButtonLink>
        )}
        {obstacle === 'notConnected' && hasOthers && <LazyClusterLinks />}
      </ConnectFrame>
    </div>
  );
}

/** The one screen that needs no connection. The console's navigation would lead to none that works. */
function HistoryAlone() {
  return (
    <div className="flex h-dvh flex-col">
      <ServiceBanners controls={false} />
      <main
        id="content"
        tabIndex={0}
        className="relative min-h-0 flex-1 overflow-y-auto focus-visible:focus-ring-inset"
      >
        <Suspense>
          <Outlet />
        </Suspense>
      </main>
    </div>
  );
}

/** `null` during a normal start. */
function obstacleOf({ wrongBuild, health, status }: EngineState): Obstacle | null {
  if (wrongBuild) return 'wrongBuild';
  if (health === 'silent' || health === 'restarting') return 'lost';
  return status?.identity === null ? 'notConnected' : null;
}

function ObstacleNotice({ obstacle }: { readonly obstacle: Obstacle }) {
  const { t } = useTranslation();
  const problem = useStatus()?.problem ?? null;
  const loss = useIsServiceFull() ? 'full' : 'lost';
  switch (obstacle) {
    case 'clusterGone':
      return <ClusterGone />;
    case 'wrongBuild':
      return <UpgradeNotice onReload={reloadWithInput} />;
    case 'lost':
      return (
        <Notice tone="unknown" announce title={t(`service:${loss}.title`)}>
          {t(`service:${loss}.next`)}
        </Notice>
      );
    case 'notConnected':
      return (
        <>
          <Notice tone="unknown" announce title={t('service:notConnected.title')}>
            {t('service:notConnected.next')}
          </Notice>
          {problem !== null && <ProblemNotice problem={problem} />}
        </>
      );
    case 'revoked':
      return <Notice tone="warn" announce title={t('service:wallRevoked')} />;
    case 'notSignedIn':
    case 'codeRejected':
    case 'signedOut':
    case 'ended':
      return <SignIn denial={obstacle} />;
  }
}
