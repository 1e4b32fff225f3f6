import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { contentChangesOf, type StreamContentChange } from '#domain/actions/rules/removal.ts';
import { add, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import { ageCutoffs } from '#domain/config/removal/limits.ts';
import { removalOf, removingFields, type ContentChange } from '#domain/config/removal/removal.ts';
import { gapCount, type ConsumerInterest, type StoredMessages } from '#domain/config/removal/stored-messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { consumerStatePage } from '#wire/ops/account.ts';
import { storedMessagesReply } from '#wire/ops/stored-messages.ts';
import { requestMessageHead } from './asset-preflight.ts';
import type { PipelineDeps } from './deps.ts';
import { streamClient } from './stream-client.ts';

/** An open dialog plans again every few seconds, so longer lists of subjects or deleted sequences are not requested. */
const longestList = 2000;

/**
 * Reads what is needed to count the messages that a change removes: nothing if it cannot remove any, and details only
 * if the stream's totals leave the number open. `null`: the stream was not read.
 */
export async function readStored(
  deps: PipelineDeps,
  command: Command,
  preflight: PreflightResult,
): Promise<ReadonlyMap<StreamKey, StoredMessages | null>> {
  const model = deps.model();
  const changes = model === null ? [] : contentChangesOf(model, command, preflight);
  return new Map(await Promise.all(changes.map(async (one) => [one.stream, await readOne(deps, one)] as const)));
}

async function readOne(deps: PipelineDeps, { stream, change }: StreamContentChange): Promise<StoredMessages | null> {
  if (removalOf(change, null) === undefined) return null;
  const place = streamPlace(stream);
  const totals = await streamClient(deps, place).info(storedMessagesReply);
  if (!totals.ok) return null;
  const rough = removalOf(change, totals.value);
  return rough === undefined || rough.atLeast === rough.atMost || change.kind === 'sourcing'
    ? totals.value
    : withDetails(deps, place, change, totals.value);
}

async function withDetails(
  deps: PipelineDeps,
  place: StreamAddress,
  change: ContentChange,
  totals: StoredMessages,
): Promise<StoredMessages> {
  const fields = change.kind === 'streamUpdate' ? removingFields(change, totals) : [];
  const needsConsumers = change.kind === 'streamUpdate' ? fields.includes('retention') : totals.consumerCount > 1;
  const needsSubjects = change.kind !== 'streamUpdate' || fields.includes('maxMsgsPerSubject');
  // The consumers come first: a message that arrives in between then counts as kept by none of them.
  const listed = needsConsumers ? await listConsumerStates(deps, place) : null;
  const lists = {
    ...(gapCount(totals) <= longestList && { deleted_details: true }),
    ...(needsSubjects && totals.subjectCount <= longestList && { subjects_filter: '>' }),
  };
  const detailed = await streamClient(deps, place).info(storedMessagesReply, JSON.stringify(lists));
  if (!detailed.ok) return totals;
  const stored = detailed.value;
  const times = change.kind === 'streamUpdate' && fields.includes('maxAge') ? ageCutoffs(change.after, stored) : [];
  const found = await Promise.all(times.map((time) => sequenceAt(deps, place, stored, time)));
  return { ...stored, ...(listed?.ok === true && { consumers: listed.value }), sequenceAt: new Map(found.flat()) };
}

/** The first page, which holds up to 256 consumers. */
export function listConsumerStates(deps: PipelineDeps, place: StreamAddress): Queried<readonly ConsumerInterest[]> {
  return streamClient(deps, place).allConsumers(consumerStatePage, { maxPages: 1 });
}

/** Servers before 2.11 reject the request. */
async function sequenceAt(
  deps: PipelineDeps,
  place: StreamAddress,
  { lastSeq }: StoredMessages,
  time: number,
): Promise<readonly (readonly [number, Count])[]> {
  const first = await requestMessageHead(deps, place, JSON.stringify({ start_time: new Date(time).toISOString() }));
  return first.ok ? [[time, first.value?.sequence ?? add(lastSeq, 1)]] : [];
}
