import type { ReactNode } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useRowTrends } from '#state/cluster/use-trends.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { isUnremarkable, presenceKey } from '#widgets/presence.tsx';
import { formatRate } from './format-rate.ts';
import { PagedList } from './paged-list.tsx';
import { WallRow } from './wall-row.tsx';

interface ServerListProps {
  /** What to show of a server that is in service. The others say what is wrong instead. */
  readonly describe: (server: ServerModel) => {
    readonly note?: ReactNode;
    readonly value: ReactNode;
    readonly share?: number | undefined;
  };
  readonly className: string;
}

/** All servers, those in trouble first. Peers without a name are listed by their ids, or else counted. */
export function ServerList({ describe, className }: ServerListProps) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const ids = cluster?.summary.unnamedPeers ?? [];
  const unlisted = cluster === null ? 0 : countUnnamedServers(cluster) - ids.length;
  const unnamed = unlisted > 0 ? [...ids, t('wall:servers.unnamed', { servers: unlisted })] : ids;
  const rank = (server: ServerModel) => (isInService(server.presence) ? 1 + Number(server.mark === 'ok') : 0);
  const servers = useServers().rows.toSorted((a, b) => rank(a) - rank(b) || compareNames(a.name, b.name));
  const missing = (name: string, state: ReturnType<typeof presenceKey>) => (
    <WallRow
      key={name}
      testId="wall-server"
      tone={state === 'leaving' || state === 'offline' ? 'busy' : 'unknown'}
      name={<Name text={name} among="server" />}
      isNarrow
      value={t(`model:presence.${state}`)}
      valueTone={state === 'unknown' || state === 'late' ? undefined : 'warn'}
      isHatched={state !== 'unknown' && state !== 'late'}
    />
  );
  const rows = servers.map((server) =>
    isUnremarkable(server.presence) ? (
      <WallRow
        key={server.name}
        testId="wall-server"
        tone={server.mark}
        name={<Name text={server.name} among="server" />}
        isNarrow
        {...describe(server)}
      />
    ) : (
      missing(server.name, presenceKey(server.presence))
    ),
  );
  return <PagedList className={className} rows={[...unnamed.map((peer) => missing(peer, 'neverHeard')), ...rows]} />;
}

/** The narrow list beside a verdict: each server with the messages that it stores as leader. */
export function ServerRates({ isLive = true }: { readonly isLive?: boolean }) {
  const trends = useRowTrends('server');
  return (
    <ServerList
      className="portrait:flex-1 landscape:w-[min(13em,36%)] landscape:shrink-0"
      describe={({ name }) => ({ value: formatRate(isLive ? (trends.get(name)?.rate ?? null) : null) })}
    />
  );
}
