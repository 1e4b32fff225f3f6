import { serverName, streamPlace, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { completeServers, type Comparison } from '#domain/cluster/verification/comparison.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import type { VerificationError } from '#domain/runs/verification.ts';
import { err, ok } from '#lib/result.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import type { ReplicatedStream } from '#wire/ops/verification.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { ReadContext } from '#commands/messages/consumer-reader.ts';
import { compareReplicas, type ComparedReplicas } from './compare-replicas.ts';
import { consumerReader } from './replica-reader.ts';
import { leaderReader, makeLeader, type StepDown } from './leader-reader.ts';
import { askLeader, type Tried } from './reader.ts';

export interface VerifyOrder {
  readonly stream: StreamKey;
  /** MiB a second. */
  readonly rate: number;
  /** `null`: leaders must stay. */
  readonly stepDown: StepDown | null;
  readonly signal: AbortSignal;
  /** With the number of messages read so far. */
  readonly onRead: (reads: number) => void;
}

const rangeSize = 100_000;
/** What a message costs besides its body, so that small ones are paced too. */
const messageBytes = 256;
/** Each server expires messages by its own clock and timer (ms). */
const expiryMargin: DurationMs = 60_000;
const withoutConsumers: readonly VerificationError['kind'][] = ['needsLeaders', 'consumerRefused', 'denied'];

/** Compares every message of a stream's replicas. Acknowledges and removes nothing. */
export async function verifyStream(deps: PipelineDeps, order: VerifyOrder): Tried<Comparison> {
  const context = { deps, place: streamPlace(order.stream), signal: order.signal };
  const info = await askLeader(context);
  if (!info.ok) return info;
  const start = info.value;
  if (start.group.replicas.length === 0) return err({ kind: 'oneReplica' });
  const away = await peersAway(context);
  if (!away.ok) return away;
  const servers = peersOf(start).filter((server) => !away.value.includes(server));
  if (servers.length < 2) return err({ kind: 'peerAway', servers: away.value });
  const compared = await compare(context, order, start, servers);
  if (!compared.ok) return compared;
  if (compared.value.faults.length === 0)
    return away.value.length === 0 ? compared : err({ kind: 'othersEqual', servers: away.value });
  // A replica that has been cut off since the start differs without being damaged.
  const since = await peersAway(context);
  if (!since.ok) return since;
  return since.value.some((one) => servers.includes(one)) ? err({ kind: 'peerAway', servers: since.value }) : compared;
}

async function compare(
  context: ReadContext,
  order: VerifyOrder,
  start: ReplicatedStream,
  servers: readonly ServerName[],
): Tried<Comparison> {
  const { stepDown } = order;
  const replicas = {
    servers,
    peers: peersOf(start).length,
    lastSeq: start.lastSeq,
    rangeSize,
    pace: pacer(context, order),
    wait: (ms: DurationMs) => sleep(context.deps.clock, ms, context.signal),
    look: () => look(context, start),
  };
  const byConsumers =
    start.retention === 'limits'
      ? await compareReplicas({ ...replicas, read: consumerReader(context, start.maxInactivity) })
      : err({ kind: 'needsLeaders' } as const);
  if (byConsumers.ok || stepDown === null || !withoutConsumers.includes(byConsumers.error.kind)) return byConsumers;
  const byLeaders = await compareReplicas({ ...replicas, read: leaderReader(context, stepDown) });
  // The first leader returns, unless it is damaged and another is not.
  const complete = byLeaders.ok ? completeServers(byLeaders.value) : [];
  const leader = servers.find((server) => complete.length === 0 || complete.includes(server));
  if (leader !== undefined) await makeLeader(context, stepDown, leader);
  return byLeaders;
}

async function look(context: ReadContext, start: ReplicatedStream): ReturnType<ComparedReplicas['look']> {
  const now = await askLeader(context);
  if (!now.ok) return now;
  const shapeOf = (stream: ReplicatedStream) =>
    [stream.retention, stream.group.raftGroup, ...peersOf(stream).toSorted()].join();
  const { lastSeq, maxAge, reportedAt, group } = now.value;
  if (group.desired !== null || shapeOf(now.value) !== shapeOf(start)) return err({ kind: 'changed' });
  const margin = Math.min(expiryMargin, maxAge / 2);
  return ok({ lastSeq, expiring: maxAge === 0 ? 0 : (reportedAt ?? context.deps.clock.now()) - maxAge + margin });
}

/** The followers that are not current once within 5 s. Under writes, any of them is behind for a moment. */
function peersAway(context: ReadContext): Tried<readonly ServerName[]> {
  let away: readonly ServerName[] | undefined;
  const look = async () => {
    const info = await askLeader(context);
    if (!info.ok) return info;
    const behind = info.value.group.replicas.filter(({ current, offline }) => offline || !current).map(nameOf);
    return ok((away = (away ?? behind).filter((server) => behind.includes(server))));
  };
  const wait = { clock: context.deps.clock, signal: context.signal, timeout: 5000, pause: 200 };
  return waitUntil(wait, look, (seen) => !seen.ok || seen.value.length === 0);
}

function pacer({ deps: { clock }, signal }: ReadContext, { rate, onRead }: VerifyOrder): ComparedReplicas['pace'] {
  const bytesPerMs = (rate * 1024 * 1024) / 1000;
  let reads = 0;
  let since = clock.now();
  return async (batch) => {
    onRead((reads += batch.length));
    const due = batch.reduce((sum, { bytes }) => sum + bytes + messageBytes, 0) / bytesPerMs;
    const left = due - Math.abs(clock.now() - since);
    if (left > 0) await sleep(clock, left, signal);
    since = clock.now();
  };
}

/** The leader first. */
function peersOf({ group: { leader, replicas } }: ReplicatedStream): readonly ServerName[] {
  return [...(leader === null ? [] : [leader]), ...replicas.map(nameOf)];
}

function nameOf({ name, peer }: PeerFacts): ServerName {
  return name ?? serverName(peer);
}
