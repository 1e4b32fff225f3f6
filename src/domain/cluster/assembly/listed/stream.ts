import { approximate } from '#domain/base/count.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import { streamKey, type StreamName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import type { ListedAccount } from '#domain/replies/listed.ts';
import type { ListedStream } from '#domain/cluster/facts/api-facts.ts';
import type { RememberedStream } from '#domain/cluster/inventory/inventory.ts';
import type { ConsumerCount, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionMark, conditionOf, healthOf, intakeOf, type StreamHealth } from '#domain/cluster/model/health.ts';
import { followerMark } from '#domain/cluster/model/marks.ts';
import { isStuck, type Leadership } from '#domain/cluster/raft/leadership.ts';
import type { AssemblyContext } from '#domain/cluster/assembly/server-snapshots.ts';
import { withUnwanted } from '#domain/cluster/assembly/unwanted-subjects.ts';
import { listedGroup, type ListedGroup } from './group.ts';

export interface ListedStreamInput {
  readonly account: ListedAccount;
  readonly name: StreamName;
  readonly stream: ListedStream;
  readonly isOutdated: boolean;
  readonly remembered: RememberedStream | undefined;
  readonly previous: StreamModel | undefined;
}

/** The row of a stream that is known only through its account's API. */
export function listedStreamRow(context: AssemblyContext, input: ListedStreamInput): StreamModel {
  const { account, name, stream, isOutdated, remembered, previous } = input;
  const { detail, stamp } = stream.report ?? {};
  const config = keepIdentity(previous?.config, detail?.config ?? null);
  const configured = config?.replicas ?? remembered?.replicas ?? null;
  const listed = listedGroup(context, {
    asset: stream,
    configured,
    remembered: remembered?.holders,
    isOutdated,
    previous,
  });
  const { group } = listed;
  const { leadership, quorum } = group;
  const state = detail?.state ?? remembered?.state ?? null;
  const replicas = listed.replicas.map((replica) => withStore(replica, stream, state));
  const health = healthIn({ ...listed, replicas }, configured, stream.askedAt);
  const [mirror, sources] = [detail?.mirror ?? null, detail?.sources ?? []];
  const upstreams = leadership.kind !== 'led' ? [] : mirror === null ? sources : [mirror, ...sources];
  const ledSince = detail?.group?.leaderSince ?? detail?.created ?? null;
  const intake = intakeOf({
    config,
    state,
    upstreams,
    ledFor: stamp && ledSince !== null ? stamp.time - ledSince : null,
  });
  return {
    key: previous?.key ?? streamKey(account.domain, account.id, name),
    domain: account.domain,
    account: account.id,
    accountName: account.name,
    name,
    source: detail && !listed.isLost ? 'reported' : state === null ? 'named' : 'remembered',
    health,
    offline: stream.missing?.offline ?? null,
    intake,
    mark: conditionMark[conditionOf({ health, intake, replicas })],
    cluster: detail?.group?.cluster ?? null,
    configuredReplicas: configured,
    config,
    group,
    replicas,
    spare: quorum.have === null || leadership.kind === 'unknown' ? null : Math.max(0, quorum.have - quorum.need),
    state,
    clockShift: stamp ? Math.round((stamp.at - stamp.time) / 1000) * 1000 || 0 : 0,
    consumers: withUnwanted(consumersOf(stream, leadership), config, () =>
      [...(stream.consumers?.items.values() ?? [])].flatMap(({ report }) => report?.detail ?? []),
    ),
    asOf: stamp?.at ?? remembered?.lastSeen ?? null,
    created: detail?.created ?? remembered?.created ?? null,
    mirror,
    sources,
  };
}

/** An election is judged as of the last answer: it may have ended since. */
function healthIn({ group, replicas, isLost }: ListedGroup, configured: number | null, askedAt: LocalMs): StreamHealth {
  const { leadership, quorum, desired } = group;
  if (leadership.kind === 'electing') return isStuck(leadership, askedAt) ? 'leaderless' : 'electing';
  const reconfiguring = desired !== null;
  return healthOf({
    reported: !isLost,
    lost: isLost,
    quorum,
    leadership,
    replicas,
    configured,
    reconfiguring,
    now: askedAt,
  });
}

/** The API counts the consumers of all replicas. */
function consumersOf({ report, consumers, askedAt }: ListedStream, leadership: Leadership): ConsumerCount | null {
  if (report === null) return null;
  const unnamed = consumers?.unnamed ?? 0;
  const count =
    consumers && !consumers.isDenied && consumers.askedAt >= askedAt
      ? consumers.items.size + unnamed
      : report.detail.state.consumers;
  const isUnread = consumers === null && count > 0 && leadership.kind === 'led';
  if (isUnread) return { count, complete: true, isUnread };
  const unknown =
    consumers === null || consumers.isDenied
      ? count
      : [...consumers.items.values()].filter((one) => one.report === null).length + unnamed;
  return { count, complete: true, ...(unknown > 0 && { unknown }) };
}

function withStore(replica: ReplicaModel, stream: ListedStream, state: StreamState | null): ReplicaModel {
  const { store, role, log, presence, contact } = replica;
  if (store.kind === 'leader' || role === 'single') return { ...replica, state };
  const told = { ...replica, byLeader: true as const };
  if (log.kind === 'even') return { ...told, store: { kind: 'complete' } };
  if (log.kind !== 'behind') return told;
  if (approximate(log.entries) <= maxInFlight(stream)) {
    const mark = role === 'pending' ? 'busy' : followerMark(presence, contact, null);
    return { ...told, log: { ...log, lasting: false }, store: { kind: 'complete' }, mark };
  }
  const behind = { kind: 'behind', messages: log.entries, catchUp: null, isByLeader: true } as const;
  return { ...told, log: { ...log, lasting: true }, store: behind, mark: 'busy' };
}

/** While a stream is written to, its followers trail by up to a second of writes, or by a few entries. */
function maxInFlight({ report, rate }: ListedStream): number {
  const written = report?.detail.state.lastTime ?? null;
  return report && written !== null && report.stamp.time - written <= 1000 ? Math.max(10, rate ?? 0) : 0;
}
