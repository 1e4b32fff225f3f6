import { useCallback, useEffect, useMemo, useState } from 'react';
import type { StreamKey } from '#domain/base/ids.ts';
import {
  failureImpactOf,
  type ConsumerImpacts,
  type FailureImpact,
} from '#domain/cluster/failure-impact/failure-impact.ts';
import type {
  ConsumerModel,
  HealthMark as MarkValue,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { unloadedConsumerCount } from '#domain/cluster/model/tally.ts';
import { useConsumers } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import type { NamedColumn } from '#ui/data-table/column.ts';
import { TableTools } from '#ui/data-table/table-tools.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';

/** Maximum streams whose consumers are requested. Thousands would load the cluster. */
const maxStreamsQueried = 20;

/** An affected consumer. */
interface ConsumerFate {
  readonly consumer: ConsumerModel;
  readonly fate: ConsumerImpactKind;
}

const exported: readonly NamedColumn<ConsumerFate & { readonly stream: StreamModel }>[] = [
  {
    id: 'consumer',
    header: '',
    value: {
      account: ({ stream }) => stream.accountName,
      stream: ({ stream }) => stream.name,
      consumer: ({ consumer }) => consumer.name,
      impact: ({ fate }) => fate,
    },
  },
];

interface ConsumerImpactListProps {
  readonly servers: readonly ServerModel[];
  readonly streams: readonly StreamModel[];
  readonly consequence: FailureImpact;
}

/**
 * Shows the impact on the consumers of streams with replicas on the failed servers. They are requested only while this
 * is shown.
 */
export function ConsumerImpactList({ servers, streams, consequence }: ConsumerImpactListProps) {
  const { t } = useTranslation();
  const { lost } = consequence;
  const concerned = useMemo(() => {
    const gone = new Set(lost);
    const stops = new Set(consequence.streams.stops);
    return streams
      .filter(
        ({ replicas, consumers }) =>
          consumers?.count !== 0 && replicas.some(({ server }) => server && gone.has(server)),
      )
      .toSorted((a, b) => Number(stops.has(b)) - Number(stops.has(a)) || a.name.localeCompare(b.name, 'en'));
  }, [streams, lost, consequence]);
  // Each stream's rows request their own consumers, and hand them up for the export. `null`: not loaded.
  const [fates, setFates] = useState<ReadonlyMap<StreamKey, readonly ConsumerFate[] | null>>(new Map());
  const onFates = useCallback<OfStreamProps['onFates']>(
    (key, own) => setFates((all) => new Map(all).set(key, own)),
    [],
  );
  const listed = concerned.slice(0, maxStreamsQueried);
  const rest = concerned.length - maxStreamsQueried;
  if (concerned.length === 0) return <EmptyState title={t('what-if:consumersNone')} />;
  return (
    <div className="overflow-x-auto bleed">
      <TableTools
        name="affected-consumers"
        label={t('what-if:lists.consumers')}
        rows={listed.flatMap((stream) => fates.get(stream.key)?.map((row) => ({ ...row, stream })) ?? [])}
        columns={exported}
        defaults={null}
        isPartial={rest > 0 || listed.some(({ key }) => fates.get(key) == null)}
      />
      <table className="w-full">
        <caption className="px-3 py-1.5 text-left text-text-2">
          {joinFacts([
            t('what-if:consumersOf', { count: listed.length }),
            rest > 0 ? t('what-if:consumersMore', { count: rest }) : '',
          ])}
        </caption>
        <thead className="type-label text-left text-text-3">
          <tr className="border-y border-line">
            <th scope="col" className="h-8 px-3 font-normal">
              {t('what-if:consumerName')}
            </th>
            <th scope="col" className="px-3 font-normal">
              {t('what-if:streamName')}
            </th>
            <th scope="col" className="px-3 font-normal">
              {t('what-if:fate')}
            </th>
          </tr>
        </thead>
        {listed.map((stream) => (
          <OfStream key={stream.key} stream={stream} servers={servers} lost={lost} onFates={onFates} />
        ))}
      </table>
    </div>
  );
}

type ConsumerImpactKind = 'stops' | 'withStream' | 'moves' | 'without' | 'notKnown';
const marks: Readonly<Record<ConsumerImpactKind, MarkValue>> = {
  stops: 'crit',
  withStream: 'crit',
  moves: 'busy',
  without: 'crit',
  notKnown: 'unknown',
};

interface OfStreamProps {
  readonly stream: StreamModel;
  readonly servers: readonly ServerModel[];
  readonly lost: FailureImpact['lost'];
  readonly onFates: (stream: StreamKey, fates: readonly ConsumerFate[] | null) => void;
}

function OfStream({ stream, servers, lost, onFates }: OfStreamProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows, loaded } = useConsumers(stream.key);
  const fates = useMemo(
    () => fatesOf(failureImpactOf({ servers, metas: [], streams: [stream], consumers: rows }, lost).consumers),
    [servers, stream, rows, lost],
  );
  const unread = unloadedConsumerCount(stream);
  const isRead = loaded && unread === 0;
  useEffect(() => onFates(stream.key, isRead ? fates : null), [onFates, stream.key, isRead, fates]);
  const none = unread > 0 ? t('model:reading.consumers', { read: 0, of: unread }) : t('what-if:allKeep');
  const place = (
    <td className="px-3 text-text-2">
      <a href={paths.stream(cluster, stream)} className="hover:underline">
        <AccountPrefix name={stream.accountName} />
        <Name text={stream.name} />
      </a>
    </td>
  );
  return (
    <tbody data-testid="what-if-consumers" data-stream={stream.name} data-loaded={loaded}>
      {fates.length === 0 && (
        <tr className="h-8 border-b border-line text-text-3">
          <td className="px-3">—</td>
          {place}
          <td className="px-3">{loaded ? none : t('model:loading')}</td>
        </tr>
      )}
      {fates.map(({ consumer, fate }) => (
        <tr
          key={consumer.key}
          data-testid="what-if-consumer"
          data-stream={stream.name}
          data-consumer={consumer.name}
          data-fate={fate}
          data-state={marks[fate]}
          className="h-8 border-b border-line"
        >
          <th scope="row" className="px-3 text-left">
            <Name text={consumer.name} className="type-strong" />
          </th>
          {place}
          <td className="px-3">
            <Mark tone={marks[fate]} size={10} className="mr-1.5" label={t(`model:mark.${marks[fate]}`)} />
            <span className={toneText[marks[fate]]}>{t(`what-if:fates.${fate}`)}</span>
          </td>
        </tr>
      ))}
    </tbody>
  );
}

/** Worst first. Unaffected consumers are omitted. */
function fatesOf(fates: ConsumerImpacts | null): readonly ConsumerFate[] {
  const of = (fate: ConsumerImpactKind, rows: readonly ConsumerModel[]) => rows.map((consumer) => ({ consumer, fate }));
  if (fates === null) return [];
  return [
    ...of('stops', fates.stops),
    ...of('withStream', fates.withStream),
    ...of('without', fates.without),
    ...of('notKnown', fates.notKnown),
    ...of('moves', fates.moves),
  ];
}
