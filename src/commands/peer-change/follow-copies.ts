import type { Baseline } from '#domain/actions/arrival/baseline.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { isAtRest, lacksLeader, peersOf } from '#domain/actions/preconditions/group.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { processSince } from '#domain/cluster/model/identity.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { sleep } from '#lib/waiting.ts';
import { hasFault } from '#domain/base/version.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { compareData, worstOf, type DataVerdict } from './compare-data.ts';
import { stillRunning, type ChangeProgress } from './progress.ts';
import { readStreams } from './reading.ts';

const lookEvery: DurationMs = 500;
/** A hidden page does not poll streams, so they are read at this interval in any case (ms). */
const readEvery: DurationMs = 5000;
/** An election or a reconnect is over sooner, so an obstacle that lasts this long is the outcome so far (ms). */
const obstacleTime: DurationMs = 30_000;
/** A server that has forgotten a stream in a crash still reports its replica, and deletes it 30 s after its start (ms). */
const orphanTime: DurationMs = 40_000;
/** After this long, a server that is down is not about to come back (ms). */
const patience: DurationMs = 600_000;

/** Waits until the streams' replicas are copied, however long that takes, and compares each with its baseline. */
export async function followCopies(
  deps: PipelineDeps,
  baselines: readonly Baseline[],
  progress: ChangeProgress,
  isRemoving = false,
): Promise<DataVerdict> {
  const verdicts: DataVerdict[] = [];
  let open = baselines;
  while (open.length > 0) {
    const resting = await awaitRest(deps, open, progress);
    if (resting === null) return worstOf([...verdicts, 'unknown']);
    // A stream that somebody has deleted meanwhile cannot be compared, and other findings report one that has vanished.
    const present = resting.filter(({ stream }) => deps.model()?.streams.has(stream.key));
    const verdict = await compareData(deps, present, isRemoving);
    verdicts.push(verdict, present.length < resting.length ? 'unknown' : 'whole');
    // A server may have restarted during the comparison, which must then be repeated.
    const isInDoubt = (baseline: Baseline) => verdict === 'whole' && mayLoseReplica(deps.model(), baseline);
    open = open.filter((baseline) => !resting.includes(baseline) || isInDoubt(baseline));
  }
  return worstOf(verdicts);
}

/** Resolves with the streams that are at rest or gone, as soon as there is one. `null`: it has given up. */
async function awaitRest(
  deps: PipelineDeps,
  baselines: readonly Baseline[],
  { tell, signal }: ChangeProgress,
): Promise<readonly Baseline[] | null> {
  const { clock } = deps;
  const streams = baselines.map(({ stream }) => stream);
  let [readAt, copyingAt] = [clock.now(), clock.now()];
  let obstacle: Outcome | null = null;
  const isAbandoned = () => signal.aborted;
  while (!isAbandoned() && clock.now() - copyingAt < patience) {
    const model = deps.model();
    const resting = baselines.filter((baseline) => model?.link === 'live' && canBeCompared(model, baseline));
    if (resting.length > 0) return resting;
    const obstacles = streams.map(({ key }) => obstacleTo(model, key));
    if (obstacles.includes(null)) {
      if (obstacle !== null) tell(stillRunning);
      [copyingAt, obstacle] = [clock.now(), null];
    } else if (clock.now() - copyingAt > obstacleTime) tell((obstacle = obstacles[0] ?? stillRunning));
    await sleep(clock, lookEvery, signal);
    if (clock.now() - readAt < readEvery || isAbandoned()) continue;
    await readStreams(deps, streams);
    readAt = clock.now();
  }
  return null;
}

function canBeCompared(model: ClusterModel, baseline: Baseline): boolean {
  const stream = model.streams.get(baseline.stream.key);
  return stream === undefined || (isAtRest(stream) && !mayLoseReplica(model, baseline));
}

/** Whether one of the stream's servers has restarted since the baseline, and may yet delete its replica as an orphan. */
function mayLoseReplica(model: ClusterModel | null, { stream: { key }, at }: Baseline): boolean {
  const stream = model?.streams.get(key);
  if (!model || stream === undefined) return false;
  const mayDeleteIt = (server: ServerModel) =>
    hasFault(server.version, 'updateForgotten') &&
    processSince(server, Math.max(at, model.now - orphanTime)) === 'replaced';
  return peersOf(stream)
    .flatMap((name) => model.servers.get(name) ?? [])
    .some(mayDeleteIt);
}

/** What keeps the stream from being copied, as the outcome so far. */
function obstacleTo(model: ClusterModel | null, key: StreamKey): Outcome | null {
  const stream = model?.link === 'live' ? model.streams.get(key) : undefined;
  if (stream === undefined) return { kind: 'notVerified', reason: 'connectionLost' };
  if (lacksLeader(stream)) return { kind: 'notVerified', reason: 'leaderless' };
  const isPeerDown = stream.replicas.some(({ presence }) => isNotResponding(presence));
  return isPeerDown ? { kind: 'notVerified', reason: 'timeout' } : null;
}
