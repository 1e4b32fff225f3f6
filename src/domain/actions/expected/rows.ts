import { add, type Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type ConsumerName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Deviation } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { AssetConfig } from '#domain/replies/client-event.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import { isListableConsumer, isListableStream } from './edit.ts';
import { noChanges, type ConsumerEntry, type Entry, type ExpectedList, type Signature } from './expected-list.ts';

/** Most urgent first. `retired`: deleted in Conclave. `new`: not on the list. */
export const expectedStates = ['missing', 'changed', 'retired', 'unknown', 'new', 'matching'] as const;
export type ExpectedState = (typeof expectedStates)[number];

/** A stream or durable consumer that is expected, or exists, or both. */
export interface ExpectedAsset extends Deviation {
  readonly key: string;
  readonly state: ExpectedState;
  /** What it takes to create it again; `null` unless it is gone. */
  readonly saved: SavedAsset | null;
}

export type SavedAsset =
  | { readonly kind: 'stream'; readonly config: ReportedStreamConfig }
  | { readonly kind: 'consumer'; readonly config: ReportedConsumerConfig; readonly start: ConsumerStart };

/** Where a consumer that is created again has to start so as to miss nothing. */
export type ConsumerStart =
  | { readonly kind: 'streamMissing' | 'unknown' }
  /** At the first message: a work queue holds only unprocessed ones, and a new stream has other sequences. */
  | { readonly kind: 'workQueue' | 'newStream' }
  | { readonly kind: 'position'; readonly sequence: Count; readonly asOf: LocalMs };

/** Whether there is a list, and who made it. */
export type ExpectedStatus =
  | { readonly kind: 'none' | 'unreadable' }
  | { readonly kind: 'saved'; readonly saved: Signature; readonly edited: Signature | null };

/** Replicas may disagree a little on when their stream was created (ms). */
const creationSlack: DurationMs = 1000;

/** The streams first. */
export function deviationsOf(list: ExpectedList): readonly Deviation[] {
  const deviations: Deviation[] = [];
  const deviates = ({ state, changes }: Entry<AssetConfig>) => state === 'missing' || changes.length > 0;
  list.streams.forEach((entry, key) => {
    if (deviates(entry)) deviations.push(deviationOf(list, key, null, entry));
  });
  list.consumers.forEach((entry, key) => {
    if (deviates(entry)) deviations.push(deviationOf(list, entry.stream, consumerPlace(key).name, entry));
  });
  return deviations;
}

function deviationOf(
  { accountNames }: ExpectedList,
  stream: StreamKey,
  consumer: ConsumerName | null,
  { state, gone, changes }: Entry<AssetConfig>,
): Deviation {
  const { account } = streamPlace(stream);
  const accountName = accountNames.get(account) ?? account;
  return { stream, consumer, accountName, gone: state === 'missing' ? gone : null, changes };
}

/** The list's entries, and what exists beside them. */
export function* expectedAssets(list: ExpectedList, model: ClusterModel): Generator<ExpectedAsset> {
  for (const [key, entry] of list.streams) {
    const saved = entry.state === 'missing' ? ({ kind: 'stream', config: entry.config } as const) : null;
    yield { key, state: stateOf(entry), saved, ...deviationOf(list, key, null, entry) };
  }
  for (const [key, entry] of list.consumers) {
    const { state, config, stream } = entry;
    const start = state === 'missing' ? startOf(entry, model.streams.get(stream)) : null;
    const saved = start && ({ kind: 'consumer', config, start } as const);
    yield { key, state: stateOf(entry), saved, ...deviationOf(list, stream, consumerPlace(key).name, entry) };
  }
  const unlisted = { state: 'new', saved: null, gone: null, changes: noChanges } as const;
  for (const [key, stream] of model.streams)
    if (!list.streams.has(key) && isListableStream(stream))
      yield { key, stream: key, consumer: null, accountName: stream.accountName, ...unlisted };
  for (const [key, consumer] of model.consumers) {
    if (list.consumers.has(key) || !isListableConsumer(consumer)) continue;
    const accountName = model.streams.get(consumer.stream)?.accountName ?? '';
    yield { key, stream: consumer.stream, consumer: consumer.name, accountName, ...unlisted };
  }
}

function stateOf({ state, gone, changes }: Entry<AssetConfig>): ExpectedState {
  if (state === 'missing') return gone?.how === 'inConclave' ? 'retired' : 'missing';
  if (changes.length > 0) return 'changed';
  return state === 'present' ? 'matching' : 'unknown';
}

function startOf({ floor, streamCreated, seenAt }: ConsumerEntry, stream: StreamModel | undefined): ConsumerStart {
  if (!stream?.config || !stream.state) return { kind: 'streamMissing' };
  if (stream.config.retention === 'workqueue') return { kind: 'workQueue' };
  if (floor === null) return { kind: 'unknown' };
  const isOther =
    stream.created !== null && streamCreated !== null && Math.abs(stream.created - streamCreated) > creationSlack;
  if (isOther || stream.state.lastSeq < floor) return { kind: 'newStream' };
  return { kind: 'position', sequence: add(floor, 1), asOf: seenAt };
}
