import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumerStateOf } from '#domain/cluster/trends/consumer-list.ts';
import { consumerStates } from '#domain/cluster/trends/consumer-row.ts';
import { takesAnyOf, type StoringStream } from '#domain/config/stream/subject-route.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useConsumers } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';

const maxNamed = 8;

/** The consumers of a stream whose filters take a subject, those in trouble first. */
export function MatchingConsumers({ store: { stream, storedAs } }: { readonly store: StoringStream }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { rows, loaded } = useConsumers(stream.key);
  if (!loaded) return <span className="text-text-2">{t('ui:loading')}</span>;
  const rank = (consumer: ConsumerModel) => consumerStates.indexOf(consumerStateOf(consumer));
  const matching = rows
    .filter(({ config }) => config !== null && takesAnyOf(config, storedAs))
    .sort((a, b) => rank(a) - rank(b) || compareNames(a.name, b.name));
  const isComplete =
    stream.consumers?.complete === true &&
    rows.filter(({ config }) => config !== null).length >= stream.consumers.count;
  const none = stream.config?.retention === 'interest' ? 'streams:route.noInterest' : 'streams:route.noConsumer';
  return (
    <>
      {matching.slice(0, maxNamed).map((consumer) => (
        <span key={consumer.key} className="flex flex-wrap items-center gap-x-2">
          <a href={paths.consumer(cluster, stream, consumer.name)} className="min-w-6 underline">
            <Name text={consumer.name} />
          </a>
          <Status mark={consumer.mark} word={t(`trends:consumers.state.${consumerStateOf(consumer)}`)} />
        </span>
      ))}
      {matching.length > maxNamed && (
        <a href={paths.streamTab(cluster, stream, 'consumers')} className="text-text-2 underline">
          {t('incidents:more', { count: matching.length - maxNamed })}
        </a>
      )}
      {isComplete ? (
        matching.length === 0 && t(none)
      ) : (
        <span className="text-text-2">{t('streams:route.unknownConsumers')}</span>
      )}
    </>
  );
}
