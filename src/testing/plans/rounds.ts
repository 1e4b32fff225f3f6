/** Deals the cases of a seed into rounds. A round has a cluster of its own, on which its cases run side by side. */
import { Random } from '../asset-config/random';
import { deck, firstCards, outageCards, peerCards, plain, restoreCards, type Card } from './cards';
import { shuffled, type Needs, type PlanCase, type PlainKind } from './case';

/**
 * - `crash`: a server is killed just after the requests, and started again with its disk.
 * - `outage`: it is killed before the plans, and started again after the outcomes.
 * - `death`: it is killed before the plans, and never returns.
 * - `noQuorum`: like `outage`, with two of the four servers.
 */
export type RoundFault = 'none' | 'crash' | 'outage' | 'death' | 'noQuorum';

export interface Round {
  readonly fault: RoundFault;
  /** How long a crashed server stays down (ms). */
  readonly downFor: number;
  readonly cases: readonly PlanCase[];
  /** One command concerns the streams of all cases, and they count as one. */
  readonly isShared: boolean;
}

/** In ms. */
export const longestHeadStart = 3000;
const headStarts = [0, 5, 15, 40, 100, 250, 600, 1500, longestHeadStart];
const perRound = 50;

/** A case is the same for a seed and a line, whatever the count. The rounds hold at least `count` cases. */
export function dealRounds(seed: number, line: string, count: number) {
  const random = new Random(seed);
  let dealt = 0;
  const roundOf = (fault: RoundFault, cards: readonly Card[], isShared = false): Round => ({
    fault,
    isShared,
    downFor: random.pick([2000, 10_000, 12_000]),
    cases: cards.map((card) => ({
      ...card(random, `P${String(++dealt).padStart(4, '0')}`, line),
      headStart: random.pick(headStarts),
    })),
  });
  const pile: Card[] = [];
  const filled = (cards: readonly Card[], size = perRound) => {
    if (pile.length < size) pile.push(...shuffled(random, deck));
    return [...cards, ...pile.splice(0, size - cards.length)];
  };
  const witnesses = (kind: PlainKind, sizes: readonly number[], ofThree: Needs = {}) =>
    sizes.map((size) =>
      plain(kind, size === 3 ? { ...ofThree, replicas: [3] } : { replicas: [size], retentions: ['limits'] }),
    );
  // The servers may not evacuate the leader of an interest stream.
  const evacuated = witnesses('serverEvacuate', [1, 2, 3, 3, 3], { retentions: ['limits', 'workqueue'] });

  const ofServers = (['metaStepDown', 'serverReload', 'clientNudge', 'clientClose'] as const).map((kind) =>
    plain(kind),
  );
  /** These mostly wait. */
  const small = [
    roundOf('none', restoreCards),
    roundOf('none', ofServers),
    roundOf('none', evacuated, true),
    roundOf('death', witnesses('serverRemove', [1, 1, 2, 3, 3]), true),
    roundOf('noQuorum', witnesses('metaRescue', [1, 3, 3]), true),
  ];
  const large = [roundOf('none', filled([...firstCards, ...peerCards])), roundOf('outage', filled(outageCards, 15))];
  const size = () => [...small, ...large].reduce((sum, { isShared, cases }) => sum + (isShared ? 1 : cases.length), 0);
  while (size() < count) large.push(roundOf(large.length % 2 === 0 ? 'crash' : 'none', filled(peerCards)));
  return { small, large };
}
