import type { ServerName } from '#domain/base/ids.ts';
import type { ReplicaAssessment } from './assessment.ts';
import type { ConsumerModel, MetaGroup, ReplicaModel, ServerModel, StreamModel } from './cluster-model.ts';
import { isInService } from './presence.ts';
import { isUnreported } from './replica-size.ts';
import { cutsAmong, type Voters } from './usable-votes.ts';

type Servers = ReadonlyMap<ServerName, ServerModel>;

/** Has more than one replica, or is configured to. */
export function isReplicated({
  group,
  configuredReplicas,
}: Pick<StreamModel, 'group' | 'configuredReplicas'>): boolean {
  return group.quorum.of > 1 || (configuredReplicas ?? 1) > 1;
}

/** Cached, since rows are immutable and several calculations use each. */
const streamVotes = new WeakMap<StreamModel, Voters | null>();

/** Returns `null` if the voters are unknown. */
export function streamVote(stream: StreamModel): Voters | null {
  const known = streamVotes.get(stream);
  if (known !== undefined) return known;
  const vote = voteOfStream(stream);
  streamVotes.set(stream, vote);
  return vote;
}

function voteOfStream(stream: StreamModel): Voters | null {
  const { have, need } = stream.group.quorum;
  // Servers respond without reporting a stream that they should have, so its state is undecided.
  if (have !== null && have < need && stream.health === 'unknown') return null;
  const vote = voteOf(stream, (replica) => !isUnreported(replica) || replica.contact.kind === 'fresh');
  return vote && withFlaws(vote, (name) => stream.replicas.find(({ server }) => server === name));
}

/** Returns `null` if the voters are unknown. */
export function consumerVote(consumer: Pick<ConsumerModel, 'group' | 'replicas'>, servers: Servers): Voters | null {
  const vote = voteOf(consumer, () => true);
  return vote && withFlaws(vote, (name) => servers.get(name));
}

/** Returns `null` if the voters are unknown. */
export function metaVote({ quorum, peers }: MetaGroup, servers: Servers): Voters | null {
  const { have, need } = quorum;
  if (have === null) return null;
  const named = peers.flatMap(({ server }) => (server === null ? [] : [server]));
  const voters = named.filter((name) => votesInMeta(servers.get(name))).sort();
  return withFlaws({ voters, have, need }, (name) => servers.get(name));
}

function withFlaws(vote: Voters, assessmentOf: (name: ServerName) => ReplicaAssessment | undefined): Voters {
  const damaged = vote.voters.filter((name) => assessmentOf(name)?.isDamaged);
  const cuts = cutsAmong(vote.voters, (name) => assessmentOf(name)?.cutOffFrom);
  return damaged.length + cuts.length === 0 ? vote : { ...vote, flaws: { damaged, cuts } };
}

/** A peer that responds with JetStream disabled has no vote to lose. */
function votesInMeta(server: ServerModel | undefined): boolean {
  return server !== undefined && isInService(server.presence) && server.jetstream !== false && !server.isDisabled;
}

function voteOf(
  { group, replicas }: Pick<ConsumerModel, 'group' | 'replicas'>,
  holds: (replica: ReplicaModel) => boolean,
): Voters | null {
  const { have, need, of } = group.quorum;
  if (have === null) return null;
  const leader = group.leadership.kind === 'led' ? group.leadership.by : null;
  // If there is a leader, only the peers that it lists count, whatever other servers still hold.
  const votingPeers = replicas.filter(
    ({ server, role, presence }) =>
      (of < 2 ? presence.kind === 'answering' : isInService(presence)) &&
      role !== 'pending' &&
      (leader === null || server === leader || role === 'follower'),
  );
  const holding = votingPeers.filter(holds);
  const voters = namesOf(holding.length < have ? votingPeers : holding);
  // A row's count is capped at its group size; without a leader, more servers may hold a replica.
  return { voters, have: have === of ? Math.max(have, voters.length) : have, need };
}

function namesOf(replicas: readonly ReplicaModel[]): readonly ServerName[] {
  return replicas.flatMap(({ server }) => (server === null ? [] : [server])).toSorted();
}
