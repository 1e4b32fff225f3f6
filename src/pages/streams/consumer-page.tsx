import { useCluster } from '#state/cluster/use-rows.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { PeriodChip } from '#widgets/poll-coverage.tsx';
import { NoConsumers } from './consumers-panel.tsx';
import { HoldUp } from './hold-up/hold-up.tsx';
import { useState } from 'react';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { unloadedConsumerCount } from '#domain/cluster/model/tally.ts';
import type { Behind } from '#domain/cluster/trends/behind.ts';
import { samplesAcks } from '#domain/cluster/trends/processing-times.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { useFindingsOf } from '#state/cluster/use-incidents.ts';
import { useConsumer, useStream } from '#state/cluster/use-streams.ts';
import { useTrendCharts } from '#state/cluster/use-trend-charts.ts';
import { useConsumerList } from '#state/cluster/use-trends.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useFlows } from '#state/flows.tsx';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { paths, withRange } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Page } from '#ui/page.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { ActivityLink } from '#widgets/activity/activity-link.tsx';
import { Age } from '#widgets/age.tsx';
import { consumerAttributes } from '#widgets/data-attributes.ts';
import { TitleMark } from '#widgets/findings/title-mark.tsx';
import { Name } from '#widgets/name.tsx';
import { ConsumerMark } from '#widgets/trends/consumer-mark.tsx';
import { TrendPanel } from '#widgets/trends/trend-chart.tsx';
import { BalancePanel } from './balance-panel.tsx';
import { ConsumerConfigPanel } from './consumer-config-panel.tsx';
import { ConsumerGroupsPanel } from './consumer-groups-panel.tsx';
import { ConsumerPace } from './consumer-pace.tsx';
import { ConsumerReplicasPanel } from './consumer-replicas-panel.tsx';
import { ConsumerPaused, ConsumerPositions, ConsumerStats } from './consumer-state.tsx';
import { DeletionNote } from './deletion-note.tsx';
import { FailedMessagesPanel } from './failures/failed-messages-panel.tsx';
import { ProcessingTimePanel } from './processing-time-panel.tsx';

/** In ms. The consumer's info is refreshed as often as the servers are polled for it. */
const refreshIntervalMs = 2000;

/** Shows one consumer: its progress, replicas, configuration and actions. */
export function ConsumerPage({ consumer: key }: { readonly consumer: ConsumerKey }) {
  const { stream: streamKey } = consumerPlace(key);
  const stream = useStream(streamKey);
  const { row: present, loaded } = useConsumer(key);
  const [last, setLast] = useState<ConsumerModel | null>(null);
  // The creation time of the consumer that the page was opened for. Another with the same name may replace it.
  const [opened, setOpened] = useState<ServerMs | null>(null);
  if (present !== undefined && present !== last) setLast(present);
  if (present !== undefined && opened === null && present.created !== null) setOpened(present.created);
  const isRead = stream != null && loaded && unloadedConsumerCount(stream) === 0 && !stream.consumers?.unknown;
  const isGone = present === undefined && (stream === null || isRead);
  const shown = present ?? last;
  if (shown === null && stream?.consumers?.isOmitted)
    return (
      <Page title={<Name text={consumerPlace(key).name} />} lead={<StreamLink consumer={key} />}>
        <NoConsumers stream={stream} />
      </Page>
    );
  if (shown === null) return <ConsumerNotFound consumer={key} isLoading={!isGone} isStreamGone={stream === null} />;
  return (
    <Consumer
      consumer={shown}
      isGone={isGone}
      isAnother={opened !== null && shown.created !== null && shown.created !== opened}
      onContinue={() => setOpened(shown.created)}
    />
  );
}

interface ConsumerNotFoundProps {
  readonly consumer: ConsumerKey;
  readonly isLoading: boolean;
  readonly isStreamGone: boolean;
}

/**
 * Error codes for a consumer or stream that a server has but does not run. 2.11 and later give the reason.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L252
 */
