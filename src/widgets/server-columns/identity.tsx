import { clsx } from 'clsx';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isResponding } from '#domain/cluster/model/presence.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatDuration, unknownText } from '#text/format.ts';
import { Mark } from '#ui/mark.tsx';
import type { Translate } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { exportedPresence, exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { isUnremarkable, PresenceLabel, presenceTextClass } from '#widgets/presence.tsx';
import type { ServerColumn } from './number-column.tsx';

/** From this round-trip time on, it is shown beside the name (ms). */
const farAway = 250;

export function nameColumn(t: Translate): ServerColumn {
  return {
    id: 'server',
    header: t('servers:server'),
    width: 'minmax(12rem, 3fr)',
    compare: (a, b) => compareNames(a.name, b.name),
    value: {
      server: ({ name }) => name,
      state: ({ presence }) => exportedPresence(presence),
      last_seen: ({ lastSeen }) => exportedTime(lastSeen),
      meta_leader: ({ metaRole }) => (metaRole === 'unknown' ? null : metaRole === 'leader'),
    },
    names: { server: ({ name }) => name },
    namesWidth: ({ presence }) => (isUnremarkable(presence) ? 8 : 136),
    cell: (server) => (
      <span className="flex min-w-0 items-center gap-2">
        <Mark tone={server.mark} label={t(`model:mark.${server.mark}`)} />
        <Name text={server.name} among="server" className="type-strong" />
        {server.metaRole === 'leader' && <Crown />}
        {!isUnremarkable(server.presence) && (
          <span className={clsx('max-w-[calc(100%-3.5rem)] shrink-0 truncate', presenceTextClass(server.presence))}>
            <PresenceLabel presence={server.presence} />
          </span>
        )}
        {isUnremarkable(server.presence) && server.responseTime !== null && server.responseTime >= farAway && (
          <span className="max-w-1/2 shrink-0 truncate text-text-3" title={t('servers:response.help')}>
            {t('servers:response.far', { time: formatDuration(server.responseTime) })}
          </span>
        )}
      </span>
    ),
    total: (servers) => {
      const have = servers.filter(({ presence }) => isResponding(presence)).length;
      if (have === 0 || have === servers.length) return t('ui:table.total');
      return <span className="text-warn-ink">{t('servers:total.partial', { have, of: servers.length })}</span>;
    },
  };
}

/** Shown by default only if the servers belong to several clusters. */
export function clusterColumn(t: Translate, hasSeveral: boolean): ServerColumn {
  const textOf = ({ cluster }: ServerModel) => cluster ?? unknownText;
  return {
    id: 'cluster',
    header: t('servers:cluster'),
    width: 'minmax(5rem, 0.7fr)',
    priority: 2,
    isHidden: !hasSeveral,
    compare: (a, b) => compareNames(textOf(a), textOf(b)),
    value: ({ cluster }) => cluster,
    ...nameCell('cluster', ({ cluster }) => cluster, 'type-mono text-text-2'),
  };
}

/** A version other than the `common` one gets a mark, not just a colour. */
export function versionColumn(t: Translate, common: string | null): ServerColumn {
  return {
    id: 'version',
    header: t('servers:version'),
    width: 'minmax(5rem, 1fr)',
    priority: 3,
    value: ({ version }) => version,
    cell: ({ version }) => {
      const differs = version !== null && version !== common;
      return (
        <span className="flex min-w-0 items-center gap-1.5" title={differs ? t('servers:differs') : undefined}>
          <Name
            text={version ?? unknownText}
            className={differs ? 'type-mono truncate text-warn-ink' : 'type-mono truncate text-text-2'}
          />
          {differs && <Mark tone="warn" size={10} label={t('servers:differs')} />}
        </span>
      );
    },
  };
}

export function tagsColumn(t: Translate, hasTags: boolean): ServerColumn {
  return {
    id: 'tags',
    header: t('servers:tags'),
    width: 'minmax(5rem, 1fr)',
    priority: 4,
    isOptional: true,
    isHidden: !hasTags,
    value: ({ tags }) => tags.join(' '),
    ...nameCell('zone', ({ tags }) => tags.join(' '), 'type-mono text-text-3'),
  };
}
