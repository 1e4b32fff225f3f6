import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { allHave } from '#domain/base/version.ts';
import type { ConsumerModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { isChanging, leaderOf, stepDownRefusal, type ReplicatedAsset } from '#domain/actions/preconditions/group.ts';
import { successionOf } from '#domain/actions/preconditions/successor.ts';
import type { SequenceStep } from '#domain/actions/steps/run-steps.ts';

/** A leadership transfer from one peer to another, by a step-down with a preferred leader. */
export interface LeaderMove {
  readonly stream: StreamModel;
  /** `null`: the stream's own leadership. */
  readonly consumer: ConsumerModel | null;
  readonly from: ServerName;
  readonly to: ServerName;
  /** The stream's write rate in messages per second; `null` for a consumer, or if unknown (counted as zero). */
  readonly rate: number | null;
}

/** What a server leads. */
export interface LeaderLoad {
  readonly streams: number;
  readonly consumers: number;
  /** Messages per second, over the streams whose rate is known. */
  readonly rate: number;
}

export interface LeaderPlan {
  /** In execution order: streams first, busiest first. */
  readonly moves: readonly LeaderMove[];
  readonly before: ReadonlyMap<ServerName, LeaderLoad>;
  readonly after: ReadonlyMap<ServerName, LeaderLoad>;
  /** Streams that stay on the server because no peer can take over now: R1, unhealthy, or in an unreachable account. */
  readonly staying: readonly StreamModel[];
  readonly stayingConsumers: number;
}

export interface LeaderInput {
  readonly servers: readonly ServerModel[];
  readonly streams: readonly StreamModel[];
  /** The consumers loaded so far. Their leaders are independent of their stream's. Short-lived ones are never moved. */
  readonly consumers: readonly ConsumerModel[];
  readonly rateOf: (stream: StreamKey) => number | null;
  /** Whether the account's API is reachable, so that the leader can be asked to step down. */
  readonly isReached: (stream: StreamModel) => boolean;
}

/** Per plan. Further moves are planned afterwards, from fresh data. */
export const maxLeaderMoves = 200;

/** An idle stream still costs its leader heartbeats, acknowledgements and consumers. In messages per second. */
const idleWeight = 1;
/** Differences below this fraction of the average server load are left alone. */
const tolerance = 0.05;

/** Moves all leaders off a server, each to the peer with the lowest load of that kind. It may be more than one plan holds. */
export function movesOff(input: LeaderInput, server: ServerName): readonly LeaderMove[] {
  return kindsOf(input).flatMap(({ candidates, weights }) =>
    candidates
      .filter(({ from }) => from === server)
      .flatMap((one) => applyMove(weights, one, leastLoaded(one.others, weights))),
  );
}

export function planLeadersOff(input: LeaderInput, server: ServerName): LeaderPlan {
  const moves = movesOff(input, server);
  // Leaders left for a later plan do not count as staying.
  const leaving = new Set(moves.map(keyOfMove));
  const isLeft = (key: string, group: ReplicatedAsset) => leaderOf(group) === server && !leaving.has(key);
  return {
    ...planOf(input, moves.slice(0, maxLeaderMoves)),
    staying: input.streams.filter((stream) => isLeft(stream.key, stream)),
    stayingConsumers: input.consumers.filter((consumer) => isLasting(consumer) && isLeft(consumer.key, consumer))
      .length,
  };
}

/**
 * Balances stream leaders by write rate and consumer leaders by count. Every move goes from a busier server to one that
 * remains less busy.
 */
export function planLeaderBalance(input: LeaderInput): LeaderPlan {
  const moves: LeaderMove[] = [];
  const poor = input.servers.filter(({ isPoorLeader }) => isPoorLeader).map(({ name }) => name);
  const isWorthMoving = ({ stream, others }: MoveCandidate) =>
    stream.health === 'healthy' && !others.some((name) => poor.includes(name));
  for (const { candidates, weights } of kindsOf(input)) {
    const left = new Set(candidates.filter(isWorthMoving));
    const slack = tolerance * average(weights);
    while (moves.length < maxLeaderMoves) {
      const best = bestOf(left, weights, slack);
      if (best === null) break;
      left.delete(best.one);
      moves.push(...applyMove(weights, best.one, best.to));
    }
  }
  return planOf(input, moves);
}

/** The step-downs of a plan. If `away` is the meta leader, the last one is for that. */
export function stepsOfPlan(
  { moves }: LeaderPlan,
  { servers, metas }: Pick<EvacuationCluster, 'servers' | 'metas'>,
  away: ServerName | null,
): readonly SequenceStep[] {
  const supportsPreferred = allHave(servers, 'preferredLeader');
  const ofMetas = metas.flatMap(({ domain, leadership }): readonly SequenceStep[] =>
    leadership.kind === 'led' && leadership.by === away
      ? [{ command: { kind: 'metaStepDown', domain, preferred: null }, from: away }]
      : [],
  );
  return [...moves.map((move) => stepOf(move, supportsPreferred)), ...ofMetas];
}

/** The step-down for a move. Unless `supportsPreferred`, the group elects any peer. */
export function stepOf({ stream, consumer, from, to }: LeaderMove, supportsPreferred: boolean): SequenceStep {
  const preferred = supportsPreferred ? to : null;
  const command =
    consumer === null
      ? ({ kind: 'streamStepDown', stream: stream.key, preferred } as const)
      : ({ kind: 'consumerStepDown', consumer: consumer.key, preferred } as const);
  return { command, from };
}

interface MoveCandidate extends Omit<LeaderMove, 'to'> {
  readonly others: readonly ServerName[];
  readonly weight: number;
}

/** Each server's leader load, for either streams or consumers. */
type Weights = Map<ServerName, number>;

interface CandidateSet {
  /** Heaviest first, independent of the input order. */
  readonly candidates: readonly MoveCandidate[];
  readonly weights: Weights;
}

function kindsOf(input: LeaderInput): readonly CandidateSet[] {
  const { streams, consumers, rateOf } = input;
  const byKey = new Map(streams.map((stream) => [stream.key, stream]));
  const ofStreams = streams.map((stream) => {
    const rate = rateOf(stream.key);
    return { stream, consumer: null, group: stream, rate, weight: idleWeight + (rate ?? 0) };
  });
  const ofConsumers = consumers.filter(isLasting).flatMap((consumer) => {
    const stream = byKey.get(consumer.stream);
    return stream ? [{ stream, consumer, group: consumer, rate: null, weight: 1 }] : [];
  });
  return [kindOf(input, ofStreams), kindOf(input, ofConsumers)];
}

interface Led extends Pick<MoveCandidate, 'stream' | 'consumer' | 'rate' | 'weight'> {
  readonly group: ReplicatedAsset;
}

/** The candidates are the groups whose step-down a run would be allowed to make. */
function kindOf({ servers, isReached }: LeaderInput, all: readonly Led[]): CandidateSet {
  const weights: Weights = new Map();
  for (const { name, presence } of servers) if (isInService(presence)) weights.set(name, 0);
  const byName = new Map(servers.map((server) => [server.name, server]));
  const canChoose = allHave(servers, 'preferredLeader');
  const candidates: MoveCandidate[] = [];
  for (const { group, ...one } of all) {
    const from = leaderOf(group);
    if (from === null) continue;
    add(weights, from, one.weight);
    if (isChanging(one.stream) || !isReached(one.stream) || stepDownRefusal(group, null) !== null) continue;
    const { best, unfit } = successionOf(byName, one.stream, group);
    const mayElectDamaged = !canChoose && unfit.some(({ why }) => why === 'damaged');
    if (best.length > 0 && !mayElectDamaged) candidates.push({ ...one, from, others: best });
  }
  return { candidates: candidates.sort(heavierFirst), weights };
}

function bestOf(
  left: ReadonlySet<MoveCandidate>,
  weights: Weights,
  slack: number,
): { readonly one: MoveCandidate; readonly to: ServerName } | null {
  let best: { readonly one: MoveCandidate; readonly to: ServerName } | null = null;
  let bestGain = 0;
  for (const one of left) {
    const to = leastLoaded(one.others, weights);
    if (to === null) continue;
    const gap = weightOf(weights, one.from) - weightOf(weights, to);
    // The drop in the sum of squared loads. The busier server stays at least as busy as the other.
    const gain = one.weight * (gap - one.weight);
    if (gap - one.weight <= slack || gain <= bestGain) continue;
    best = { one, to };
    bestGain = gain;
  }
  return best;
}

/** Applies the move to the weights and returns it; empty if there is no target. */
function applyMove(weights: Weights, candidate: MoveCandidate, to: ServerName | null): readonly LeaderMove[] {
  if (to === null) return [];
  const { stream, consumer, from, rate, weight } = candidate;
  add(weights, from, -weight);
  add(weights, to, weight);
  return [{ stream, consumer, from, to, rate }];
}

function add(weights: Weights, name: ServerName, weight: number): void {
  const known = weights.get(name);
  if (known !== undefined) weights.set(name, known + weight);
}

function leastLoaded(names: readonly ServerName[], weights: Weights): ServerName | null {
  return names.reduce<ServerName | null>(
    (least, name) => (least === null || weightOf(weights, name) < weightOf(weights, least) ? name : least),
    null,
  );
}

function weightOf(weights: Weights, name: ServerName): number {
  return weights.get(name) ?? Number.POSITIVE_INFINITY;
}

function heavierFirst(a: MoveCandidate, b: MoveCandidate): number {
  return b.weight - a.weight || (keyOfMove(a) < keyOfMove(b) ? -1 : 1);
}

export function keyOfMove({ stream, consumer }: Pick<LeaderMove, 'stream' | 'consumer'>): string {
  return consumer?.key ?? stream.key;
}

function average(weights: Weights): number {
  const all = [...weights.values()];
  return all.reduce((sum, weight) => sum + weight, 0) / Math.max(1, all.length);
}

function planOf(input: LeaderInput, moves: readonly LeaderMove[]): LeaderPlan {
  return { moves, before: loadsOf(input, []), after: loadsOf(input, moves), staying: [], stayingConsumers: 0 };
}

function loadsOf(input: LeaderInput, moves: readonly LeaderMove[]): ReadonlyMap<ServerName, LeaderLoad> {
  const { servers, streams, consumers, rateOf } = input;
  const to = new Map(moves.map((move) => [keyOfMove(move), move.to]));
  const loads = new Map<ServerName, { streams: number; consumers: number; rate: number }>();
  for (const { name, presence } of servers)
    if (presence.kind === 'answering') loads.set(name, { streams: 0, consumers: 0, rate: 0 });
  const loadOf = (key: string, group: ReplicatedAsset) => {
    const leader = to.get(key) ?? leaderOf(group);
    return leader === null ? undefined : loads.get(leader);
  };
  for (const stream of streams) {
    const load = loadOf(stream.key, stream);
    if (!load) continue;
    load.streams += 1;
    load.rate += rateOf(stream.key) ?? 0;
  }
  for (const consumer of consumers.filter(isLasting)) {
    const load = loadOf(consumer.key, consumer);
    if (load) load.consumers += 1;
  }
  return loads;
}
