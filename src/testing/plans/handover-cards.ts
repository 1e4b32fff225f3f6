/** The cards for conversions and failovers. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import type { Random } from '#testing/asset-config/random.ts';
import { times, type Card } from './cards.ts';
import { randomScene, type Retention, type StreamScene } from './case.ts';

/** On a work queue, each consumer acknowledges every message, and has its subjects to itself. */
function fitsQueue({ readers }: StreamScene): boolean {
  return readers.every(({ ackPolicy, topic }) => ackPolicy === 'explicit' && (topic !== null || readers.length === 1));
}

function randomSettings(random: Random, retentions: readonly Retention[]) {
  const storage = random.pick(['file', 'file', 'memory'] as const);
  return { storage, retention: random.pick(retentions), num_replicas: random.pick([1, 2, 3, 3]) };
}

/** Before 2.15, only a stream with Limits retention can be converted within its account. */
const convert: Card = (random, name, line) => {
  const scene = randomScene(random, name, isAtLeast(line, 2, 15) ? {} : { retentions: ['limits'] });
  const change = randomSettings(random, ['limits', 'interest', ...(fitsQueue(scene) ? ['workqueue' as const] : [])]);
  const isQueue = ({ retention }: { readonly retention: Retention }) => retention === 'workqueue';
  const isOnlyEdit = change.storage === scene.storage && isQueue(change) === isQueue(scene);
  return { ...scene, wish: { kind: 'streamConvert', change, isRenamed: isOnlyEdit || random.chance(0.2) } };
};

const failOver: Card = (random, name) => ({
  ...randomScene(random, name, { retentions: ['limits'] }),
  wish: { kind: 'streamFailOver', change: randomSettings(random, ['limits']) },
});

/** The mirror lacks the first messages, which are deleted with the old origin. No consumer may need them, or the failover is refused. */
const comeBack: Card = (random, name) => {
  const scene = randomScene(random, name, { retentions: ['limits'] });
  const change = randomSettings(random, ['limits']);
  const floors = scene.readers.map(({ fates }) => [...fates, null].findIndex((fate) => fate !== 'acked'));
  const mirroredFrom = Math.min(random.integer(1, 10), ...floors.map((floor) => floor + 1));
  return { ...scene, wish: { kind: 'originComeBack', change, mirroredFrom } };
};

/** A return needs a failover first, so a crash would come at the wrong one of the two. */
export const handoverCards = {
  none: [...times(11, convert), ...times(3, failOver), ...times(2, comeBack)],
  crash: [...times(12, convert), ...times(4, failOver)],
  sample: [...times(4, convert), failOver, comeBack],
} as const;