const offlineErrorCodes: readonly (number | null)[] = [10194, 10195];

/** Shown for a consumer that this page has never seen. */
function ConsumerNotFound({ consumer, isLoading, isStreamGone }: ConsumerNotFoundProps) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const link = <StreamLink consumer={consumer} />;
  const answer = useAccountQuery('consumerDetail', { consumer }, { enabled: !isLoading && !isStreamGone });
  const failure = answer?.ok === false && 'kind' in answer.error ? answer.error : null;
  const reason = failure?.kind === 'refused' && offlineErrorCodes.includes(failure.code) ? failure.description : null;
  return (
    <Page
      title={<Name text={consumerPlace(consumer).name} />}
      lead={link}
      actions={<PeriodChip cluster={cluster} of="consumers" />}
    >
      {isLoading ? (
        <Skeleton label={t('model:loading')} lines={8} />
      ) : (
        <EmptyState title={t(notFoundKey(isStreamGone, reason))} action={link}>
          {reason === null ? (
            <DeletionNote thing={{ kind: 'consumer', consumer }}>{t('consumer:goneBody')}</DeletionNote>
          ) : (
            literal(reason)
          )}
        </EmptyState>
      )}
    </Page>
  );
}

function notFoundKey(isStreamGone: boolean, reason: string | null) {
  if (isStreamGone) return 'consumer:streamGone';
  return reason === null ? 'consumer:gone' : 'consumer:offline';
}

interface ConsumerProps {
  readonly consumer: ConsumerModel;
  /** The consumer no longer exists. */
  readonly isGone: boolean;
  /** The consumer was recreated under the same name since the page was opened. */
  readonly isAnother: boolean;
  readonly onContinue: () => void;
}

function Consumer({ consumer, isGone, isAnother, onContinue }: ConsumerProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const range = useChosenRange();
  const { ConsumerControls, ConsumerFetch } = useFlows();
  const answer = useAccountQuery(
    'consumerDetail',
    { consumer: consumer.key },
    { every: refreshIntervalMs, enabled: !isGone },
  );
  const isPaused = answer?.ok === true ? answer.value.facts.paused : consumer.paused;
  const row = useConsumerList(consumer.stream).rows.find(({ key }) => key === consumer.key) ?? null;
  useRows('consumerTimes', { onScreen: [consumer.key] });
  const findings = useFindingsOf({ kind: 'consumer', consumer: consumer.key });
  const tone = isGone ? 'unknown' : consumer.mark;
  return (
    <Page
      title={
        <span data-testid="consumer-title" {...consumerAttributes(consumer)} className="inline-flex items-center gap-2">
          {tone === 'ok' && row !== null && findings.length === 0 ? (
            <ConsumerMark row={row} size={14} />
          ) : (
            <TitleMark tone={tone} label={t(`model:mark.${tone}`)} findings={findings} />
          )}
          <Name text={consumer.name} />
        </span>
      }
      lead={isGone ? <StreamLink consumer={consumer.key} /> : <Lead consumer={consumer} />}
      actions={
        <>
          <ActivityLink
            isQuiet
            href={withRange(paths.activityOf(cluster, { kind: 'consumer', consumer: consumer.key }), range)}
          />
          {ConsumerControls !== undefined && !isGone && <ConsumerControls consumer={consumer} isPaused={isPaused} />}
        </>
      }
    >
      {isGone ? (
        <div data-testid="consumer-gone">
          <Notice tone="warn" title={t('consumer:deleted')} announce actions={<StreamLink consumer={consumer.key} />}>
            <DeletionNote thing={{ kind: 'consumer', consumer: consumer.key }} />
            {t('consumer:deletedBody')}
          </Notice>
        </div>
      ) : (
        <>
          {isAnother && <RecreatedNotice consumer={consumer} onContinue={onContinue} />}
          <ConsumerPace consumer={consumer} row={row} />
          <Body consumer={consumer} behind={row?.behind ?? null} isPaused={isPaused} answer={answer} />
        </>
      )}
      {/* Fetched messages stay readable after the consumer is deleted. */}
      {ConsumerFetch !== undefined && consumer.config?.deliverSubject == null && (
        <ConsumerFetch consumer={consumer.key} />
      )}
    </Page>
  );
}

