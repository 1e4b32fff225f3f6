/** A case as plain data: a stream, what its application has done with it, and what an operator wants. */
import type { CommandKind } from '#domain/actions/commands/command.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Random } from '#testing/asset-config/random.ts';

export const servers = ['n1', 'n2', 'n3', 'n4'] as const;
/** The last token of each message's subject. */
export const topics = ['a', 'b', 'c'] as const;
export type Topic = (typeof topics)[number];
/** Configuration fields by their wire names. */
export type Settings = Readonly<Record<string, unknown>>;

export type Retention = 'limits' | 'interest' | 'workqueue';
/** What a client did with a delivered message. `exhausted`: it was refused until it reached `max_deliver`. */
export type Fate = 'acked' | 'outstanding' | 'exhausted';

export interface SceneConsumer {
  readonly name: string;
  /** `null`: no filter. */
  readonly topic: Topic | null;
  readonly ackPolicy: 'explicit' | 'all' | 'none';
  /** Of its first messages, in order. The others are its backlog. */
  readonly fates: readonly Fate[];
  readonly settings: Settings;
}

export interface StreamScene {
  readonly name: string;
  readonly retention: Retention;
  readonly storage: 'file' | 'memory';
  /** The servers of its replicas. */
  readonly members: readonly string[];
  readonly settings: Settings;
  /** The topics of the messages that are published before the plan is made. */
  readonly messages: readonly Topic[];
  readonly bodyBytes: number;
  /** An action on a consumer is on the first. */
  readonly readers: readonly SceneConsumer[];
  /** From the plan to the end of the round. With `work`, the last consumer also acknowledges messages. */
  readonly traffic: 'none' | 'publish' | 'work';
}

type Detailed =
  | { readonly kind: 'streamUpdate' | 'consumerUpdate'; readonly setting: string; readonly change: Settings }
  | { readonly kind: 'streamCreate' | 'consumerCreate'; readonly config: Settings }
  | {
      readonly kind: 'streamPurge';
      readonly topic: Topic | null;
      readonly upTo: number | null;
      readonly keep: number | null;
    }
  | { readonly kind: 'messageDelete'; readonly sequence: number; readonly erase: boolean }
  | { readonly kind: 'consumerReset'; readonly sequence: number | null }
  | { readonly kind: 'streamScale'; readonly replicas: number }
  | { readonly kind: 'streamMove'; readonly from: string };

/** `change`: in which settings the stream that takes over may differ. */
export type HandoverWish = {
  readonly change: Pick<StreamScene, 'storage' | 'retention'> & { readonly num_replicas: number };
} & (
  | { readonly kind: 'streamConvert'; readonly isRenamed: boolean }
  | { readonly kind: 'streamFailOver' }
  | { readonly kind: 'originComeBack'; readonly mirroredFrom: number }
);

export type PlainKind = Exclude<CommandKind, Detailed['kind']>;
export type CommandWish = Detailed | { readonly kind: PlainKind };
export type Wish = CommandWish | HandoverWish;

export function isHandover(wish: Wish): wish is HandoverWish {
  return wish.kind === 'streamConvert' || wish.kind === 'streamFailOver' || wish.kind === 'originComeBack';
}

/** The settings that a wish gives its stream. */
export function streamChangeOf(wish: Wish): Settings {
  if (wish.kind === 'streamScale') return { num_replicas: wish.replicas };
  return wish.kind === 'streamUpdate' || isHandover(wish) ? wish.change : {};
}

/** Before the wish, or after it. */
export function isOfInterest({ retention, wish }: PlanCase): boolean {
  return retention === 'interest' || streamChangeOf(wish)['retention'] === 'interest';
}

export const intruderActs = ['write', 'purge', 'edit', 'moveLeader', 'recreate', 'startRun', 'damage'] as const;
export type IntruderAct = (typeof intruderActs)[number];

export interface Intrusion {
  readonly act: IntruderAct;
  /** How many of Conclave's requests for the stream come before it. With none, it comes before the confirmation. */
  readonly afterRequests: number;
}

export interface PlanCase extends StreamScene {
  readonly wish: Wish;
  readonly intrusion?: Intrusion;
  /** In a round with a crash: how long before it the first request is sent (ms). */
  readonly headStart: number;
}

export const second = 1e9;
export const hour = 3600 * second;

/** The server that a round kills or acts on. */
export const victim = 'n4';

export const [account, domain] = [accountId('APP'), domainName('')];

export function keysOf(name: string, reader = '') {
  const stream = streamKey(domain, account, streamName(name));
  return { stream, consumer: consumerKey(stream, consumerName(reader)) };
}

