import { add, type Count } from '#domain/base/count.ts';
import type { DomainName, ServerName, StreamKey } from '#domain/base/ids.ts';
import type {
  ConsumerModel,
  MetaGroup,
  ReplicaModel,
  ServerModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { isUnreported } from '#domain/cluster/model/replica-size.ts';
import { stopsWithout, usableVotes, type Voters } from '#domain/cluster/model/usable-votes.ts';
import { consumerVote, isReplicated, metaVote, streamVote } from '#domain/cluster/model/votes.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';

/** The rows to evaluate. */
export interface FailureImpactCluster {
  readonly servers: readonly ServerModel[];
  readonly metas: readonly MetaGroup[];
  readonly streams: readonly StreamModel[];
  /** The consumers whose details are loaded; `undefined` if none are. */
  readonly consumers?: readonly ConsumerModel[];
}

/** The impact of some servers failing, if nothing else changes. */
export interface FailureImpact {
  /** Selected servers that respond now and so would be lost. The others are already down or unknown. */
  readonly lost: readonly ServerName[];
  /** Selected servers that are already not responding; their failure changes nothing. */
  readonly unresponsive: readonly ServerName[];
  /** Selected servers whose presence or identity is unknown. */
  readonly notKnown: readonly ServerName[];
  readonly metas: readonly MetaImpact[];
  readonly streams: RowImpacts<StreamModel>;
  /** `null` if no consumers were given. */
  readonly consumers: ConsumerImpacts | null;
  /** Client connections that would have to move to other servers; `null` if unknown for any lost server. */
  readonly connections: number | null;
  /** Responding servers that would remain, excluding those in lame duck mode. */
  readonly remaining: number;
}

export interface MetaImpact {
  readonly domain: DomainName;
  readonly fate: 'keeps' | 'stops' | 'without' | 'notKnown';
  readonly before: Quorum;
  readonly after: Quorum;
  /** The current leader, if the group keeps quorum but must elect a new one. */
  readonly moves: ServerName | null;
}

/** Rows by impact. A row in none of the lists is unaffected. */
export interface RowImpacts<Row> {
  /** Available now, but would have too few replicas left that are intact and reach each other. */
  readonly stops: readonly Row[];
  /** Would lose their last responding replica and become unreadable. Most are also in `stops`. */
  readonly unreachable: readonly Row[];
  /** Already unavailable, regardless of this failure. */
  readonly without: readonly Row[];
  /** Their servers are unknown. */
  readonly notKnown: readonly Row[];
  /** Keep quorum but lose their leader, and elect another. */
  readonly moves: readonly Row[];
  /** The number of rows that keep quorum, including those in `moves`. */
  readonly keep: number;
}

export interface ConsumerImpacts extends RowImpacts<ConsumerModel> {
  /** Would keep their own quorum, but their stream stops. */
  readonly withStream: readonly ConsumerModel[];
}

/** Computes the impact of these servers failing. Unresponsive servers always count as failed. */
export function failureImpactOf(cluster: FailureImpactCluster, chosen: Iterable<ServerName>): FailureImpact {
  const servers = new Map(cluster.servers.map((server) => [server.name, server]));
  const names = [...new Set(chosen)].sort();
  const inState = (...kinds: readonly (string | undefined)[]) =>
    names.filter((name) => kinds.includes(servers.get(name)?.presence.kind));
  const lost = inState('answering');
  const gone = new Set(lost);
  const streams = impactsOf(cluster.streams, ofStreams, gone);
  return {
    lost,
    unresponsive: inState('silent', 'neverHeard'),
    notKnown: inState('unknown', undefined),
    metas: cluster.metas.map((meta) => metaWithout(meta, servers, gone)),
    streams,
    consumers: cluster.consumers === undefined ? null : consumersWithout(cluster.consumers, streams, servers, gone),
    connections: connectionsOf(lost.map((name) => servers.get(name))),
    remaining: cluster.servers.filter(({ name, presence }) => isInService(presence) && !gone.has(name)).length,
  };
}

/** The streams that elect a leader or fall short of intact replicas, while a damaged replica remains and could then serve them. */
export function exposedToDamage({ streams, lost }: FailureImpact): readonly StreamModel[] {
  return [...streams.stops, ...streams.moves].filter(({ replicas }) =>
    replicas.some(({ isDamaged, server }) => isDamaged && server !== null && !lost.includes(server)),
  );
}

/** The number of R1 streams, and the total messages and bytes of all given streams. */
export function storedTotals(streams: readonly StreamModel[]): {
  readonly single: number;
  readonly messages: Count;
  readonly bytes: Count;
} {
  const states = streams.flatMap(({ state }) => (state === null ? [] : [state]));
  return {
    single: streams.filter((stream) => !isReplicated(stream)).length,
    messages: states.reduce<Count>((sum, state) => add(sum, state.messages), 0),
    bytes: states.reduce<Count>((sum, state) => add(sum, state.bytes), 0),
  };
}

function metaWithout(
  meta: MetaGroup,
  servers: ReadonlyMap<ServerName, ServerModel>,
  gone: ReadonlySet<ServerName>,
): MetaImpact {
  const { domain, quorum: before, leadership } = meta;
  const vote = metaVote(meta, servers);
  if (vote === null) return { domain, fate: 'notKnown', before, after: before, moves: null };
  const after = { ...before, have: usableVotes(vote, gone) };
  const fate = vote.have < vote.need ? 'without' : stopsWithout(vote, gone) ? 'stops' : 'keeps';
  const moves = fate === 'keeps' && leadership.kind === 'led' && gone.has(leadership.by) ? leadership.by : null;
  return { domain, fate, before, after, moves };
}

interface ImpactRules<Row> {
  readonly voteOf: (row: Row) => Voters | null;
  /** Whether this replica can currently be read. */
  readonly isReachable: (replica: ReplicaModel) => boolean;
  /** For a row with unknown voters: whether all responding servers report that they do not have it. */
  readonly isGone: (row: Row) => boolean;
}

const ofStreams: ImpactRules<StreamModel> = {
  voteOf: streamVote,
  // A server that responds without reporting the replica does not have it.
  isReachable: (replica) => replica.presence.kind === 'answering' && !isUnreported(replica),
  isGone: ({ health }) => health === 'unreachable',
};

const ofConsumers: Omit<ImpactRules<ConsumerModel>, 'voteOf'> = {
  isReachable: ({ presence, role }) => presence.kind === 'answering' && role !== 'pending',
  isGone: () => false,
};

function impactsOf<Row extends Pick<StreamModel, 'group' | 'replicas'>>(
  rows: readonly Row[],
  { voteOf, isReachable, isGone }: ImpactRules<Row>,
  gone: ReadonlySet<ServerName>,
): RowImpacts<Row> {
  const none = (): Row[] => [];
  const impacts = { stops: none(), unreachable: none(), without: none(), notKnown: none(), moves: none() };
  let keep = 0;
  for (const row of rows) {
    const vote = voteOf(row);
    if (vote === null) {
      impacts[isGone(row) ? 'without' : 'notKnown'].push(row);
      continue;
    }
    const works = vote.have >= vote.need;
    if (!stopsWithout(vote, gone)) {
      keep += 1;
      const { leadership } = row.group;
      if (leadership.kind === 'led' && gone.has(leadership.by)) impacts.moves.push(row);
      continue;
    }
    impacts[works ? 'stops' : 'without'].push(row);
    const responding = row.replicas.filter(isReachable);
    if (responding.length > 0 && responding.every(({ server }) => server !== null && gone.has(server)))
      impacts.unreachable.push(row);
  }
  return { ...impacts, keep };
}

function consumersWithout(
  consumers: readonly ConsumerModel[],
  streams: RowImpacts<StreamModel>,
  servers: ReadonlyMap<ServerName, ServerModel>,
  gone: ReadonlySet<ServerName>,
): ConsumerImpacts {
  const stops = new Set<StreamKey>(streams.stops.map(({ key }) => key));
  const own = impactsOf(consumers, { ...ofConsumers, voteOf: (row) => consumerVote(row, servers) }, gone);
  const others = new Set([...own.stops, ...own.without, ...own.notKnown]);
  const withStream = consumers.filter((row) => stops.has(row.stream) && !others.has(row));
  return {
    ...own,
    moves: own.moves.filter(({ stream }) => !stops.has(stream)),
    keep: own.keep - withStream.length,
    withStream,
  };
}

function connectionsOf(servers: readonly (ServerModel | undefined)[]): number | null {
  let sum = 0;
  for (const server of servers) {
    if (server?.load == null) return null;
    sum += server.load.connections;
  }
  return sum;
}
