import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, ConsumerModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isOutOfService } from '#domain/cluster/model/presence.ts';
import { isNearlyFull } from '#domain/cluster/model/storage.ts';
import type { FindingCandidate } from '#domain/cluster/diagnosis/finding-rule.ts';
import { consumerSubject, routeBrokenId, serverDownId, streamSubject } from '#domain/cluster/diagnosis/subjects.ts';
import type { Some } from './suspects.ts';

/** What has a Raft group and replicas. */
export type JudgedAsset = StreamModel | ConsumerModel;

/** A finding about these members, whose assets are all of one kind. The evidence is that of the one named `first`. */
export function about(
  model: ClusterModel,
  members: Some<{ readonly asset: JudgedAsset }>,
  values: FindingCandidate['values'],
): Pick<FindingCandidate, 'subjects' | 'count' | 'values'> {
  const subjectOf = ({ asset }: (typeof members)[number]) =>
    'stream' in asset ? consumerSubject(model, asset) : streamSubject(asset);
  const first = subjectOf(members[0]);
  const subjects = [first, ...members.slice(1).map(subjectOf)] as const;
  return { subjects, count: members.length, values: { ...values, first: first.name } };
}

export function serversOf(replicas: readonly ReplicaModel[]): readonly ServerName[] {
  return replicas.flatMap(({ server }) => server ?? []);
}

export function isAway({ presence }: ReplicaModel): boolean {
  return isOutOfService(presence);
}

/** A follower that responds to Conclave, but that its leader has not seen for 10 s, or never. */
export function isDetached({ role, presence, contact }: ReplicaModel): boolean {
  return (
    role === 'follower' && presence.kind === 'answering' && (contact.kind === 'lost' || contact.kind === 'unknown')
  );
}

/** The domain's servers that are down or leaving: the likely holders of a replica whose server is unknown. */
export function serversAway({ servers }: ClusterModel, domain: DomainName): readonly ServerName[] {
  return [...servers.values()]
    .filter((server) => server.domain === domain && server.jetstream !== false && isOutOfService(server.presence))
    .map(({ name }) => name);
}

/** The findings that would explain trouble with the replicas on these servers. For `causedBy`. */
export function serverCauses(model: ClusterModel, servers: Iterable<ServerName>): readonly string[] {
  const ids = [...new Set(servers)].flatMap((name) => {
    const server = model.servers.get(name);
    if (server?.presence.kind !== 'answering' || isOutOfService(server.presence)) return [serverDownId(name)];
    const { totals, cluster } = server;
    const full = totals && isNearlyFull(totals.storage, totals.maxStorage) ? ['storageFull'] : [];
    return [serverDownId(name), ...full, `serverUnhealthy:${name}`, routeBrokenId(cluster)];
  });
  return [...new Set(ids)];
}

/** The member with the highest score, followed by the others. */
export function worstFirst<Member>(members: Some<Member>, score: (member: Member) => number): Some<Member> {
  const worst = members.reduce((best, member) => (score(member) > score(best) ? member : best));
  return [worst, ...members.filter((member) => member !== worst)];
}
