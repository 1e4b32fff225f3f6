import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import type { ReportedStreamConfig } from '../../domain/replies/jsz';
import { EmptyState } from '../../ui/empty-state';
import { KeyValues, type KeyValue } from '../../ui/key-values';
import { formatList, formatMoment, joinFacts } from '../../ui/locale';
import { Panel } from '../../ui/panel';
import { useTranslation, type Translate } from '../../ui/translate';
import { formatCount, unknownText } from '../../widgets/format';
import { Name } from '../../widgets/name';
import { describeStreamLimits } from './limit-text';

/** Shows the stream's configuration in readable form. */
export function ConfigPanel({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const { config } = stream;
  return (
    <Panel title={t('streams:configuration')} padding={config === null ? 'none' : 'normal'}>
      {config === null ? (
        <EmptyState title={t(stream.health === 'unreachable' ? 'streams:configUnreachable' : 'streams:noConfig')} />
      ) : (
        <div className="grid gap-x-8 gap-y-1.5 @3xl:grid-cols-2">
          <KeyValues items={configItems(t, config)} className="content-start" />
          <KeyValues items={[...limitItems(t, config), ...stateItems(t, stream)]} className="content-start" />
        </div>
      )}
    </Panel>
  );
}

/** The rest are counted: a stream may have thousands. */
const subjectsShown = 12;

function Subjects({ subjects }: { readonly subjects: readonly string[] }) {
  const { t } = useTranslation();
  if (subjects.length === 0) return unknownText;
  const hidden = subjects.length - subjectsShown;
  return (
    <span className="flex flex-wrap gap-x-3">
      {subjects.slice(0, subjectsShown).map((subject) => (
        <Name key={subject} text={subject} className="type-mono break-all" />
      ))}
      {hidden > 0 && <span className="text-text-3">{t('streams:moreSubjects', { more: hidden })}</span>}
    </span>
  );
}

function configItems(t: Translate, config: ReportedStreamConfig): readonly KeyValue[] {
  const placement = formatList([config.placementCluster ?? '', ...config.placementTags].filter(Boolean), 'comma');
  return [
    ...(config.description === ''
      ? []
      : [{ label: t('streams:description'), value: <Name text={config.description} /> }]),
    {
      label: t('streams:subjects'),
      value: <Subjects subjects={config.subjects} />,
    },
    {
      label: t('streams:retention'),
      value: config.retention === null ? unknownText : t(`streams:retentions.${config.retention}`),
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

function limitItems(t: Translate, config: ReportedStreamConfig): readonly KeyValue[] {
  return [
    { label: t('streams:limits'), value: describeStreamLimits(t, config) },
    {
      label: t('streams:discard'),
      value: config.discard === null ? unknownText : t(`streams:discards.${config.discard}`),
    },
  ];
}

function stateItems(t: Translate, stream: StreamModel): readonly KeyValue[] {
  const { mirror, sources } = stream;
  const lagOf = ({ name, lag }: { name: string; lag: number | bigint }) =>
    t('streams:sourceLag', { name, lag: formatCount(lag) });
  return [
    ...(mirror === null ? [] : [{ label: t('streams:mirror'), value: <Name text={lagOf(mirror)} /> }]),
    ...(sources.length === 0
      ? []
      : [{ label: t('streams:sources'), value: <Name text={joinFacts(sources.map(lagOf))} /> }]),
    ...(stream.cluster === null
      ? []
      : [{ label: t('streams:cluster'), value: <Name text={stream.cluster} className="type-mono" /> }]),
    // A domain is set only for leaf nodes that have their own. It distinguishes streams with the same name.
    ...(stream.domain === ''
      ? []
      : [{ label: t('streams:domain'), value: <Name text={stream.domain} className="type-mono" /> }]),
    {
      label: t('streams:raftGroup'),
      value: <Name text={stream.group.name ?? t('streams:noRaft')} className="type-mono" />,
    },
    { label: t('streams:created'), value: stream.created === null ? unknownText : formatMoment(stream.created) },
  ];
}
