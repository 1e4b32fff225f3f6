import type { AccountQueryFailure } from '#domain/account/queries.ts';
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
import { consumerNamesPage } from '#wire/ops/consumer-info.ts';
import { headOf, messageHeadReply, type SequencedMessageHead } from '#wire/ops/message-head.ts';
import { matchingReply, streamInfoReply } from '#wire/ops/stream-info.ts';
import { isRefusal, requestApi, requestStreamInfo, type Queried } from './account/api-request.ts';
import { requestConsumerInfo } from './account/consumer.ts';
import type { PipelineDeps } from './deps.ts';
import { requestMessage } from './messages/request-message.ts';

/** Reads a stream, consumer or message and compares the requested change with it. No response yields `nothing`. */
export async function runAssetPreflight(deps: PipelineDeps, preflight: AssetPreflight): Promise<PreflightResult> {
  switch (preflight.kind) {
    case 'streamAgainst':
      return compareWithStream(deps, preflight.stream, preflight.config);
    case 'consumerAgainst':
      return compareWithConsumer(deps, preflight.consumer, preflight.config);
    case 'consumer':
      return runConsumerPreflight(deps, preflight);
    case 'streamContent': {
      const place = streamPlace(preflight.stream);
      const content = await contentOf(deps, place, preflight.filter);
      return content.ok ? { kind: 'streamContent', content: content.value } : goneOrNothing(deps, place, content.error);
    }
    case 'message': {
      const place = streamPlace(preflight.stream);
      const content = await contentOf(deps, place, null);
      if (!content.ok) return goneOrNothing(deps, place, content.error);
      const message = await requestMessageHead(deps, place, `{"seq":${String(preflight.sequence)}}`);
      if (message.ok) return { kind: 'message', content: content.value, message: message.value };
      return isRefusal(message.error, 'messageNotFound')
        ? { kind: 'message', content: content.value, message: null }
        : noPreflightResult;
    }
  }
}

async function runConsumerPreflight(
  deps: PipelineDeps,
  { consumer, start }: Extract<AssetPreflight, { kind: 'consumer' }>,
): Promise<PreflightResult> {
  const { stream, name } = consumerPlace(consumer);
  const info = await requestConsumerInfo(deps, consumer);
  if (!info.ok) return goneOrNothing(deps, streamPlace(stream), info.error, name);
  const { facts, config } = info.value;
  if (start === undefined || config.optStartTime === null) return { kind: 'consumer', facts, config };
  const since = JSON.stringify({ start_time: config.optStartTime, next_by_subj: '>' });
  const first = await requestMessageHead(deps, streamPlace(stream), since);
  if (!first.ok && !isRefusal(first.error, 'messageNotFound')) return noPreflightResult;
  return { kind: 'consumer', facts, config, first: first.ok ? first.value.sequence : null };
}

async function compareWithStream(deps: PipelineDeps, key: StreamKey, config: string): Promise<PreflightResult> {
  const place = streamPlace(key);
  const info = await requestStreamInfo(deps, place, streamInfoReply);
  const model = deps.model();
  // A name that is invalid in a subject cannot belong to an existing stream. A validation rule reports it separately.
  const isNew = !info.ok && (isRefusal(info.error, 'streamNotFound') || info.error.kind === 'unsendable');
  if (model === null || (!info.ok && !isNew)) return noPreflightResult;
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
  const { stream } = consumerPlace(key);
  const place = streamPlace(stream);
  const [info, own] = await Promise.all([
    requestStreamInfo(deps, place, streamInfoReply),
    requestConsumerInfo(deps, key),
  ]);
  const model = deps.model();
  if (!info.ok) return goneOrNothing(deps, place, info.error);
  const isNew = !own.ok && (isRefusal(own.error, 'consumerNotFound') || own.error.kind === 'unsendable');
  if (model === null || (!own.ok && !isNew)) return noPreflightResult;
  const present = own.ok ? { ...own.value, created: own.value.facts.created } : null;
  const { edit, ...comparison } = compareConsumerConfig(config, present, place.name, {
    version: lowestVersion(model.servers.values()),
    versions: versionsIn(model.servers.values(), place.domain),
    stream: readStreamConfig(info.value.config).config,
    consumers: otherConsumers(model, key),
    limits: null,
    serverLimits: serverLimits({ fit: placementContext([...model.servers.values()]), domain: place.domain }),
  });
  return { kind: 'consumerAgainst', comparison, facts: own.ok ? own.value.facts : null, ...(edit && { edit }) };
}

/** The stream's other consumers in the model, reduced to the fields that decide which one gets a work queue message. */
function otherConsumers(model: ClusterModel, key: ConsumerKey) {
  const { stream } = consumerPlace(key);
  return consumersOf(model, stream).flatMap(({ key: other, name, config }) => {
    if (other === key || config === null) return [];
    return [{ name, config: consumerConfig({ name, filterSubjects: config.filterSubjects }) }];
  });
}

/** With a filter, also returns how many messages match and the first match. */
async function contentOf(deps: PipelineDeps, place: StreamAddress, filter: string | null): Queried<StreamContent> {
  const info = await requestStreamInfo(deps, place, streamInfoReply);
  if (!info.ok || filter === null) return info.ok ? { ok: true, value: info.value.content } : info;
  const matching = await countMatching(deps, place, filter);
  if (!matching.ok) return matching;
  const first = await requestMessageHead(deps, place, JSON.stringify({ seq: 1, next_by_subj: filter }));
  if (!first.ok && !isRefusal(first.error, 'messageNotFound')) return first;
  const firstMatching = first.ok ? first.value.sequence : null;
  return { ok: true, value: { ...info.value.content, matching: matching.value, firstMatching } };
}

/** The messages that a purge by this filter would find. `null`: too many subjects to count. */
export function countMatching(deps: PipelineDeps, place: StreamAddress, filter: string): Queried<Count | null> {
  return requestStreamInfo(deps, place, matchingReply(filter), JSON.stringify({ subjects_filter: filter }));
}

/** Fetches one message, without its body, using `STREAM.MSG.GET`. */
export function requestMessageHead(
  deps: PipelineDeps,
  place: StreamAddress,
  body: string,
): Queried<SequencedMessageHead> {
  return requestMessage(deps, place, { body, family: messageHeadReply, fromReplica: headOf });
}

/**
 * A server that does not run its replica also says that a stream or consumer is not found. That is therefore confirmed
 * with `CONSUMER.NAMES`, to which only the meta leader responds.
 */
async function goneOrNothing(
  deps: PipelineDeps,
  place: StreamAddress,
  failure: AccountQueryFailure,
  consumer?: string,
): Promise<PreflightResult> {
  if (!isRefusal(failure, 'streamNotFound') && !isRefusal(failure, 'consumerNotFound')) return noPreflightResult;
  const tokens = ['CONSUMER', 'NAMES', place.name];
  for (let offset = 0; ;) {
    const page = await requestApi(deps, place, tokens, JSON.stringify({ offset }), consumerNamesPage);
    if (!page.ok) return isRefusal(page.error, 'streamNotFound') ? { kind: 'streamGone' } : noPreflightResult;
    const { names, total } = page.value;
    if (consumer === undefined || names.includes(consumer)) return noPreflightResult;
    offset += names.length;
    if (offset >= total) return { kind: 'consumerGone' };
    if (names.length === 0) return noPreflightResult;
  }
}
