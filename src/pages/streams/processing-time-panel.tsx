import { streamPlace } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { percentileOf } from '#domain/cluster/trends/processing-times.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useFlows } from '#state/flows.tsx';
import { formatDuration, unknownText } from '#text/format.ts';
import { StatRow } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';

const percentiles = { median: 50, p90: 90, p99: 99, longest: 100 } as const;
const names = ['median', 'p90', 'p99', 'longest'] as const;

/** The time from delivery to ack, for a consumer whose acks are sampled. */
export function ProcessingTimePanel({ consumer: { stream, name } }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const { AccountSignIn } = useFlows();
  const { rows, loaded } = useRows('consumerTimes', { stream, consumer: name });
  const [row] = rows;
  const times = row?.times ?? [];
  const lack = row?.isDenied === true ? 'denied' : loaded && row === undefined ? 'needsUser' : null;
  const items = names.map((one) => {
    const time = percentileOf(times, percentiles[one]);
    return { label: t(`consumer:processing.${one}`), value: time === null ? unknownText : formatDuration(time) };
  });
  return (
    <Panel
      title={t('consumer:processing.title')}
      meta={lack === null ? t('consumer:processing.samples', { count: times.length }) : undefined}
      right={
        lack === 'needsUser' && AccountSignIn ? <AccountSignIn account={streamPlace(stream).account} /> : undefined
      }
    >
      {lack === null ? <StatRow items={items} /> : <p className="text-text-2">{t(`consumer:processing.${lack}`)}</p>}
    </Panel>
  );
}
