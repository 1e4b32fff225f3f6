import { useMemo, useState } from 'react';
import { isStandalone } from '#domain/actions/maintenance/blockers.ts';
import {
  assetsOf,
  isEmptiedByStop,
  secondFailures,
  type NamedImpact,
} from '#domain/actions/maintenance/stop-impact.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import type { MaintenanceState } from './use-maintenance.ts';

const maxAssetsShown = 20;
const maxFailuresShown = 8;
const row = 'flex min-h-9 flex-wrap items-center gap-x-4 gap-y-1 border-t border-line px-3 py-1 first:border-t-0';

interface StoppingAssetsProps {
  readonly state: MaintenanceState;
  readonly server: ServerModel;
  readonly impact: NamedImpact;
}

/** Names what stops with the server, and what has been moved from this page to avoid that. */
export function StoppingAssets({ state, server, impact: named }: StoppingAssetsProps) {
  const { moved: asked, onMoveSent, cluster, consumers } = state;
  const keys = new Set(assetsOf(named));
  const stops = (one: { readonly key: string }) => keys.has(one.key);
  const impact = { streams: cluster.streams.filter(stops), consumers: consumers.filter(stops) };
  const { t } = useTranslation();
  const key = useClusterKey();
  const [limit, setLimit] = useState(maxAssetsShown);
  const name = { server: literal(server.name) };
  const moved = asked.filter(
    (one) => !impact.streams.includes(one) && !impact.consumers.some(({ stream }) => stream === one.key),
  );
  const streams = [...moved, ...impact.streams];
  const count = streams.length + impact.consumers.length;
  if (count === 0) return null;
  const unavailable = <Status mark="warn" word={t('maintenance:impact.unavailable', name)} />;
  const stopStatus = (stream: StreamModel) =>
    state.decision?.damaged.some((one) => one.key === stream.key) ? (
      <Status mark="warn" word={t('maintenance:impact.fewIntact', name)} />
    ) : isEmptiedByStop(stream) ? (
      <Status mark="crit" word={t('maintenance:impact.emptied')} />
    ) : (
      unavailable
    );
  const movedStatus = ({ replicas }: StreamModel) => {
    const servers = replicas.flatMap((replica) => replica.server ?? []);
    if (servers.includes(server.name)) return <Status mark="busy" word={t('maintenance:state.busy')} />;
    return <Status mark="ok" word={t('maintenance:impact.moved', { servers: formatList(servers.map(literal)) })} />;
  };
  const canMove = isInService(server.presence) && !isStandalone(cluster, server.domain);
  const moveButton = (stream: StreamKey, label: string) => (
    <CommandButton
      command={canMove ? { kind: 'streamMove', stream, from: server.name } : null}
      name={streamPlace(stream).name}
      size="small"
      label={label}
      onSent={() => onMoveSent(stream)}
    />
  );
  return (
    <Panel
      title={t('maintenance:impact.title', name)}
      padding="none"
      right={count > limit && <Button onClick={() => setLimit(count)}>{t('maintenance:impact.all', { count })}</Button>}
    >
      <ul>
        {streams.slice(0, limit).map((stream) => (
          <li
            key={stream.key}
            data-testid="stopping-asset"
            data-name={stream.name}
            data-state={moved.includes(stream) ? 'moved' : 'stops'}
            className={row}
          >
            <a href={paths.stream(key, stream)} className="min-w-32 flex-auto py-0.5 hover:underline">
              <AccountPrefix name={stream.accountName} />
              <Name text={stream.name} className="type-strong" />
            </a>
            <span className="text-text-2">
              {joinFacts([
                `R${String(stream.replicas.length)}`,
                t('maintenance:impact.messages', { messages: formatCount(stream.state?.messages ?? null) }),
                formatBytes(stream.state?.bytes ?? null),
              ])}
            </span>
            {moved.includes(stream) ? movedStatus(stream) : stopStatus(stream)}
            {!moved.includes(stream) && moveButton(stream.key, t('maintenance:impact.move'))}
          </li>
        ))}
        {impact.consumers.slice(0, Math.max(0, limit - streams.length)).map((consumer) => (
          <li
            key={consumer.key}
            data-testid="stopping-asset"
            data-name={consumer.name}
            data-state="stops"
            className={row}
          >
            <a
              href={paths.consumer(key, streamPlace(consumer.stream), consumer.name)}
              className="min-w-32 flex-auto py-0.5 hover:underline"
            >
              <Name text={streamPlace(consumer.stream).name} className="text-text-2" /> /{' '}
              <Name text={consumer.name} className="type-strong" />
            </a>
            <span className="text-text-2">
              {t('maintenance:impact.consumer', { replicas: consumer.replicas.length })}
            </span>
            {unavailable}
            {moveButton(consumer.stream, t('maintenance:impact.moveWithStream'))}
          </li>
        ))}
      </ul>
    </Panel>
  );
}

export function SecondFailures({
  cluster,
  server,
}: {
  readonly cluster: EvacuationCluster;
  readonly server: ServerModel;
}) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const failures = useMemo(() => secondFailures(cluster, server), [cluster, server]);
  if (failures.length === 0) return null;
  return (
    <Panel
      title={t('maintenance:second.title')}
      padding="none"
      {...(failures.length > maxFailuresShown
        ? { meta: t('maintenance:second.worst', { shown: maxFailuresShown }) }
        : {})}
    >
      <ul className="grid grid-cols-[repeat(auto-fit,minmax(11rem,1fr))]">
        {failures.slice(0, maxFailuresShown).map(({ server: other, streams, stopsMeta }) => (
          <li key={other}>
            <a href={paths.whatIf(key, [server.name, other])} className="block px-3 py-2.5 hover:bg-raised">
              <Name text={other} among="server" className="text-text-2" />
              <span className="type-strong block">{t('maintenance:second.streams', { count: streams })}</span>
              {stopsMeta && <span className="text-warn-ink">{t('maintenance:second.meta')}</span>}
            </a>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
