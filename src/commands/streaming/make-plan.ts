import type { StreamingSource } from '../../collect/streaming-source';
import { streamKey, streamName } from '../../domain/base/ids';
import { readConsumerMark, type ConsumerMark } from '../../domain/streaming/move/marks';
import type { MoveChoices, MovedChannel, MovePlan, MoveRefusal, MoveReport } from '../../domain/streaming/move/move';
import { isPrefix } from '../../domain/streaming/move/names';
import { caveatsOf, copiesAmong, planChannels, type ChannelCopy } from '../../domain/streaming/move/plan';
import { versionRefusal } from '../../domain/streaming/move/target-version';
import { err, ok, type Result } from '../../lib/result';
import { targetStreamPage } from '../../wire/ops/account';
import { pages, streamConsumers } from '../account/account';
import { ownConnection } from '../account/own-connection';
import type { PipelineDeps } from '../deps';

type Planning<Value> = Promise<Result<Value, MoveRefusal>>;

const partialList: MoveRefusal = { kind: 'target', failure: { kind: 'silent' } };

/** Reads both sides now, and changes nothing. */
export async function makePlan(deps: PipelineDeps, source: StreamingSource, choices: MoveChoices): Planning<MovePlan> {
  const refusal = targetRefusal(deps, choices);
  if (refusal !== null) return err(refusal);
  const { service, clusterId, channels: list } = await source.refresh();
  if (service.kind === 'twoActive') return err({ kind: 'twoActive' });
  if (service.kind !== 'served' || clusterId === null) return err({ kind: 'notServed' });
  if (list?.isComplete !== true) return err({ kind: 'noChannelList' });
  const streams = await pages(deps, choices, ['STREAM', 'LIST'], targetStreamPage, new AbortController().signal);
  if (!streams.ok) return err({ kind: 'target', failure: streams.error });
  if (!streams.value.complete) return err(partialList);
  const channels = planChannels(choices, clusterId, list.channels, streams.value.items);
  const copies = [...copiesAmong(streams.value.items, clusterId).values()];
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
    if (!marks.ok) return marks;
    const consumers = [...marks.value.values()].filter((one) => one !== 'unfinished');
    channels.push({ channel: mark.channel, stream: stream.name, ...mark.proof, consumers });
  }
  return ok({ ...whole, account: choices.account, channels });
}

/** Of the stream's consumers that a move has made, by name. */
export async function consumerMarks(
  deps: PipelineDeps,
  { account, domain }: MoveChoices,
  stream: string,
): Planning<ReadonlyMap<string, ConsumerMark>> {
  const key = streamKey(domain, account, streamName(stream));
  const listed = await streamConsumers(deps, { stream: key }, new AbortController().signal);
  if (!listed.ok) return err({ kind: 'target', failure: listed.error });
  if (!listed.value.complete) return err(partialList);
  const marks = listed.value.consumers.flatMap(({ name, config }) => {
    const mark = readConsumerMark(config.metadata);
    return mark === null ? [] : [[name, mark] as const];
  });
  return ok(new Map(marks.sort(([a], [b]) => (a < b ? -1 : 1))));
}
