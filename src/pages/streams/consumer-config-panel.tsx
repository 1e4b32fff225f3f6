import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { consumerPlace, streamPlace } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useFlows } from '#state/flows.tsx';
import { formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatExact, formatList } from '#text/locale.ts';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { describeAckPolicy, describeDeliverPolicy, describeReplicas } from './consumer-text.ts';

interface ConfigProps {
  readonly consumer: ConsumerModel;
  readonly detail: ConsumerInfoResult | null;
  readonly failure: AccountQueryError | OpError | null;
}

/** Shows a consumer's configuration: the key settings in readable form, the rest under their server names. */
export function ConsumerConfigPanel({ consumer, detail, failure }: ConfigProps) {
  const { t } = useTranslation();
  return (
    <Panel title={t('consumer:configuration')}>
      <div
        className="flex flex-col gap-3"
        data-testid="consumer-config"
        data-state={detail === null ? 'partial' : 'whole'}
      >
        {detail === null ? (
          <>
            <KeyValues items={partialItems(t, consumer)} />
            {failure !== null && <ConfigUnavailable consumer={consumer} failure={failure} />}
          </>
        ) : (
          <FullConfig consumer={consumer} detail={detail} />
        )}
      </div>
    </Panel>
  );
}

function FullConfig({ consumer, detail }: { readonly consumer: ConsumerModel; readonly detail: ConsumerInfoResult }) {
  const { t } = useTranslation();
  const others = Object.entries(consumerSettings(detail.config, detail.unknown)).filter(
    ([name]) => !describedFields.has(name),
  );
  return (
    <>
      <KeyValues items={items(t, detail.config, policiesOf(consumer, detail))} />
      {others.length > 0 && (
        <>
          <h3 className="type-label text-text-3">{t('consumer:others')}</h3>
          <KeyValues
            items={others.map(([name, value]) => ({
              label: literal(name),
              isName: true,
              value: (
                <span className="type-mono break-all">
                  {literal(shorten(jsonText(value).replace(/\n\s*/g, ''), maxValueLength))}
                </span>
              ),
            }))}
          />
        </>
      )}
    </>
  );
}

/**
 * Maximum characters shown of one value. Metadata can be 128 KiB.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L359
 */
const maxValueLength = 400;

/** Fields that have their own readable row. */
const describedFields = new Set([
  ...['durable_name', 'name', 'description', 'filter_subject', 'filter_subjects', 'deliver_policy', 'opt_start_seq'],
  ...['opt_start_time', 'replay_policy', 'ack_policy', 'ack_wait', 'max_deliver', 'backoff', 'max_ack_pending'],
  ...['deliver_subject', 'deliver_group', 'num_replicas', 'mem_storage', 'inactive_threshold', 'pause_until'],
  ...['priority_groups', 'max_waiting'],
]);

type Policies = Readonly<Record<'deliverPolicy' | 'ackPolicy', string>>;

/** A parsed configuration has the default in place of a newer server's policy. The polled one has the server's word. */
function policiesOf({ config: polled }: ConsumerModel, { config, misread }: ConsumerInfoResult): Policies {
  const policy = (key: keyof Policies, field: string) =>
    misread.some(({ path }) => path[0] === field) ? (polled?.[key] ?? unknownText) : config[key];
  return { deliverPolicy: policy('deliverPolicy', 'deliver_policy'), ackPolicy: policy('ackPolicy', 'ack_policy') };
}

