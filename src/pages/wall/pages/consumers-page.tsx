import { approximate } from '#domain/base/count.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import type { ConsumersBehind } from '#domain/cluster/trends/consumers-behind.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { formatCountParts, joinValueAndUnit } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import { NameScope } from '#ui/names/name-scope.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { formatEstimate } from '#widgets/trends/forecast-text.ts';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallRow } from '#pages/wall/wall-row.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';

export function ConsumersPage({ cluster: { summary }, headline }: WallPageProps) {
  const { t } = useTranslation();
  const found = useRow('consumersBehind');
  if (found === null) return <PageLayout page="consumers" sentence={null} />;
  const isCounted = summary.reading === null && summary.readingConsumers === null && !summary.omittedConsumers;
  const backlog = ({ unprocessed }: ConsumerRow) => approximate(unprocessed ?? 0);
  const largest = Math.max(1, ...found.rows.map(backlog));
  return (
    <PageLayout
      page="consumers"
      sentence={isCounted ? sentenceOf(t, found) : headline.reason}
      hasNoRows={found.rows.length === 0}
      detail={found.unknown > 0 ? t('wall:consumers.unknown', { count: found.unknown }) : ''}
    >
      <NameScope rows={found.rows} names={{ consumer: (row) => row.name, stream: (row) => row.streamName }}>
        <PagedList
          className="flex-1"
          total={found.behind}
          rows={found.rows.map((row) => (
            <WallRow
              key={row.key}
              testId="wall-consumer"
              // A consumer that is behind is not fine, even if nothing is wrong with it.
              tone={row.mark === 'ok' ? 'busy' : row.mark}
              name={<Name text={row.name} among="consumer" />}
              note={
                <>
                  <AccountPrefix name={row.accountName} isShort />
                  <Name text={row.streamName} among="stream" />
                </>
              }
              value={joinFacts([
                t('wall:consumers.unprocessed', { amount: joinValueAndUnit(formatCountParts(row.unprocessed)) }),
                headingOf(t, row),
              ])}
              share={backlog(row) / largest}
            />
          ))}
        />
      </NameScope>
    </PageLayout>
  );
}

function sentenceOf(t: Translate, { behind, unknown, total }: ConsumersBehind): string {
  if (behind > 0) return t('wall:consumers.behind', { count: behind, of: total });
  if (unknown > 0) return t('wall:consumers.noneKnown');
  return total === 0 ? t('wall:consumers.none') : t('wall:consumers.keepingUp', { count: total });
}

function headingOf(t: Translate, { state, drain }: ConsumerRow): string {
  if (state !== 'healthy') return t(`trends:consumers.state.${state}`);
  if (drain.kind === 'draining') return t('wall:consumers.drained', { time: formatEstimate(t, drain.in) });
  return drain.kind === 'unknown' ? '' : t(`trends:drain.${drain.kind}`);
}
