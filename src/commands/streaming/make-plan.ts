import type { StreamingSource } from '#collect/streaming/streaming-source.ts';
import { caveatsOf } from '#domain/streaming/move/caveats.ts';
import type { MoveChoices, MovedChannel, MovePlan, MoveRefusal, MoveReport } from '#domain/streaming/move/move.ts';
import { isPrefix } from '#domain/streaming/move/names.ts';
import { neededClientIds } from '#domain/streaming/move/obstacles.ts';
import { planChannels } from '#domain/streaming/move/plan.ts';
import { copiesAmong, type ChannelCopy } from '#domain/streaming/move/target.ts';
import { versionRefusal } from '#domain/streaming/move/target-version.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { consumerMarks, readTarget } from './read-target.ts';

type Planning<Value> = Promise<Result<Value, MoveRefusal>>;

/** Reads both sides now, and changes nothing. `probedAckPending`: see {@link readTarget}. */
export async function makePlan(
  deps: PipelineDeps,
  source: StreamingSource,
  choices: MoveChoices,
  probedAckPending = 0,
): Planning<MovePlan> {
  const refusal = targetRefusal(deps, choices);
  if (refusal !== null) return err(refusal);
  const { service, clusterId, channels: list } = await source.refresh();
  if (service.kind === 'twoActive') return err({ kind: 'twoActive' });
  if (service.kind !== 'served' || clusterId === null) return err({ kind: 'notServed' });
  if (list?.isComplete !== true) return err({ kind: 'noChannelList' });
  const needsClients = list.channels.some(({ subscriptions }) => neededClientIds(subscriptions).length > 0);
  const clients = needsClients ? await source.readClients() : ok([]);
  if (!clients.ok) return err({ kind: 'noChannelList' });
  const target = await readTarget(deps, choices, clusterId, probedAckPending);
  if (!target.ok) return err({ kind: 'target', failure: target.error });
  const connected = new Set(clients.value.map(({ id }) => id));
  const channels = planChannels(choices, { clusterId, channels: list.channels, connected }, target.value);
  const copies = [...copiesAmong(target.value.streams, clusterId).values()];
  const isDone =
    copies.some(({ mark }) => mark.proof !== null) &&
    channels.every(({ isSkipped, progress }) => isSkipped || progress.kind === 'switched');
  const skipped = channels.flatMap(({ channel, progress }) => (progress.kind === 'switched' ? [] : [channel]));
  const listed = new Set(channels.map(({ channel }) => channel));
  const gone = copies.flatMap(({ mark }) => (mark.proof !== null || listed.has(mark.channel) ? [] : [mark.channel]));
  const report = isDone ? await readReport(deps, choices, { clusterId, skipped, gone }, copies) : ok(null);
  if (!report.ok) return report;
  const caveats = caveatsOf(channels, list.channels);
  return ok({ choices, clusterId, madeAt: deps.clock.now(), channels, caveats, report: report.value });
}

function targetRefusal(deps: PipelineDeps, { account, domain, prefix }: MoveChoices): MoveRefusal | null {
  if (!isPrefix(prefix)) return { kind: 'badPrefix' };
  const tooOld = versionRefusal(deps.model()?.servers.values() ?? [], domain);
  if (tooOld !== null) return tooOld;
  const own = ownConnection(deps, account);
  return own.ok ? null : { kind: 'target', failure: own.error };
}

async function readReport(
  deps: PipelineDeps,
  choices: MoveChoices,
  whole: Pick<MoveReport, 'clusterId' | 'skipped' | 'gone'>,
  copies: readonly ChannelCopy[],
): Planning<MoveReport> {
  const channels: MovedChannel[] = [];
  for (const { stream, mark } of copies.toSorted((a, b) => (a.mark.channel < b.mark.channel ? -1 : 1))) {
    if (mark.proof === null) continue;
    const marks = await consumerMarks(deps, choices, stream.name);
    if (!marks.ok) return err({ kind: 'target', failure: marks.error });
    const consumers = [...marks.value.values()].filter((one) => one !== null && one !== 'unfinished');
    channels.push({ channel: mark.channel, stream: stream.name, ...mark.proof, consumers });
  }
  return ok({ ...whole, account: choices.account, channels });
}
