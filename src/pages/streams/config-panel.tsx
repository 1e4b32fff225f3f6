import type { ReactNode } from 'react';
import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { formatBytesParts, formatCount, unknownText } from '#text/format.ts';
import { formatList, formatMoment } from '#text/locale.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { KeyValues, type KeyValue } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';
import { Name } from '#widgets/name.tsx';
import { Quantity } from '#widgets/quantity.tsx';
import { OtherSettings } from './other-settings.tsx';

/** Shows a stream's whole configuration: the key settings and all limits in readable form, then the rest. */
export function ConfigPanel({ stream, actions }: { readonly stream: StreamModel; readonly actions?: ReactNode }) {
  const { t } = useTranslation();
  const { config } = stream;
  return (
    <Panel title={t('streams:configuration')} right={config && actions} padding={config === null ? 'none' : 'normal'}>
      {config === null ? (
        <EmptyState title={t(stream.health === 'unreachable' ? 'streams:configUnreachable' : 'streams:noConfig')} />
      ) : (
        <div data-testid="stream-config" className="grid items-start gap-x-8 gap-y-4 @2xl:grid-cols-2 @5xl:grid-cols-3">
          <Section
            title={t('streams:settings.general')}
            items={[...configItems(t, config), ...placeItems(t, stream)]}
          />
          <Section title={t('streams:limits')} items={limitItems(t, config)} />
          <div className="grid items-start gap-x-8 gap-y-4 @2xl:col-span-2 @2xl:grid-cols-2 @5xl:col-span-1 @5xl:grid-cols-1">
            <OtherSettings config={config} />
          </div>
        </div>
      )}
    </Panel>
  );
}

function Section({ title, items }: { readonly title: string; readonly items: readonly KeyValue[] }) {
  return (
    <div className="flex min-w-0 flex-col gap-1.5">
      <h3 className="type-strong">{title}</h3>
      <KeyValues items={items} />
    </div>
  );
}

/** The rest are counted: a stream may have thousands of subjects or sources. */
const namesShown = 12;

function Names({ names }: { readonly names: readonly string[] }) {
  const { t } = useTranslation();
  const hidden = names.length - namesShown;
  return (
    <span className="flex flex-wrap items-baseline gap-x-3 pt-0.5">
      {names.slice(0, namesShown).map((name, at) => (
        <Name key={at} text={name} className="type-mono break-all" />
      ))}
      {hidden > 0 && <span className="text-text-3">{t('streams:moreSubjects', { more: hidden })}</span>}
    </span>
  );
}

/** A row that is left out if there are no names. */
function named(label: string, ...names: readonly (string | null | readonly string[])[]): readonly KeyValue[] {
  const given = names.flatMap((name) => name ?? []).filter((name) => name !== '');
  return given.length === 0 ? [] : [{ label, value: <Names names={given} /> }];
}

function configItems(t: Translate, config: ReportedStreamConfig): readonly KeyValue[] {
  const placement = formatList([config.placementCluster ?? '', ...config.placementTags].filter(Boolean), 'comma');
  return [
    ...(config.description === ''
      ? []
      : [{ label: t('streams:description'), value: <Name text={config.description} /> }]),
    ...named(t('streams:subjects'), config.subjects),
    ...named(t('streams:mirror'), config.mirrorOf),
    ...named(t('streams:sources'), config.sourcesOf),
    ...(config.sealed ? [{ label: t('streams:sealed'), value: t('streams:isSealed') }] : []),
    {
      label: t('streams:retention'),
      value: config.retention === null ? unknownText : t(`streams:retentions.${config.retention}`),
    },
    {
      label: t('streams:discard'),
      value: config.discard === null ? unknownText : t(`streams:discards.${config.discard}`),
    },
    {
      label: t('streams:storage'),
      value: config.storage === null ? unknownText : t(`streams:storages.${config.storage}`),
    },
    { label: t('streams:replicaCount'), value: formatCount(config.replicas) },
    {
      label: t('streams:placement'),
      value: placement === '' ? t('streams:anywhere') : <Name text={placement} className="type-mono" />,
    },
  ];
}

function placeItems(t: Translate, stream: StreamModel): readonly KeyValue[] {
  return [
    ...named(t('streams:cluster'), stream.cluster),
    // A domain is set only for leaf nodes that have their own. It distinguishes streams with the same name.
    ...named(t('streams:domain'), stream.domain),
    ...(stream.configuredReplicas === 1 && stream.group.name === null
      ? [{ label: t('streams:raftGroup'), value: t('streams:noRaft') }]
      : named(t('streams:raftGroup'), stream.group.name)),
    { label: t('streams:created'), value: stream.created === null ? unknownText : formatMoment(stream.created) },
  ];
}

const bytes = (limit: Count) => <Quantity reading={formatBytesParts(limit)} />;
const duration = (limit: Count) => formatExactDuration(approximate(limit));

const limitFormats = [
  ['maxMessages', formatCount],
  ['maxMessagesPerSubject', formatCount],
  ['maxBytes', bytes],
  ['maxAge', duration],
  ['maxMessageSize', bytes],
  ['maxConsumers', formatCount],
  ['consumerMaxAckPending', formatCount],
  ['consumerMaxIdle', duration],
] as const satisfies readonly (readonly [keyof ReportedStreamConfig, (limit: Count) => ReactNode])[];

/** Every limit, those that are set first. */
function limitItems(t: Translate, config: ReportedStreamConfig): readonly KeyValue[] {
  const isUnset = (limit: Limit) => Number(limit === 'unlimited');
  return limitFormats
    .toSorted(([a], [b]) => isUnset(config[a]) - isUnset(config[b]))
    .map(([name, format]) => {
      const limit = config[name];
      return {
        label: t(`streams:limit.${name}`),
        value: limit === 'unlimited' ? <span className="text-text-3">{t('streams:unlimited')}</span> : format(limit),
      };
    });
}