function RecreatedNotice({ consumer, onContinue }: Pick<ConsumerProps, 'consumer' | 'onContinue'>) {
  const { t } = useTranslation();
  return (
    <div data-testid="consumer-another">
      <Notice
        tone="warn"
        announce
        title={t('consumer:recreated')}
        actions={<Button onClick={onContinue}>{t('consumer:continue')}</Button>}
      >
        {consumer.created !== null && t('consumer:recreatedBody', { time: formatMoment(consumer.created) })}
      </Notice>
    </div>
  );
}

interface ConsumerBodyProps {
  readonly consumer: ConsumerModel;
  readonly behind: Behind | null;
  readonly isPaused: boolean;
  readonly answer: AccountQueryResult<'consumerDetail'> | null;
}

function Body({ consumer, behind, isPaused, answer }: ConsumerBodyProps) {
  const detail = answer?.ok === true ? answer.value : null;
  const failure = answer === null || answer.ok ? null : answer.error;
  const facts = detail?.facts ?? null;
  return (
    <>
      {isPaused && <ConsumerPaused facts={facts} />}
      <ConsumerStats consumer={consumer} behind={behind} facts={facts} />
      <HoldUp consumer={consumer.key} />
      {samplesAcks(consumer) && <ProcessingTimePanel consumer={consumer} />}
      {consumer.config?.ackPolicy !== 'none' && <FailedMessagesPanel consumer={consumer} />}
      <BalancePanel stream={consumer.stream} consumer={consumer.name} isReported={consumer.pending !== null} />
      <History consumer={consumer} />
      <ConsumerReplicasPanel consumer={consumer} />
      {facts !== null && facts.priorityGroups.length > 0 && (
        <ConsumerGroupsPanel consumer={consumer.key} groups={facts.priorityGroups} />
      )}
      <div className="grid gap-x-8 gap-y-4 @3xl:grid-cols-2">
        <ConsumerPositions consumer={consumer} />
        <ConsumerConfigPanel consumer={consumer} detail={detail} failure={failure} />
      </div>
    </>
  );
}

function History({ consumer: { key, stream, name } }: { readonly consumer: ConsumerModel }) {
  const place = streamPlace(stream);
  const path = [useAccountNames()(place.account), place.name, name].join('/');
  return <TrendPanel {...useTrendCharts({ kind: 'consumer', consumer: key })} path={path} />;
}

/** A one-sentence summary of the consumer and its location. */
function Lead({ consumer }: { readonly consumer: ConsumerModel }) {
  const { t } = useTranslation();
  const { config } = consumer;
  const { leadership } = consumer.group;
  return (
    <>
      <StreamLink consumer={consumer.key} />
      {' · '}
      {joinSentences([
        config === null ? '' : t(`consumer:kinds.${config.deliverSubject === null ? 'pull' : 'push'}`),
        leadership.kind === 'led'
          ? t('consumer:leader', { leader: literal(leadership.by) })
          : t(leadership.kind === 'unknown' ? 'consumer:leaderUnknown' : 'consumer:leaderless'),
      ])}{' '}
      <span className="text-text-3">
        <Age at={consumer.asOf} ago />
      </span>
    </>
  );
}

function StreamLink({ consumer }: { readonly consumer: ConsumerKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const place = streamPlace(consumerPlace(consumer).stream);
  const nameOf = useAccountNames();
  return (
    <a
      href={paths.stream(cluster, place)}
      className="text-text underline"
      aria-label={t('consumer:toStream', { stream: literal(place.name) })}
    >
      <AccountPrefix name={nameOf(place.account)} />
      <Name text={place.name} />
    </a>
  );
}
