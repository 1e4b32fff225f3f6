import { useState, type ComponentType } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { localMs } from '#domain/base/time.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { NameScope } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { overviewHeadline } from '#text/overview-headline.ts';
import type { Liveness } from '#widgets/wall/liveness.ts';
import type { WallPage, WallSettings } from '#widgets/wall/wall-settings.ts';
import { attentionOf } from './attention.ts';
import { IncidentPicture, titleOf } from './incident-picture.tsx';
import { ClusterPage } from './pages/cluster-page.tsx';
import { ConsumersPage } from './pages/consumers-page.tsx';
import { EventsPage } from './pages/events-page.tsx';
import { FindingsPage } from './pages/findings-page.tsx';
import { LagPage } from './pages/lag-page.tsx';
import type { WallPageProps } from './pages/page-layout.tsx';
import { PlacementPage } from './pages/placement-page.tsx';
import { ServersPage } from './pages/servers-page.tsx';
import { ThroughputPage } from './pages/throughput-page.tsx';
import { VerdictPage } from './pages/verdict-page.tsx';
import { ProblemStrip } from './problem-strip.tsx';
import { PacingContext, useRotation } from './rotation.ts';
import { StalePicture, type LastState } from './stale-picture.tsx';
import { WallHead } from './wall-head.tsx';
import { subjectNames } from './wall-headline.tsx';
import { IsLiveContext, WallMark } from './wall-mark.tsx';
import { WallMessage } from './wall-message.tsx';
import { WallScreen } from './wall-screen.tsx';

const pages: Readonly<Record<WallPage, ComponentType<WallPageProps>>> = {
  verdict: VerdictPage,
  cluster: ClusterPage,
  servers: ServersPage,
  placement: PlacementPage,
  lag: LagPage,
  consumers: ConsumersPage,
  throughput: ThroughputPage,
  findings: FindingsPage,
  events: EventsPage,
};

export interface WallProps {
  readonly settings: WallSettings;
  readonly liveness: Liveness;
  /** What is wrong with the wall itself, one short line each. */
  readonly notices: readonly string[];
}

/** The wall monitor's screen: the rotating pages, unless there is an incident or the data is stale. */
export function Wall(props: WallProps) {
  const { t } = useTranslation();
  const cluster = useCluster();
  // Watched on all pages, so that the servers are still listed when the connection is lost.
  useServers();
  const incidents = useIncidents().rows;
  if (cluster === null) return <WallMessage tone="unknown" title={t('shell:waiting')} lines={props.notices} />;
  return (
    <NameScope rows={incidents} names={subjectNames}>
      <WallOfCluster {...props} cluster={cluster} />
    </NameScope>
  );
}

function WallOfCluster({ settings, liveness, notices, cluster }: WallProps & { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const isKnown = liveness.state !== 'stale' && cluster.link === 'live';
  const isLive = isKnown && liveness.state === 'live';
  const headline = overviewHeadline(t, { ...cluster, stale: isKnown ? null : 'link', now: localMs(useNow()) });
  const { problems, isAlarm } = attentionOf(useIncidents().rows, headline.mark);
  const [worst] = problems;
  const last = useLastState(isLive ? { verdict: headline.verdict, problem: worst ? titleOf(t, worst) : '' } : null);
  const { page, pacing } = useRotation(settings, isAlarm || liveness.state === 'stale');
  const Page = pages[page];
  return (
    <WallScreen
      scale={settings.scale}
      data-testid="wall"
      data-liveness={liveness.state}
      data-page={liveness.state === 'stale' ? 'stale' : isAlarm ? 'incident' : page}
    >
      <IsLiveContext value={isLive}>
        <PacingContext value={pacing}>
          {liveness.state === 'stale' ? (
            <StalePicture liveness={liveness} last={last} />
          ) : isAlarm ? (
            <IncidentPicture headline={headline} problems={problems} liveness={liveness} />
          ) : (
            <>
              <WallHead liveness={liveness}>
                {page !== 'verdict' && <WallMark tone={headline.mark} />}
                {page !== 'verdict' && headline.verdict}
              </WallHead>
              <ProblemStrip problems={problems} />
              <Page cluster={cluster} headline={headline} />
            </>
          )}
        </PacingContext>
      </IsLiveContext>
      {notices.map((notice) => (
        <p key={notice} data-testid="wall-notice" className="shrink-0 bg-warn-tint px-8 py-1.5 text-warn-ink">
          <span className="line-clamp-2 wrap-anywhere portrait:line-clamp-3">{notice}</span>
        </p>
      ))}
    </WallScreen>
  );
}

/** The latest state that was not `null`. */
function useLastState(current: LastState | null): LastState | null {
  const [last, setLast] = useState(current);
  if (current !== null && (current.verdict !== last?.verdict || current.problem !== last.problem)) setLast(current);
  return current ?? last;
}
