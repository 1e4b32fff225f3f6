/** A card makes a random case of one action, or of one setting. Rounds deal them from a shuffled deck. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import type { Random } from '#testing/asset-config/random.ts';
import {
  randomScene,
  topics,
  type PlanCase,
  type Needs,
  type PlainKind,
  type StreamScene,
  type Settings,
  type Wish,
} from './case.ts';
import { consumerEdits, otherSize, pinning, streamEdits, type Edit } from './edits.ts';

export type Card = (random: Random, name: string, line: string) => Omit<PlanCase, 'headStart'>;

function card(needs: Needs, wish: (scene: StreamScene, random: Random) => Wish): Card {
  return (random, name) => {
    const scene = randomScene(random, name, needs);
    return { ...scene, wish: wish(scene, random) };
  };
}

export const plain = (kind: PlainKind, needs: Needs = {}) => card(needs, () => ({ kind }));

/** The first consumer also has these settings, with which the application's ordinary pulls do not work. */
function withUnread(scene: StreamScene, settings: Settings): StreamScene {
  const readers = scene.readers.map((one, index) =>
    index > 0 ? one : { ...one, ackPolicy: 'explicit' as const, fates: [], settings: { ...one.settings, ...settings } },
  );
  return { ...scene, readers, traffic: scene.traffic === 'work' ? 'publish' : scene.traffic };
}

function streamEdit(setting: string, { needs = {}, from, change }: Edit): Card {
  return (random, name) => {
    const made = randomScene(random, name, needs);
    const scene = { ...made, settings: { ...made.settings, ...from?.(name) } };
    return { ...scene, wish: { kind: 'streamUpdate', setting, change: change(scene, random) } };
  };
}

function consumerEdit(setting: string, { needs, from, change }: Edit): Card {
  return (random, name) => {
    const made = randomScene(random, name, { ...needs, hasReader: true });
    const scene = from ? withUnread(made, from(name)) : made;
    return { ...scene, wish: { kind: 'consumerUpdate', setting, change: change(scene, random) } };
  };
}

export const times = (count: number, one: Card) => Array.from({ length: count }, () => one);

const editCards = (edits: Readonly<Record<string, Edit>>, cardOf: typeof streamEdit) =>
  Object.entries(edits).flatMap(([setting, edit]) => times(edit.copies ?? 1, cardOf(setting, edit)));

const move = (needs: Needs) => card(needs, ({ members }) => ({ kind: 'streamMove', from: members[0]! }));
const scale = (needs: Needs) =>
  card(needs, (scene, random) => ({ kind: 'streamScale', replicas: otherSize(scene, random) }));

const purge = (needs: Needs) =>
  card(needs, (_, random) => {
    const bound = random.pick(['none', 'upTo', 'keep'] as const);
    return {
      kind: 'streamPurge',
      topic: random.chance(0.5) ? random.pick(topics) : null,
      upTo: bound === 'upTo' ? random.integer(15, 30) : null,
      keep: bound === 'keep' ? random.integer(1, 8) : null,
    };
  });

const deleteMessage = (needs: Needs) =>
  card(needs, (_, random) => ({ kind: 'messageDelete', sequence: random.integer(5, 30), erase: random.chance(0.5) }));

const reset = (needs: Needs) =>
  card({ ...needs, hasReader: true }, (_, random) => ({
    kind: 'consumerReset',
    sequence: random.pick([null, random.integer(1, 10), random.integer(10, 30), random.integer(10, 30)]),
  }));

/** The new stream stands alone, or copies the case's stream. */
const createStream = card({}, ({ name }, random) => {
  const input = random.pick([{ subjects: [`${name}_NEW`] }, { mirror: { name } }, { sources: [{ name }] }]);
  return { kind: 'streamCreate', config: { name: `${name}_NEW`, num_replicas: random.integer(1, 3), ...input } };
});