function items(t: Translate, config: ConsumerConfig, { deliverPolicy, ackPolicy }: Policies): readonly KeyValue[] {
  const filters = config.filterSubject === '' ? config.filterSubjects : [config.filterSubject];
  const given = (label: string, value: KeyValue['value'] | null): readonly KeyValue[] =>
    value === null ? [] : [{ label, value }];
  const lasting = (ns: number | bigint) => formatDuration(Number(ns) / 1e6);
  const hasAcks = ackPolicy !== 'none';
  return [
    ...given(t('consumer:description'), config.description === '' ? null : <Name text={config.description} />),
    { label: t('consumer:filters'), value: <Filters subjects={filters} /> },
    { label: t('consumer:policy'), value: describeDeliverPolicy(t, deliverPolicy) },
    ...given(
      t('consumer:startSequence'),
      config.deliverPolicy === 'by_start_sequence' ? formatCount(config.optStartSeq) : null,
    ),
    ...given(
      t('consumer:startTime'),
      config.optStartTime === null ? null : formatExact(Date.parse(config.optStartTime)),
    ),
    ...given(t('consumer:replay'), config.replayPolicy === 'instant' ? null : t('consumer:replays.original')),
    { label: t('consumer:ack'), value: describeAckPolicy(t, ackPolicy) },
    ...given(t('consumer:ackWait'), hasAcks && config.backoff.length === 0 ? lasting(config.ackWait) : null),
    ...given(
      t('consumer:backoff'),
      config.backoff.length === 0 ? null : formatList(config.backoff.map(lasting), 'comma'),
    ),
    ...given(t('consumer:maxDeliver'), hasAcks ? describeLimit(t, config.maxDeliver) : null),
    ...given(t('consumer:maxAckPending'), hasAcks ? describeLimit(t, config.maxAckPending) : null),
    ...given(t('consumer:maxWaiting'), config.deliverSubject === '' ? formatCount(config.maxWaiting) : null),
    ...given(
      t('consumer:deliverTo'),
      config.deliverSubject === '' ? null : <Name text={config.deliverSubject} className="type-mono break-all" />,
    ),
    ...given(t('consumer:queue'), config.deliverGroup === '' ? null : <Name text={config.deliverGroup} />),
    {
      label: t('streams:replicaCount'),
      value: describeReplicas(t, config),
    },
    { label: t('consumer:storage'), value: t(config.memoryStorage ? 'consumer:memory' : 'consumer:asStream') },
    ...given(t('consumer:inactive'), config.inactiveThreshold === 0 ? null : lasting(config.inactiveThreshold)),
  ];
}

function describeLimit(t: Translate, limit: ConsumerConfig['maxDeliver']): string {
  return limit === 'unlimited' ? t('consumer:noLimit') : formatCount(limit);
}

/** The rest are counted. */
const maxFiltersShown = 12;

function Filters({ subjects }: { readonly subjects: readonly string[] }) {
  const { t } = useTranslation();
  if (subjects.length === 0) return t('consumer:everySubject');
  const hidden = subjects.length - maxFiltersShown;
  return (
    <span className="flex flex-wrap gap-x-3">
      {subjects.slice(0, maxFiltersShown).map((subject) => (
        <Name key={subject} text={subject} className="type-mono break-all" />
      ))}
      {hidden > 0 && <span className="text-text-3">{t('streams:moreSubjects', { more: hidden })}</span>}
    </span>
  );
}

/** The part of the configuration that the system account can see. */
function partialItems(t: Translate, { config }: ConsumerModel): readonly KeyValue[] {
  if (config === null) return [];
  const { filterSubjects, deliverSubject, description } = config;
  return [
    ...(description === '' ? [] : [{ label: t('consumer:description'), value: <Name text={description} /> }]),
    { label: t('consumer:filters'), value: <Filters subjects={filterSubjects} /> },
    { label: t('consumer:policy'), value: describeDeliverPolicy(t, config.deliverPolicy) },
    { label: t('consumer:ack'), value: describeAckPolicy(t, config.ackPolicy) },
    { label: t('consumer:maxDeliver'), value: describeLimit(t, config.maxDeliver) },
    { label: t('consumer:maxAckPending'), value: describeLimit(t, config.maxAckPending) },
    ...(deliverSubject === null
      ? []
      : [{ label: t('consumer:deliverTo'), value: <Name text={deliverSubject} className="type-mono" /> }]),
  ];
}

function ConfigUnavailable({
  consumer,
  failure,
}: {
  readonly consumer: ConsumerModel;
  readonly failure: AccountQueryError | OpError;
}) {
  const { t } = useTranslation();
  const kind = 'kind' in failure ? failure.kind : null;
  const why = kind === 'noAccess' || kind === 'denied' ? 'access' : kind === 'silent' ? 'silent' : 'other';
  const { account } = streamPlace(consumerPlace(consumer.key).stream);
  const { AccountSignIn } = useFlows();
  return (
    <Notice
      tone="unknown"
      title={t('consumer:noDetail')}
      actions={why === 'access' && AccountSignIn !== undefined && <AccountSignIn account={account} />}
    >
      {t(`consumer:noDetailWhy.${why}`)}
    </Notice>
  );
}
