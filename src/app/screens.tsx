import { lazy, useState, type PropsWithChildren, type ReactNode } from 'react';
import { loadPageMessages, loadStreamingMessages } from './i18n/start.ts';

export const AccessPage = screen(async () => (await import('#pages/access/access-page.tsx')).AccessPage);
export const AccountPage = screen(async () => (await import('#pages/accounts/account-page.tsx')).AccountPage);
export const AccountsPage = screen(async () => (await import('#pages/accounts/accounts-page.tsx')).AccountsPage);
export const ClientsPage = screen(async () => (await import('#pages/clients/clients-page.tsx')).ClientsPage);
export const ActivityPage = screen(async () => (await import('#pages/activity/activity-page.tsx')).ActivityPage);
export const OverviewPage = screen(async () => (await import('#pages/overview/overview-page.tsx')).OverviewPage);
export const MetaPage = screen(async () => (await import('#pages/meta/meta-page.tsx')).MetaPage);
export const ServersPage = screen(async () => (await import('#pages/servers/servers-page.tsx')).ServersPage);
export const ServerPage = screen(async () => (await import('#pages/servers/server-page.tsx')).ServerPage);
export const PlacementPage = screen(async () => (await import('#pages/placement/placement-page.tsx')).PlacementPage);
export const TopologyPage = screen(async () => (await import('#pages/topology/topology-page.tsx')).TopologyPage);
export const FailureImpactPage = screen(
  async () => (await import('#pages/failure-impact/failure-impact-page.tsx')).FailureImpactPage,
);
export const LagPage = screen(async () => (await import('#pages/lag/lag-page.tsx')).LagPage);
export const StreamsPage = screen(async () => (await import('#pages/streams/streams-page.tsx')).StreamsPage);
export const BucketsPage = screen(async () => (await import('#pages/buckets/buckets-page.tsx')).BucketsPage);
export const ConsumerPage = screen(async () => (await import('#pages/streams/consumer-page.tsx')).ConsumerPage);
export const ConsumersPage = screen(async () => (await import('#pages/consumers/consumers-page.tsx')).ConsumersPage);
export const FailuresPage = screen(
  async () => (await import('#pages/streams/failures/failures-page.tsx')).FailuresPage,
);
export const ExpectedPage = screen(async () => (await import('#pages/expected/expected-page.tsx')).ExpectedPage);
export const ReportPage = screen(async () => (await import('#pages/report/report-page.tsx')).ReportPage);
export const StreamPage = screen(async () => (await import('#pages/streams/stream-page.tsx')).StreamPage);
export const StreamingPage = screen(async () => {
  const [page] = await Promise.all([import('#pages/streaming/streaming-page.tsx'), loadStreamingMessages()]);
  return page.StreamingPage;
});

/** Loads the screen translations for a wall. */
export const WithTranslations = screen(() => Promise.resolve(({ children }: PropsWithChildren) => children));

/**
 * Lazily loads a screen together with its translations. Without `preload`, it appears at least 300 ms after its
 * placeholder, because React spaces them out.
 */
export function screen<Props extends object>(load: () => Promise<(props: Props) => ReactNode>) {
  const loaded: { component?: (props: Props) => ReactNode } = {};
  const preload = async () => {
    [loaded.component] = await Promise.all([load(), loadPageMessages()]);
    return { default: loaded.component };
  };
  const OnDemand = lazy(async () => {
    // Not in the task that renders, because adding the links to its many files takes as long again.
    if ('scheduler' in window) await scheduler.postTask(() => undefined);
    return preload();
  });
  function Screen(props: Props) {
    // Chosen once, because a different component would lose its state.
    const [Component] = useState(() => loaded.component ?? OnDemand);
    return <Component {...props} />;
  }
  return Object.assign(Screen, { preload });
}
