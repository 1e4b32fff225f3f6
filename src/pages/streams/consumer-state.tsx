import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { Behind } from '#domain/cluster/trends/behind.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import type { ConsumerPosition } from '#domain/replies/jsz.ts';
import { formatAge, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { KeyValues, StatRow, type KeyValue } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { explainBehind, formatBehind } from '#widgets/trends/behind.tsx';

/** Shows when the pause ends and the time left, counted down from the leader's last report. */
export function ConsumerPaused({ facts }: { readonly facts: ConsumerFacts | null }) {
  const { t } = useTranslation();
  const now = useNow();
  const until = facts?.pauseUntil ?? null;
  const reportedLeft = facts?.pauseLeft ?? null;
  // The reported time left uses the server's clock, so it does not depend on clock skew.
  const left = reportedLeft === null || until === null ? null : Math.min(reportedLeft, Math.max(until - now, 0));
  return (
    <div data-testid="consumer-paused" data-until={until}>
      <Notice
        tone="warn"
        title={until === null ? t('consumer:pausedUnknown') : t('consumer:paused', { until: formatMoment(until) })}
      >
        {left === null || left <= 0
          ? t('consumer:pausedBody')
          : t('consumer:pausedLeft', { left: formatDuration(left) })}
      </Notice>
    </div>
  );
}

/** How far behind it is, and the columns of `nats consumer report`. */
export function ConsumerStats({
  consumer,
  behind,
  facts,
}: {
  readonly consumer: ConsumerModel;
  readonly behind: Behind | null;
  readonly facts: ConsumerFacts | null;
}) {
  const { t } = useTranslation();
  const pending = consumer.pending ?? facts?.pending ?? null;
  const number = (label: KeyValue['label'], value: Parameters<typeof formatCount>[0]): KeyValue => ({
    label,
    value: formatCount(value),
  });
  return (
    <StatRow
      items={[
        { label: t('trends:lane.behind'), value: formatBehind(behind), title: explainBehind(t, behind) },
        number(t('consumer:readings.pending'), pending),
        number(t('consumer:readings.ackPending'), consumer.ackPending),
        number(t('consumer:readings.redelivered'), consumer.redelivered),
        number(t('consumer:readings.waiting'), consumer.waiting),
        number(t('consumer:readings.delivered'), consumer.delivered.streamSeq),
        number(t('consumer:readings.ackFloor'), consumer.ackFloor.streamSeq),
      ]}
    />
  );
}

/** Shows the consumer's positions as stream sequences and delivery counts. */
export function ConsumerPositions({ consumer }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const now = useNow();
  const { delivered, ackFloor, config, created } = consumer;
  const isPush = config !== null && config.deliverSubject !== null;
  return (
    <Panel title={t('consumer:positions')}>
      <KeyValues
        items={[
          {
            label: t('consumer:delivered'),
            value: <Position t={t} at={delivered} now={now} />,
          },
          {
            label: t('consumer:ackFloor'),
            value: <Position t={t} at={ackFloor} now={now} />,
          },
          ...(isPush
            ? [
                {
                  label: t('consumer:bound'),
                  value: t(consumer.pushBound ? 'consumer:isBound' : 'consumer:notBound'),
                },
              ]
            : []),
          {
            label: t('consumer:created'),
            value: created === null ? unknownText : formatMoment(created),
            title: created === null ? undefined : formatExact(created),
          },
        ]}
      />
    </Panel>
  );
}

interface PositionProps {
  readonly t: Translate;
  readonly at: ConsumerPosition;
  readonly now: number;
}

function Position({ t, at, now }: PositionProps) {
  const { lastActive } = at;
  return (
    <span className="flex flex-col">
      <span>{t('consumer:streamSequence', { sequence: formatCount(at.streamSeq) })}</span>
      <span className="text-text-2">{t('consumer:consumerSequence', { sequence: formatCount(at.consumerSeq) })}</span>
      <span className="text-text-3" title={lastActive === null ? undefined : formatExact(lastActive)}>
        {lastActive === null
          ? t('consumer:never')
          : t('consumer:at', { time: formatMoment(lastActive), age: formatAge(Math.max(now - lastActive, 0)) })}
      </span>
    </span>
  );
}
