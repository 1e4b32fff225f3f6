import { defaults } from '#domain/config/schema/config.ts';
import type { ConfigFields, ConfigOf, EditRule } from '#domain/config/schema/field.ts';
import {
  byteLimit,
  choice,
  count,
  duration,
  entries,
  flag,
  name,
  part,
  text,
  texts,
} from '#domain/config/schema/shape.ts';
import type { BucketKind } from '#domain/base/bucket-names.ts';
import { streamConfig, type StreamConfig } from './fields.ts';

/*
 * Buckets as clients create them (nats.go `jetstream/kv.go` and `object.go`, which the `nats` CLI uses, and nats.ws
 * 1.30.3). They are streams with a conventional name and layout, which every client recognises.
 */

const free: EditRule = { kind: 'free' };
const essentials = { group: 'essentials', edit: free, irreversible: false } as const;
const limits = { group: 'limits', edit: free, irreversible: false } as const;
const placed = { group: 'placement', edit: free, irreversible: false } as const;
const advanced = { group: 'advanced', edit: free, irreversible: false } as const;

const placementFields = { cluster: text('cluster'), tags: texts('tags'), preferred: text('preferred', '2.11') };

const common = {
  name: { ...name('bucket'), ...essentials },
  description: { ...text('description'), ...essentials },
  storage: { ...choice('storage', { file: '2.9', memory: '2.9' }, 'file'), ...essentials },
  replicas: { ...count('replicas', '2.9', 1), ...essentials },
  ttl: { ...duration('ttl'), ...limits },
  maxBytes: { ...byteLimit('max_bytes'), ...limits },
  compression: { ...flag('compression', '2.10'), ...advanced },
} as const;
const others = {
  placement: { ...part('placement', 'placement', placementFields), ...placed },
  metadata: { ...entries('metadata', '2.10'), ...advanced },
} as const;

/** The settings of a key-value bucket. */
export const keyValueFields = {
  ...common,
  history: { ...count('history', '2.9', 1), ...limits },
  maxValueSize: { ...byteLimit('max_value_size'), ...limits },
  markerTtl: { ...duration('limit_marker_ttl', '2.11'), ...limits },
  ...others,
} satisfies ConfigFields;

/** The settings of an object store. */
export const objectFields = { ...common, ...others } satisfies ConfigFields;

export type KeyValueConfig = ConfigOf<typeof keyValueFields>;
export type ObjectConfig = ConfigOf<typeof objectFields>;

/** The most revisions per key that clients allow. */
export const maxKeyHistory = 64;

/** Clients also send the duplicate window, which servers default anyway, and so fail if a server's limit is lower. */
export function keyValueStream(config: KeyValueConfig): StreamConfig {
  const { name: bucket, history, maxValueSize, markerTtl } = config;
  return {
    ...shared(config),
    name: `KV_${bucket}`,
    subjects: [`$KV.${bucket}.>`],
    maxMsgsPerSubject: history,
    maxMsgSize: maxValueSize,
    denyDelete: true,
    allowMsgTtl: markerTtl > 0,
    subjectDeleteMarkerTtl: markerTtl,
  };
}

export function objectStream(config: ObjectConfig): StreamConfig {
  const { name: bucket } = config;
  return { ...shared(config), name: `OBJ_${bucket}`, subjects: [`$O.${bucket}.C.>`, `$O.${bucket}.M.>`] };
}

function shared({ description, storage, replicas, ttl, maxBytes, compression, placement, metadata }: ObjectConfig) {
  return {
    ...streamConfig({}),
    description,
    storage,
    replicas,
    maxAge: ttl,
    maxBytes,
    compression: compression ? ('s2' as const) : ('none' as const),
    placement,
    metadata,
    discard: 'new' as const,
    allowRollup: true,
    allowDirect: true,
  };
}

/** Maps a stream field to the bucket field that it derives from, falling back to the name. */
export function bucketPath(path: string): string {
  const [field = '', ...rest] = path.split('.');
  const own = bucketFieldByStreamField[field] ?? (Object.hasOwn(keyValueFields, field) ? field : 'name');
  return own === field ? [own, ...rest].join('.') : own;
}

const bucketFieldByStreamField: Readonly<Record<string, string>> = {
  maxMsgsPerSubject: 'history',
  maxMsgSize: 'maxValueSize',
  maxAge: 'ttl',
  subjectDeleteMarkerTtl: 'markerTtl',
  allowMsgTtl: 'markerTtl',
};

/** Rules that clients enforce, in addition to the servers'. */
export type BucketRule = 'bucketName' | 'historyRange';

/** Checks the name and the history size as clients do. */
export function bucketProblems(config: {
  readonly name: string;
  readonly history?: KeyValueConfig['history'];
}): readonly {
  readonly rule: BucketRule;
  readonly field: string;
}[] {
  const { name: bucket, history = 1 } = config;
  return [
    ...(/^[-\w]+$/.test(bucket) ? [] : [{ rule: 'bucketName' as const, field: 'name' }]),
    ...(history >= 1 && history <= maxKeyHistory ? [] : [{ rule: 'historyRange' as const, field: 'history' }]),
  ];
}

/** The default configuration of each kind of bucket. */
export const emptyBuckets = { keyValue: defaults(keyValueFields), objects: defaults(objectFields) } satisfies Record<
  BucketKind,
  unknown
>;