const createConsumer = (needs: Needs) =>
  card(needs, ({ name, retention }, random) => ({
    kind: 'consumerCreate',
    config: {
      durable_name: 'NEW',
      ack_policy: 'explicit',
      filter_subject: `${name}.c`,
      deliver_policy: retention === 'workqueue' ? 'all' : random.pick(['all', 'new', 'last']),
    },
  }));

const unpin: Card = (random, name, line) => {
  const scene = randomScene(random, name, { hasReader: true });
  return { ...(isAtLeast(line, 2, 11) ? withUnread(scene, pinning) : scene), wish: { kind: 'consumerUnpin' } };
};

/** A backup holds no consumer that is in memory, and from 2.15 on no acknowledgement above a consumer's ack floor. */
export const restoreCards = [1, 2, 3, 3].map((size): Card => (random, name) => {
  const scene = randomScene(random, name, { replicas: [size], storage: 'file', isStill: true });
  const readers = scene.readers.map((one) => ({
    ...one,
    settings: {},
    fates: one.fates.filter((fate) => fate !== 'exhausted').sort(),
  }));
  return { ...scene, readers, wish: { kind: 'streamRestore' } };
});

const kept: Needs = { retentions: ['limits'], isStill: true };
const replicated: Needs = { retentions: ['interest', 'workqueue'], replicas: [2, 3], hasReader: true };

/** One case of each action on a stream or a consumer, in a scene that allows it. */
export const firstCards: readonly Card[] = [
  createStream,
  streamEdit('maxMsgs', { ...streamEdits.maxMsgs, needs: kept }),
  plain('streamDelete'),
  purge(kept),
  deleteMessage(kept),
  move({ replicas: [3] }),
  scale(kept),
  plain('streamStepDown', replicated),
  createConsumer(kept),
  consumerEdit('description', consumerEdits.description),
  plain('consumerDelete', { hasReader: true }),
  plain('consumerPause', { hasReader: true }),
  reset({ retentions: ['interest'], isStill: true }),
  unpin,
  plain('consumerStepDown', replicated),
];

const ofInterest: Needs = { retentions: ['interest'], isStill: true };

/** The changes that remove messages as a side effect. */
export const removingCards: readonly Card[] = [
  ...times(2, streamEdit('retention', { ...streamEdits.retention, needs: kept })),
  streamEdit('maxBytes', { ...streamEdits.maxBytes, needs: kept }),
  streamEdit('maxMsgsPerSubject', { ...streamEdits.maxMsgsPerSubject, needs: kept }),
  ...times(2, consumerEdit('filterSubject', { ...consumerEdits.filterSubject, needs: ofInterest })),
  ...times(2, plain('consumerDelete', ofInterest)),
];

/** The changes that servers are known to get wrong are in the deck more often. */
export const peerCards: readonly Card[] = [
  ...times(4, move({})),
  ...times(2, move({ retentions: ['interest'], replicas: [1, 2] })),
  ...times(3, move({ replicas: [1], storage: 'file', isOnVictim: true })),
  ...times(4, scale({})),
  scale({ retentions: ['interest'], replicas: [1] }),
];

export const deck: readonly Card[] = [
  ...editCards(streamEdits, streamEdit),
  ...editCards(consumerEdits, consumerEdit),
  ...times(2, createStream),
  plain('streamDelete'),
  ...times(4, purge({})),
  ...times(2, deleteMessage({})),
  ...times(2, plain('streamStepDown', { replicas: [2, 3] })),
  ...times(2, createConsumer({})),
  ...times(4, plain('consumerDelete', { hasReader: true })),
  plain('consumerPause', { hasReader: true }),
  ...times(5, reset({})),
  unpin,
  ...times(2, plain('consumerStepDown', { replicas: [2, 3], hasReader: true })),
];

/** What can only be done while the round's victim is down. A move that is to be cancelled goes to that server. */
export const outageCards: readonly Card[] = [
  ...times(3, plain('streamPeerRemove', { replicas: [3], isOnVictim: true })),
  plain('streamPeerRemove', { replicas: [2], isOnVictim: true }),
  ...[1, 1, 1, 2, 3].map((size) => plain('streamCancelMove', { replicas: [size], isOnVictim: false })),
];
