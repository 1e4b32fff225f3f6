/** Deals the cases of a seed into rounds. A round has a cluster of its own, on which its cases run side by side. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import { Random } from '#testing/asset-config/random.ts';
import { deck, firstCards, outageCards, peerCards, plain, removingCards, restoreCards, type Card } from './cards.ts';
import {
  intruderActs,
  isHandover,
  shuffled,
  victim,
  type Intrusion,
  type Needs,
  type PlanCase,
  type PlainKind,
  type StreamScene,
} from './case.ts';
import { handoverCards } from './handover-cards.ts';

/**
 * - `crash`: a server is killed just after the requests, and started again with its disk.
 * - `outage`: it is killed before the plans, and started again after the outcomes.
 * - `death`: it is killed before the plans, and never returns.
 * - `noQuorum`: like `outage`, with two of the four servers.
 * - `damage`: the intruder restarts it, without the messages of its replicas.
 */
export type RoundFault = 'none' | 'crash' | 'outage' | 'death' | 'noQuorum' | 'damage';

export interface Round {
  readonly fault: RoundFault;
  /** How long a crashed server stays down (ms). */
  readonly downFor: number;
  readonly cases: readonly PlanCase[];
  /** The longest that a case can have (ms). */
  readonly longestHeadStart: number;
  /** One command concerns the streams of all cases, and they count as one. */
  readonly isShared: boolean;
}

/** In ms. */
const commandHeadStarts = [0, 5, 15, 40, 100, 250, 600, 1500, 3000];
/** A handover takes most of its steps after it has waited 10 s for outstanding acknowledgements. */
const handoverHeadStarts = [0, 250, 1500, 5000, ...Array.from({ length: 12 }, (_, at) => 10_250 + 400 * at)];
const perRound = 50;

const witnesses = (kind: PlainKind, sizes: readonly number[], ofThree: Needs = {}) =>
  sizes.map((size) =>
    plain(kind, size === 3 ? { ...ofThree, replicas: [3] } : { replicas: [size], retentions: ['limits'] }),
  );
/** The servers may not evacuate the leader of an interest stream. */
const evacuated = witnesses('serverEvacuate', [1, 2, 3, 3, 3], { retentions: ['limits', 'workqueue'] });
const ofServers = (['metaStepDown', 'serverReload', 'clientNudge', 'clientClose'] as const).map((kind) => plain(kind));

/** Returns a function that makes the next round. The names of its cases begin with the prefix. */
function dealer(random: Random, line: string, prefix: string, headStarts: readonly number[]) {
  let dealt = 0;
  return (fault: RoundFault, cards: readonly Card[], isShared = false): Round => ({
    fault,
    isShared,
    downFor: random.pick([2000, 10_000, 12_000]),
    longestHeadStart: Math.max(...headStarts),
    cases: cards.map((card) => ({
      ...card(random, `${prefix}${String(++dealt).padStart(4, '0')}`, line),
      headStart: random.pick(headStarts),
    })),
  });
}

/** Two rounds for each 120 of `count`. Before 2.12, a stream can neither be converted within its account nor promoted. */
export function dealHandovers(seed: number, line: string, count: number): readonly Round[] {
  const roundOf = dealer(new Random(seed), line, 'H', handoverHeadStarts);
  const pairs = isAtLeast(line, 2, 12) ? Math.ceil(count / 120) : 0;
  const pair = () => [roundOf('none', handoverCards.none), roundOf('crash', handoverCards.crash)];
  return Array.from({ length: pairs }, pair).flat();
}

/** Two rounds for each 120 of `count`, without faults or traffic: one of actions, and from 2.12 on one of handovers. */
export function dealIntrusions(seed: number, line: string, count: number): readonly Round[] {
  const random = new Random(seed);
  const roundOf = dealer(random, line, 'I', [0]);
  const intruded = (cards: readonly Card[], mostRequests: (card: Card) => number): Round => {
    const round = roundOf('none', cards);
    const cases = round.cases.map((one, at): PlanCase => {
      const acts = intruderActs.filter((act) => act !== 'damage' && (act !== 'moveLeader' || one.members.length > 1));
      const intrusion = { act: random.pick(acts), afterRequests: random.integer(0, mostRequests(cards[at]!)) };
      return { ...one, traffic: 'none', intrusion };
    });
    return { ...round, cases };
  };
  const pair = () => {
    const cards = [
      ...firstCards,
      ...removingCards,
      ...shuffled(random, peerCards).slice(0, 8),
      ...shuffled(random, deck),
    ];
    const actions = intruded(cards.slice(0, perRound), (card) => (peerCards.includes(card) ? 1 : 0));
    return isAtLeast(line, 2, 12) ? [actions, intruded(handoverCards.crash, () => 10)] : [actions];
  };
  return Array.from({ length: Math.ceil(count / 120) }, pair).flat();
}