export function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const keyed = items.map((item) => ({ item, key: random.next() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}

/** What an action needs of its scene. The rest is left to chance. */
export interface Needs {
  readonly retentions?: readonly Retention[];
  readonly replicas?: readonly number[];
  readonly storage?: StreamScene['storage'];
  readonly isOnVictim?: boolean;
  readonly hasReader?: true;
  /** No traffic, and no limit. */
  readonly isStill?: true;
}

export function randomScene(random: Random, name: string, needs: Needs): StreamScene {
  const retention = random.pick(needs.retentions ?? (['limits', 'interest', 'interest', 'workqueue'] as const));
  const replicas = random.pick(needs.replicas ?? [1, 2, 3]);
  const isOnVictim = needs.isOnVictim ?? random.chance(0.75);
  const others = shuffled(random, servers.slice(0, -1));
  const messages = Array.from({ length: random.integer(30, 45) }, (_, index) => topics[index % topics.length]!);
  const count = random.pick(needs.hasReader || retention === 'interest' ? [1, 1, 2] : [0, 1, 2]);
  const readers = Array.from({ length: count }, (_, index) => randomReader(random, index, retention, count));
  const traffic = needs.isStill ? 'none' : random.pick(['none', 'none', 'publish', 'work'] as const);
  const limits = [{ max_msgs: messages.length + 5 }, { max_msgs_per_subject: 18 }, { max_age: hour }];
  return {
    name,
    retention,
    storage: needs.storage ?? random.pick(['file', 'file', 'file', 'memory'] as const),
    members: (isOnVictim ? [victim, ...others] : others).slice(0, replicas),
    settings:
      !needs.isStill && random.chance(0.3) ? { ...random.pick(limits), discard: random.pick(['old', 'new']) } : {},
    messages: shuffled(random, messages),
    bodyBytes: random.chance(0.1) ? 20_000 : 50,
    readers,
    traffic: traffic === 'work' && readers.at(-1)?.ackPolicy !== 'explicit' ? 'publish' : traffic,
  };
}

function randomReader(random: Random, index: number, retention: Retention, among: number): SceneConsumer {
  const isQueue = retention === 'workqueue';
  const ackPolicy = isQueue || random.chance(0.75) ? 'explicit' : random.pick(['all', 'none'] as const);
  // The consumers of a work queue may not share a subject.
  const topic = (isQueue && among > 1) || random.chance(0.4) ? topics[index]! : null;
  const delivered = random.integer(2, 7);
  const acked = ackPolicy === 'none' ? delivered : random.integer(0, delivered);
  const kinds: readonly Fate[] = ['acked', 'acked', 'outstanding', random.chance(0.5) ? 'exhausted' : 'acked'];
  const fateAt = (at: number): Fate =>
    ackPolicy === 'explicit' ? random.pick(kinds) : at < acked ? 'acked' : 'outstanding';
  const fates = Array.from({ length: delivered }, (_, at) => fateAt(at));
  const isOwnSize = retention === 'limits' && random.chance(0.25);
  return {
    name: `C${index}`,
    topic,
    ackPolicy,
    fates: ackPolicy === 'none' ? fates : [...fates, 'outstanding'],
    settings: { ...(isOwnSize && { num_replicas: 1 }), ...(random.chance(0.1) && { mem_storage: true }) },
  };
}

/** Each server has the tag `not-X` for every other server X, so that tags can choose any set of servers. */
export const tagsOf = (server: string) => servers.filter((other) => other !== server).map((other) => `not-${other}`);

export const placementOn = (members: readonly string[]) => ({
  tags: servers.filter((server) => !members.includes(server)).map((server) => `not-${server}`),
});

/** The bytes that a server counts for each message of the scene. */
export function messageBytes({ name, storage, bodyBytes }: StreamScene): number {
  return (storage === 'file' ? 30 : 16) + `${name}.a`.length + bodyBytes;
}

export function streamSettings({ name, retention, storage, members, settings }: StreamScene): Settings {
  const subjects = 'mirror' in settings ? {} : { subjects: [`${name}.*`] };
  return { name, ...subjects, retention, storage, num_replicas: members.length, ...settings };
}

export function readerSettings(stream: string, { name, topic, ackPolicy, settings }: SceneConsumer): Settings {
  return {
    durable_name: name,
    ack_policy: ackPolicy,
    ...(ackPolicy !== 'none' && { ack_wait: hour, max_deliver: 2 }),
    ...(topic !== null && { filter_subject: `${stream}.${topic}` }),
    ...settings,
  };
}
