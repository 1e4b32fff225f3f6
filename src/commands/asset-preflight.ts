import {
  noPreflightResult,
  type AssetPreflight,
  type PreflightResult,
  type StreamContent,
} from '#domain/actions/commands/preflight.ts';
import { peersOf } from '#domain/actions/preconditions/group.ts';
import type { Count } from '#domain/base/count.ts';
import {
  consumerPlace,
  streamKey,
  streamPlace,
  type ConsumerKey,
  type StreamAddress,
  type StreamKey,
} from '#domain/base/ids.ts';
import { lowestVersion, versionsIn } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import { compareConsumerConfig } from '#domain/config/consumer/compare-consumer.ts';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { compareStreamConfig, type StreamEnvironment } from '#domain/config/stream/compare-stream.ts';
import { serverLimits } from '#domain/config/stream/context.ts';
import { existingStreams } from '#domain/config/stream/existing.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { isRefusal } from '#collect/jetstream/errors.ts';
import { ok } from '#lib/result.ts';
import { consumerInfoReply } from '#wire/ops/consumer-info.ts';
import { headOf, messageHeadReply, type SequencedMessageHead } from '#wire/ops/message-head.ts';
import { matchingReply, streamInfoReply } from '#wire/ops/stream-info.ts';
import { findConsumer } from './account/account.ts';
import type { PipelineDeps } from './deps.ts';
import { requestMessage } from './messages/request-message.ts';
import { streamClient } from './stream-client.ts';

/** Reads a stream, consumer or message and compares the requested change with it. No response yields `nothing`. */
export async function runAssetPreflight(deps: PipelineDeps, preflight: AssetPreflight): Promise<PreflightResult> {
  switch (preflight.kind) {
    case 'streamAgainst':
      return compareWithStream(deps, preflight.stream, preflight.config);
    case 'consumerAgainst':
      return compareWithConsumer(deps, preflight.consumer, preflight.config);
    case 'consumer':
      return runConsumerPreflight(deps, preflight);
    case 'streamContent':
    case 'message':
      return runContentPreflight(deps, preflight);
  }
}

async function runContentPreflight(
  deps: PipelineDeps,
  preflight: Extract<AssetPreflight, { kind: 'streamContent' | 'message' }>,
): Promise<PreflightResult> {
  const place = streamPlace(preflight.stream);
  const info = await streamClient(deps, place).find(streamInfoReply);
  if (!info.ok) return noPreflightResult;
  if (info.value === null) return { kind: 'streamGone' };
  const { content } = info.value;
  if (preflight.kind === 'message') {
    const message = await requestMessageHead(deps, place, `{"seq":${String(preflight.sequence)}}`);
    return message.ok ? { kind: 'message', content, message: message.value } : noPreflightResult;
  }
  if (preflight.filter === null) return { kind: 'streamContent', content };
  const matching = await readMatching(deps, place, preflight.filter);
  return matching.ok ? { kind: 'streamContent', content: { ...content, ...matching.value } } : noPreflightResult;
}

async function runConsumerPreflight(
  deps: PipelineDeps,
  { consumer, start }: Extract<AssetPreflight, { kind: 'consumer' }>,
): Promise<PreflightResult> {
  const info = await findConsumer(deps, consumer);
  // The meta leader has said so.
  if (!info.ok) return isRefusal(info.error, 'streamNotFound') ? { kind: 'streamGone' } : noPreflightResult;
  if (info.value === null) return { kind: 'consumerGone' };
  const { facts, config } = info.value;
  if (start === undefined || config.optStartTime === null) return { kind: 'consumer', facts, config };
  const since = JSON.stringify({ start_time: config.optStartTime, next_by_subj: '>' });
  const first = await requestMessageHead(deps, streamPlace(consumerPlace(consumer).stream), since);
  return first.ok ? { kind: 'consumer', facts, config, first: first.value?.sequence ?? null } : noPreflightResult;
}

