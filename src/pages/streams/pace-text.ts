import { approximate } from '#domain/base/count.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { backlogCourse, type BacklogCourse } from '#domain/cluster/trends/backlog-course.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import type { Trend } from '#domain/cluster/trends/trend.ts';
import { unreadLoss } from '#domain/cluster/trends/unread-loss.ts';
import { formatRateParts, joinValueAndUnit } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { formatEstimate } from '#widgets/trends/forecast-text.ts';

interface PaceSources {
  readonly consumer: Pick<ConsumerModel, 'pending' | 'delivered' | 'redelivered'>;
  readonly row: Pick<ConsumerRow, 'drain' | 'trend'>;
  readonly history: Pick<Trend, 'lines' | 'step'> | null;
  readonly stream: Pick<StreamModel, 'config' | 'state' | 'asOf' | 'clockShift'> | null;
}

/** In ms. A later loss is no reason to hurry, and present rates say nothing about it. */
const maxForecast = 365 * 24 * 3_600_000;

const rateText = (perSecond: number) => joinValueAndUnit(formatRateParts(perSecond, ''));

/** Whether a consumer keeps up, and the figures behind that. The verdict is the one in the lists of consumers. */
export function describePace(
  t: Translate,
  sources: PaceSources,
): { readonly verdict: string; readonly detail: string } {
  const { kind } = sources.row.drain;
  return { verdict: t(`consumer:pace.verdict.${kind}`), detail: joinSentences(paceDetails(t, sources)) };
}

function paceDetails(t: Translate, sources: PaceSources): readonly string[] {
  const { consumer, row, history } = sources;
  const { drain, trend } = row;
  switch (drain.kind) {
    case 'growing': {
      const course = history && backlogCourse(history, 'rising');
      if (course === null) return [];
      const lasted = t('consumer:pace.lasted', { time: formatEstimate(t, course.lasted) });
      return [describeRates(t, course, sources), lasted, describeLoss(t, course, sources)];
    }
    case 'draining': {
      const course = history && backlogCourse(history, 'falling');
      const left = t('consumer:pace.drainedIn', { time: formatEstimate(t, drain.in) });
      return course === null ? [left] : [describeRates(t, course, sources), left];
    }
    case 'idle':
      return [describeLoss(t, { delivered: 0, growth: 0 }, sources)];
    case 'steady':
    case 'keepingUp':
    case 'empty':
      return trend.rate ? [t('consumer:pace.delivers', { delivered: rateText(trend.rate) })] : [];
    case 'unknown':
      return [t(consumer.pending === null ? 'consumer:pace.unreported' : 'consumer:pace.measuring')];
    case 'unacknowledged':
    case 'skipping':
    case 'leftOver':
    case 'asleep':
      return [];
  }
}

/** No server reports what arrives for a consumer. It is the deliveries plus the growth, unless some are repeats. */
function describeRates(t: Translate, { delivered, growth }: BacklogCourse, { consumer }: PaceSources): string {
  const arriving = delivered + growth;
  if (approximate(consumer.redelivered) > 0)
    return t('consumer:pace.withRedeliveries', { delivered: rateText(delivered) });
  if (arriving <= 0) return t('consumer:pace.delivers', { delivered: rateText(delivered) });
  return t('consumer:pace.rates', { arriving: rateText(arriving), delivered: rateText(delivered) });
}

function describeLoss(t: Translate, rates: Omit<BacklogCourse, 'lasted'>, { stream, consumer }: PaceSources): string {
  const loss = stream?.asOf == null ? null : unreadLoss(stream, consumer, rates, stream.asOf - stream.clockShift);
  if (loss === null || loss.in > maxForecast) return '';
  if (loss.in === 0) return t('consumer:pace.lossNow', { limit: loss.limit });
  return t('consumer:pace.lossIn', { limit: loss.limit, time: formatEstimate(t, loss.in) });
}