/** A round for each 120 of `count`, of the cards that can have three replicas on disk, one of them on the victim. */
export function dealDamage(seed: number, line: string, count: number): readonly Round[] {
  const random = new Random(seed);
  const roundOf = dealer(random, line, 'ID', [0]);
  const fits = ({ members, storage }: StreamScene) =>
    members.length === 3 && members.includes(victim) && storage === 'file';
  const fitting =
    (card: Card): Card =>
    (...args) => {
      const tries = Array.from({ length: 50 }, () => card(...args));
      return tries.find(fits) ?? tries[0]!;
    };
  const handovers = isAtLeast(line, 2, 12) ? handoverCards.crash.slice(-8) : [];
  return Array.from({ length: Math.ceil(count / 120) }, () => {
    const round = roundOf('damage', [...firstCards, ...peerCards, ...handovers].map(fitting));
    const cases = round.cases.filter(fits).map((one): PlanCase => {
      const afterRequests = random.integer(0, isHandover(one.wish) ? 10 : 1);
      return { ...one, traffic: 'none', intrusion: { act: 'damage', afterRequests } };
    });
    return { ...round, cases };
  });
}

/** A case is the same for a seed and a line, whatever the count. The rounds hold at least `count` cases. */
export function dealRounds(seed: number, line: string, count: number) {
  const random = new Random(seed);
  const roundOf = dealer(random, line, 'P', commandHeadStarts);
  const pile: Card[] = [];
  const filled = (cards: readonly Card[], size = perRound) => {
    if (pile.length < size) pile.push(...shuffled(random, deck));
    return [...cards, ...pile.splice(0, size - cards.length)];
  };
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

/** Of the seed 110: R1 streams that are edited while they move, which splits them before 2.15. They take over a minute. */
export function dealFailed(_: number, line: string): readonly Round[] {
  const rounds = isAtLeast(line, 2, 15) ? [] : dealIntrusions(110, line, 240);
  const cases = rounds
    .flatMap((round) => round.cases)
    .filter(({ name }) => name === 'I0031' || (line === '2.12' && name === 'I0094'));
  const renamed = cases.map((one) => ({ ...one, name: one.name.replace('I', 'F') }));
  return rounds.slice(0, 1).map((round) => ({ ...round, cases: renamed }));
}

/** Of the seed 1: conversions whose stream is edited while it is closed. */
const hasFailed: Readonly<Record<string, Intrusion>> = {
  I0060: { act: 'edit', afterRequests: 6 },
  I0061: { act: 'edit', afterRequests: 7 },
};

/** The same cases each time, with neither faults nor traffic, so that nothing depends on luck. */
export function dealSample(line: string) {
  const roundOf = dealer(new Random(1), line, 'S', [0]);
  const still = (cards: readonly Card[], isShared = false): Round => {
    const round = roundOf('none', cards, isShared);
    return { ...round, cases: round.cases.map((one) => ({ ...one, traffic: 'none' })) };
  };
  const [restores, servers, evacuation] = [still(restoreCards), still(ofServers), still(evacuated, true)];
  const [streams, handovers] = [still([...firstCards, ...removingCards]), still(handoverCards.sample)];
  const dealt = dealIntrusions(1, line, 1).flatMap(({ cases }) => cases);
  const failed = Object.entries(hasFailed).map(([name, intrusion]) => ({
    ...dealt.find((one) => one.name === name)!,
    intrusion,
  }));
  return {
    restores,
    servers,
    evacuation,
    streams,
    handovers: { ...handovers, cases: [...handovers.cases, ...failed] },
  };
}