async function compareWithStream(deps: PipelineDeps, key: StreamKey, config: string): Promise<PreflightResult> {
  const place = streamPlace(key);
  const info = await streamClient(deps, place).peek(streamInfoReply);
  const model = deps.model();
  // A name that is invalid in a subject cannot belong to an existing stream. A validation rule reports it separately.
  if (model === null || (!info.ok && info.error.kind !== 'unsendable')) return noPreflightResult;
  const present = info.ok ? info.value : null;
  const { edit, ...comparison } = compareStreamConfig(config, present, streamEnvironmentOf(model, place));
  return { kind: 'streamAgainst', comparison, content: present?.content ?? null, ...(edit && { edit }) };
}

function streamEnvironmentOf(model: ClusterModel, place: StreamAddress): StreamEnvironment {
  const { account, domain, name } = place;
  const stream = model.streams.get(streamKey(domain, account, name));
  return {
    version: lowestVersion(model.servers.values()),
    streams: existingStreams(model, place).filter((other) => other.name !== name),
    isRoomPartial: model.summary.listing?.hasAllServers === false,
    room: { fit: placementContext([...model.servers.values()]), domain, cluster: null },
    members: stream ? peersOf(stream) : [],
  };
}

async function compareWithConsumer(deps: PipelineDeps, key: ConsumerKey, config: string): Promise<PreflightResult> {
  const place = streamPlace(consumerPlace(key).stream);
  const client = streamClient(deps, place);
  const [info, found] = await Promise.all([
    client.find(streamInfoReply),
    client.peekConsumer(consumerPlace(key).name, consumerInfoReply),
  ]);
  const model = deps.model();
  if (!info.ok) return noPreflightResult;
  if (info.value === null) return { kind: 'streamGone' };
  if (model === null || (!found.ok && found.error.kind !== 'unsendable')) return noPreflightResult;
  const own = found.ok ? found.value : null;
  const present = own && { ...own, created: own.facts.created };
  const { edit, ...comparison } = compareConsumerConfig(config, present, place.name, {
    version: lowestVersion(model.servers.values()),
    versions: versionsIn(model.servers.values(), place.domain),
    stream: readStreamConfig(info.value.config).config,
    consumers: otherConsumers(model, key),
    limits: null,
    serverLimits: serverLimits({ fit: placementContext([...model.servers.values()]), domain: place.domain }),
  });
  return { kind: 'consumerAgainst', comparison, facts: own?.facts ?? null, ...(edit && { edit }) };
}

/** The stream's other consumers in the model, reduced to the fields that decide which one gets a work queue message. */
function otherConsumers(model: ClusterModel, key: ConsumerKey) {
  const { stream } = consumerPlace(key);
  return consumersOf(model, stream).flatMap(({ key: other, name, config }) => {
    if (other === key || config === null) return [];
    return [{ name, config: consumerConfig({ name, filterSubjects: config.filterSubjects }) }];
  });
}

/** How many messages match a filter, and the first of them. */
export async function readMatching(
  deps: PipelineDeps,
  place: StreamAddress,
  filter: string,
): Queried<Pick<StreamContent, 'matching' | 'firstMatching'>> {
  const matching = await countMatching(deps, place, filter);
  if (!matching.ok) return matching;
  const first = await requestMessageHead(deps, place, JSON.stringify({ seq: 1, next_by_subj: filter }));
  return first.ok ? ok({ matching: matching.value, firstMatching: first.value?.sequence ?? null }) : first;
}

/** The messages that a purge by this filter would find. `null`: too many subjects to count. */
export function countMatching(deps: PipelineDeps, place: StreamAddress, filter: string): Queried<Count | null> {
  return streamClient(deps, place).info(matchingReply(filter), JSON.stringify({ subjects_filter: filter }));
}

/** Fetches one message, without its body, using `STREAM.MSG.GET`. */
export function requestMessageHead(
  deps: PipelineDeps,
  place: StreamAddress,
  body: string,
): Queried<SequencedMessageHead | null> {
  return requestMessage(deps, place, { body, family: messageHeadReply, fromReplica: headOf });
}
