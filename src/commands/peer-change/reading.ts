import type { ArrivalReading } from '#domain/actions/arrival/arrival.ts';
import { consumersReadSince, streamsChangedBy, type Baseline } from '#domain/actions/arrival/baseline.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { leaderOf, peersOf } from '#domain/actions/preconditions/group.ts';
import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { isReported } from '#domain/cluster/losses/compare.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** Reads these streams with their consumers now. Leaves out a stream if it has no leader or a peer has not responded. */
export async function readStreams(
  deps: PipelineDeps,
  streams: readonly StreamModel[],
): Promise<ReadonlyMap<StreamKey, ArrivalReading>> {
  const at = deps.clock.now();
  const answered = await readAccounts(deps, streams);
  const model = deps.model();
  const readings = new Map<StreamKey, ArrivalReading>();
  if (model?.link !== 'live') return readings;
  const hasAnswered = (name: ServerName) => answered.has(name) || model.servers.get(name)?.isByLeaders === true;
  for (const { key } of streams) {
    const stream = model.streams.get(key);
    if (!isReported(stream) || leaderOf(stream) === null || !peersOf(stream).every(hasAnswered)) continue;
    const rows = consumersOf(model, key);
    const listed = stream.consumers?.complete === true && stream.consumers.count <= rows.length ? rows : null;
    readings.set(key, { stream, consumers: consumersReadSince(model, stream, at), listed, at });
  }
  return readings;
}

/**
 * Reads the consumers of the streams that a command changes. The returned function adds the streams' own state, and is
 * to be called after the read that precedes the request. It leaves out the consumers whose loss the plan has named.
 */
export async function prepareBaselines(
  deps: PipelineDeps,
  command: Command,
): Promise<(plan: Plan) => readonly Baseline[]> {
  const at = deps.clock.now();
  const changed = () => {
    const model = deps.model();
    return model ? streamsChangedBy(model, command) : [];
  };
  await readAccounts(deps, changed());
  const model = deps.model();
  return ({ losesPositions = [] }) =>
    changed().map((stream) => {
      const consumers = model ? consumersReadSince(model, stream, at) : [];
      return { stream, consumers: consumers.filter(({ key }) => !losesPositions.includes(key)), at };
    });
}

/** Resolves with the servers that have responded to every read. */
async function readAccounts({ read }: PipelineDeps, streams: readonly StreamModel[]): Promise<ReadonlySet<ServerName>> {
  const answers: ReadonlySet<ServerName>[] = [];
  for (const account of new Set(streams.map((stream) => stream.account))) {
    const [only, ...others] = streams.filter((stream) => stream.account === account);
    const scope = only && others.length === 0 && { stream: only.name, consumersOf: only.key };
    answers.push(await read({ kind: 'account', account, withAllConsumers: true, ...scope }));
  }
  const [first = [], ...others] = answers;
  return new Set([...first].filter((name) => others.every((answered) => answered.has(name))));
}
