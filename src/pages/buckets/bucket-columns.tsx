import { bucketOf, type BucketKind } from '#domain/base/bucket-names.ts';
import { approximate, compare, type Count, type Limit } from '#domain/base/count.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isNearlyFull } from '#domain/cluster/model/storage.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { formatBytes, formatBytesParts, formatCount, formatShare, unknownText } from '#text/format.ts';
import { Bar } from '#ui/bar.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { formatExactDuration } from '#widgets/exact-duration.ts';
import {
  commonColumns,
  countColumn,
  messageTimeColumn,
  nameColumn,
  type StreamColumn,
} from '#widgets/stream-columns.tsx';

export const bucketName = ({ name }: StreamModel): string => bucketOf(name)?.name ?? name;

/** The columns of `nats kv ls` and `nats object ls`, and the limits that their `info` shows. */
export function bucketColumns(t: Translate, kind: BucketKind): readonly StreamColumn[] {
  const common = commonColumns(t);
  return [
    nameColumn('bucket', t('bucket-list:bucket'), bucketName),
    common.account,
    common.state,
    common.replicaCount,
    { ...common.replicas, priority: 4, isHidden: kind === 'keyValue' },
    ...(kind === 'keyValue' ? keyValueColumns(t) : [messagesColumn(t)]),
    {
      ...limitColumn(t, 'ttl', t('bucket-list:ttl'), ({ maxAge }) => maxAge, formatTtl, 'ttlMs'),
      priority: 3,
    },
    {
      ...countColumn('bytes', t('bucket-list:size'), ({ state }) => state?.bytes ?? null, formatBytesParts),
      priority: 2,
    },
    {
      ...limitColumn(t, 'maxBytes', t('bucket-list:maxBytes'), ({ maxBytes }) => maxBytes, formatBytes),
      width: 'minmax(9.5rem, 1fr)',
      align: 'start',
      priority: 3,
      isOptional: true,
      compare: (a, b) => (shareUsed(a) ?? -1) - (shareUsed(b) ?? -1),
      cell: (stream) => <SizeLimit stream={stream} />,
    },
    { ...messageTimeColumn('lastUpdate', t('bucket-list:lastUpdate'), 'last'), priority: 2 },
    common.storage,
    common.cluster,
    common.created,
    common.description,
  ];
}

/** A key is a subject of the bucket's stream, and each of its revisions a message. */
function keyValueColumns(t: Translate): readonly StreamColumn[] {
  return [
    { ...countColumn('keys', t('bucket-list:keys'), ({ state }) => state?.subjects ?? null), priority: 2 },
    countColumn('values', t('bucket-list:values'), ({ state }) => state?.messages ?? null),
    {
      ...limitColumn(t, 'history', t('bucket-list:history'), (config) => config.maxMessagesPerSubject, formatCount),
      width: '5.75rem',
      priority: 3,
    },
    {
      ...limitColumn(t, 'maxValueSize', t('bucket-list:maxValueSize'), (config) => config.maxMessageSize, formatBytes),
      width: '9.5rem',
      isHidden: true,
    },
  ];
}

/** The messages of an object store are its chunks and one entry for each object, deleted or not. */
function messagesColumn(t: Translate): StreamColumn {
  return {
    ...countColumn('messages', t('bucket-list:messages'), ({ state }) => state?.messages ?? null),
    width: '10.5rem',
    isHidden: true,
  };
}

const formatTtl = (ms: Count) => formatExactDuration(approximate(ms));

function limitColumn(
  t: Translate,
  id: string,
  header: string,
  read: (config: ReportedStreamConfig) => Limit,
  format: (limit: Count) => string,
  field = id,
): StreamColumn {
  const limitOf = ({ config }: StreamModel) => (config === null ? null : read(config));
  const rank = (stream: StreamModel) => {
    const limit = limitOf(stream);
    return limit === 'unlimited' ? Number.MAX_SAFE_INTEGER : (limit ?? -1);
  };
  return {
    id,
    header,
    width: '5.25rem',
    align: 'end',
    compare: (a, b) => compare(rank(a), rank(b)),
    value: { [field]: limitOf },
    cell: (stream) => {
      const limit = limitOf(stream);
      if (limit === null) return unknownText;
      return limit === 'unlimited' ? <span className="text-text-3">{t('bucket-list:noLimit')}</span> : format(limit);
    },
  };
}

function shareUsed({ config, state }: StreamModel): number | null {
  if (config === null || state === null || config.maxBytes === 'unlimited' || config.maxBytes === 0) return null;
  return approximate(state.bytes) / approximate(config.maxBytes);
}

function SizeLimit({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const { config, state } = stream;
  if (config === null) return unknownText;
  const { maxBytes } = config;
  if (maxBytes === 'unlimited') return <span className="text-text-3">{t('bucket-list:noLimit')}</span>;
  const limit = formatBytes(maxBytes);
  return (
    <span className="grid grid-cols-[4.25rem_1fr] items-center gap-2">
      {limit}
      {state !== null && (
        <Bar
          label={t('bucket-list:used', { share: formatShare(shareUsed(stream)), limit })}
          used={approximate(state.bytes)}
          limit={approximate(maxBytes)}
          tone={isNearlyFull(state.bytes, maxBytes) ? 'warn' : null}
        />
      )}
    </span>
  );
}
