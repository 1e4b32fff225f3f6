import { isAtLeast } from '#scripts/cluster/version.ts';
import type { Random } from '#testing/asset-config/random.ts';
import { second } from '#testing/findings/work-client.ts';

/** In ms. */
export const ackWait = 10_000;
export const maxDeliver = 2;
export const subjects = ['a', 'b', 'c'] as const;

/** Apart from `roomy`, each is reached within the first minute if nothing is consumed. */
const limits = {
  none: {},
  roomy: { max_msgs: 5000, max_bytes: 2 ** 20, max_age: 3600 * second, max_msgs_per_subject: 2000 },
  messages: { max_msgs: 30 },
  bytes: { max_bytes: 4000 },
  age: { max_age: 40 * second },
  perSubject: { max_msgs_per_subject: 8 },
  latest: { max_msgs_per_subject: 1 },
  messagesNew: { max_msgs: 30, discard: 'new' },
  bytesNew: { max_bytes: 4000, discard: 'new' },
  perSubjectDespiteNew: { max_msgs_per_subject: 8, discard: 'new' },
  perSubjectNew: { max_msgs_per_subject: 8, discard: 'new', discard_new_per_subject: true },
  ttl: { allow_msg_ttl: true },
  rollup: { allow_rollup_hdrs: true },
} as const;

/** The filter subjects of each consumer. */
const filters = {
  none: [[]],
  covering: [['*']],
  listed: [['a', 'b', 'c']],
  partial: [['a']],
  divided: [['a'], ['b', 'c']],
  gap: [['a'], ['b']],
  overlapping: [[], ['a', 'b']],
} as const;

const behaviours = {
  prompt: {},
  slow: { max_ack_pending: 1 },
  batch: {},
  longJobs: {},
  nak: {},
  delayedNak: {},
  poison: { max_deliver: maxDeliver },
  neverAcks: { max_ack_pending: 10 },
  diesHolding: { max_ack_pending: 3 },
  absent: {},
  paused: {},
} as const;
export type Behaviour = keyof typeof behaviours;

export interface WorkloadReader {
  readonly name: string;
  readonly filter: readonly string[];
  readonly behaviour: Behaviour;
  readonly ackPolicy: 'explicit' | 'all' | 'none';
  readonly mode: 'pull' | 'push';
  readonly life: 'durable' | 'named';
}

/** One stream with its publisher and its consumers. */
export interface Combination {
  readonly name: string;
  readonly retention: 'limits' | 'interest' | 'workqueue';
  readonly limit: keyof typeof limits;
  readonly filters: keyof typeof filters;
  readonly storage: 'file' | 'memory';
  readonly replicas: number;
  readonly publisher: 'steady' | 'bursts';
  readonly readers: readonly WorkloadReader[];
}

const namesOf = <Name extends string>(table: Readonly<Record<Name, unknown>>) => Object.keys(table) as Name[];

/** Any two differ in retention, limits, filters, ack policy or worker behaviour. */
export function combinations(random: Random, count: number, version: string): readonly Combination[] {
  const found = new Map<string, Combination>();
  while (found.size < count) {
    const filter = random.pick(namesOf(filters));
    const retention = random.pick(['limits', 'interest', 'workqueue'] as const);
    const one: Combination = {
      name: `W${found.size}`,
      retention,
      limit: random.pick(namesOf(limits)),
      filters: filter,
      storage: random.chance(0.8) ? 'file' : 'memory',
      // With more than 300 replicas, consumers would be polled only once a minute.
      replicas: found.size % 10 === 0 ? 3 : 1,
      publisher: random.pick(['steady', 'bursts'] as const),
      readers: filters[filter].map((own, index) => reader(random, `c${index}`, own, retention)),
    };
    const key = [retention, one.limit, filter, ...one.readers.map((own) => own.ackPolicy + own.behaviour)].join();
    if (isPossible(one, version) && !found.has(key)) found.set(key, one);
  }
  return [...found.values()];
}

function reader(random: Random, name: string, filter: readonly string[], retention: string): WorkloadReader {
  const behaviour = random.chance(0.15) ? 'prompt' : random.pick(namesOf(behaviours));
  const mode = behaviour === 'batch' || random.chance(0.6) ? 'pull' : 'push';
  const policies: WorkloadReader['ackPolicy'][] = ['explicit'];
  if (retention !== 'workqueue') {
    if (!['nak', 'delayedNak', 'poison'].includes(behaviour)) policies.push('all');
    if (['prompt', 'batch', 'absent', 'paused'].includes(behaviour)) policies.push('none');
  }
  const life = random.chance(0.7) ? 'durable' : 'named';
  return { name, filter, behaviour, mode, ackPolicy: random.pick(policies), life };
}

function isPossible(one: Combination, version: string): boolean {
  if (one.retention === 'workqueue' && one.filters === 'overlapping') return false;
  const isRecent = one.limit === 'ttl' || one.readers.some(({ behaviour }) => behaviour === 'paused');
  return !isRecent || isAtLeast(version, 2, 11);
}

export function streamConfig({ name, retention, limit, storage, replicas }: Combination): object {
  return { subjects: [`${name}.*`], retention, storage, num_replicas: replicas, ...limits[limit] };
}

export function consumerConfig(
  stream: string,
  { name, filter, behaviour, ackPolicy, mode, life }: WorkloadReader,
): object {
  const own = filter.map((subject) => `${stream}.${subject}`);
  return {
    ...(life === 'durable' ? { durable_name: name } : { name, inactive_threshold: 86_400 * second }),
    ...(own.length > 1 ? { filter_subjects: own } : { filter_subject: own[0] }),
    ...(mode === 'push' && { deliver_subject: inboxOf(stream, name) }),
    ...(behaviour === 'paused' && { pause_until: new Date(Date.now() + 3_600_000) }),
    ...(ackPolicy !== 'none' && { ack_wait: ackWait * 1e6 }),
    ack_policy: ackPolicy,
    ...behaviours[behaviour],
  };
}

export const inboxOf = (stream: string, consumer: string) => `to.${stream}.${consumer}`;

export function takes({ filter }: WorkloadReader, subject: string): boolean {
  return filter.length === 0 || filter.includes('*') || filter.includes(subject);
}

export function describeCombination(one: Combination): string {
  const readers = one.readers.map((own) => `${own.behaviour} ${own.mode} ${own.life} ack-${own.ackPolicy}`);
  const stream = `${one.retention} ${one.storage} R${one.replicas} limit-${one.limit} filter-${one.filters}`;
  return `${one.name} (${stream} ${one.publisher}: ${readers.join(', ')})`;
}
