/** An edit of each setting that can be edited, with values that remove data where the setting can. */
import type { ConsumerField } from '#domain/config/consumer/fields.ts';
import type { StreamField } from '#domain/config/stream/fields.ts';
import type { Random } from '#testing/asset-config/random.ts';
import { hour, messageBytes, second, victim, type Needs, type StreamScene, type Settings } from './case.ts';

export interface Edit {
  readonly change: (scene: StreamScene, random: Random) => Settings;
  readonly needs?: Needs;
  /** What the stream or consumer must have been created with. */
  readonly from?: (name: string) => Settings;
  /** How often it is in the deck; once by default. */
  readonly copies?: number;
}

/** A stream that every round has, and that stays empty. */
export const emptyStream = 'EMPTY';
/** The stream that a mirror copies. */
export const originOf = (name: string) => `${name}_ORIGIN`;

const to = (change: Settings): Edit => ({ change: () => change });
const age = (random: Random) => random.pick([second, second, 15 * second, 2 * hour]);

export const streamEdits = {
  description: to({ description: 'edited' }),
  subjects: { change: ({ name }, random) => ({ subjects: random.pick([[`${name}.a`], [`${name}.>`]]) }) },
  retention: {
    needs: { retentions: ['limits', 'limits', 'limits', 'interest'] },
    change: ({ retention }) => ({ retention: retention === 'limits' ? 'interest' : 'limits' }),
    copies: 4,
  },
  replicas: { change: (scene, random) => ({ num_replicas: otherSize(scene, random) }), copies: 3 },
  maxAge: { change: (_, random) => ({ max_age: age(random), duplicate_window: second }), copies: 2 },
  maxBytes: { change: (scene, random) => ({ max_bytes: messageBytes(scene) * random.integer(3, 50) + 7 }), copies: 2 },
  maxMsgs: { change: (_, random) => ({ max_msgs: random.integer(1, 34) }), copies: 2 },
  maxMsgsPerSubject: { change: (_, random) => ({ max_msgs_per_subject: random.integer(1, 14) }), copies: 2 },
  maxMsgSize: to({ max_msg_size: 20 }),
  discard: {
    change: ({ settings }, random) => ({
      discard: settings['discard'] === 'new' ? 'old' : 'new',
      max_msgs: random.integer(5, 60),
    }),
  },
  discardNewPerSubject: to({ discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 6 }),
  maxConsumers: to({ max_consumers: 1 }),
  consumerLimits: {
    change: (_, random) => ({
      consumer_limits: random.pick([{ max_ack_pending: 2000 }, { inactive_threshold: second, max_ack_pending: 2000 }]),
    }),
  },
  placement: {
    change: ({ members }) => ({ placement: { tags: [`not-${members.includes(victim) ? victim : members[0]}`] } }),
    copies: 3,
  },
  mirror: {
    needs: { retentions: ['limits'], isStill: true },
    from: (name) => ({ mirror: { name: originOf(name) } }),
    change: () => ({ mirror: undefined }),
  },
  sources: to({ sources: [{ name: emptyStream }] }),
  subjectTransform: { change: ({ name }) => ({ subject_transform: { src: `${name}.y`, dest: `${name}.z` } }) },
  republish: { change: ({ name }) => ({ republish: { src: `${name}.*`, dest: `again.${name}.*` } }) },
  denyDelete: to({ deny_delete: true }),
  denyPurge: to({ deny_purge: true }),
  sealed: to({ sealed: true }),
  duplicateWindow: to({ duplicate_window: second }),
  noAck: to({ no_ack: true }),
  allowRollup: to({ allow_rollup_hdrs: true }),
  allowMsgTtl: to({ allow_msg_ttl: true }),
  subjectDeleteMarkerTtl: to({ allow_msg_ttl: true, allow_rollup_hdrs: true, subject_delete_marker_ttl: hour }),
  allowAtomicPublish: to({ allow_atomic: true }),
  allowBatchPublish: to({ allow_batched: true }),
  allowMsgSchedules: to({ allow_msg_schedules: true, allow_rollup_hdrs: true }),
  allowDirect: to({ allow_direct: true }),
  mirrorDirect: to({ mirror_direct: true }),
  compression: { ...to({ compression: 's2' }), needs: { storage: 'file' } },
  firstSeq: to({ first_seq: 20 }),
  metadata: to({ metadata: { edited: 'yes' } }),
} satisfies Partial<Record<StreamField, Edit>>;

const push = (name: string) => ({ deliver_subject: `pushed.${name}` });
const pushing = (change: Settings): Edit => ({ ...to(change), from: push });
export const pinning = { priority_policy: 'pinned_client', priority_groups: ['g'] };

export const consumerEdits = {
  description: to({ description: 'edited' }),
  filterSubject: { change: ({ name }) => ({ filter_subject: `${name}.c` }), copies: 3 },
  filterSubjects: {
    change: ({ name }) => ({ filter_subject: undefined, filter_subjects: [`${name}.a`, `${name}.c`] }),
    copies: 2,
  },
  headersOnly: to({ headers_only: true }),
  ackWait: to({ ack_wait: second }),
  maxDeliver: { change: (_, random) => ({ max_deliver: random.pick([1, 1, 5]) }), copies: 2 },
  backoff: to({ backoff: [second], ack_wait: second, max_deliver: 2 }),
  maxAckPending: to({ max_ack_pending: 1 }),
  sampleFrequency: to({ sample_freq: '50%' }),
  maxRequestBatch: to({ max_batch: 5 }),
  maxRequestExpires: to({ max_expires: 60 * second }),
  maxRequestMaxBytes: to({ max_bytes: 100_000 }),
  deliverSubject: { from: push, change: ({ name }) => ({ deliver_subject: `elsewhere.${name}` }) },
  deliverGroup: pushing({ deliver_group: 'workers' }),
  rateLimit: pushing({ rate_limit_bps: 80_000_000 }),
  replicas: {
    needs: { retentions: ['limits'], replicas: [2, 3] },
    change: ({ readers, members }) => ({ num_replicas: readers[0]?.settings['num_replicas'] ? members.length : 1 }),
    copies: 2,
  },
  priorityPolicy: to({ priority_policy: 'overflow', priority_groups: ['g'] }),
  priorityGroups: to({ ...pinning, priority_groups: ['h'] }),
  priorityTimeout: to({ ...pinning, priority_timeout: second }),
  inactiveThreshold: { change: (_, random) => ({ inactive_threshold: random.pick([second, hour]) }), copies: 2 },
  pauseUntil: to({ pause_until: '2100-01-01T00:00:00Z' }),
  metadata: to({ metadata: { edited: 'yes' } }),
} satisfies Partial<Record<ConsumerField, Edit>>;

export function otherSize({ members }: StreamScene, random: Random): number {
  return random.pick([1, 2, 3, 3].filter((size) => size !== members.length));
}
