import type { Count } from '#domain/base/count.ts';
import { streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import type { ConsumerBalance } from '#domain/cluster/balance/balance.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import { keyOfHeld, type Loss } from '#domain/cluster/losses/loss.ts';
import type {
  ClusterModel,
  ConsumerModel,
  RaftGroup,
  ReplicaModel,
  StreamModel,
} from '#domain/cluster/model/cluster-model.ts';
import type { Behind, BehindBook } from '#domain/cluster/trends/behind.ts';
import type { Metric, MetricLabels } from './metrics.ts';

const helps = {
  stream_has_leader: 'Whether the stream has a leader.',
  stream_messages: 'Messages that its leader has.',
  stream_bytes: 'Bytes that its leader has.',
  stream_replica_lag_messages: "How far the replica's own last sequence is behind the leader's.",
  stream_lost_messages: 'At least this many messages were lost in a restart. Lasts until the incident is closed.',
  consumer_has_leader: 'Whether the consumer has a leader.',
  consumer_unprocessed_messages: 'Messages that were not delivered yet.',
  consumer_outstanding_acks: 'Messages that were delivered and not acknowledged.',
  consumer_behind_seconds: 'Its oldest unfinished message is at least this old.',
  consumer_removed_unread_total: 'At least this many messages were removed before they were delivered.',
  consumer_failed_total: 'At least this many were delivered, and then given up or removed without an ack.',
} as const;

/** A value that is unknown is left out. */
type Series = readonly [suffix: keyof typeof helps, labels: MetricLabels, value: Count | boolean | null | undefined];

interface ExportedAsset {
  readonly kind: 'stream' | 'consumer';
  readonly key: string;
  readonly account: AccountId;
  readonly isTroubled: boolean;
  readonly series: () => readonly Series[];
}

export interface AssetSources {
  readonly model: ClusterModel;
  readonly balances: Pick<BalanceBook, 'consumer'>;
  readonly behind: Pick<BehindBook, 'of'>;
  readonly losses: Iterable<Loss>;
}

/** Each stream and durable consumer with all its series or with none, as long as they fit into the limit. */
export function assetMetrics({ model, balances, behind, losses }: AssetSources, maxSeries: number): readonly Metric[] {
  // The others have random names, each of which Prometheus would keep as series of its own.
  const lasting = [...model.consumers.values()].filter(({ config }) => config?.durable === true);
  const assets = [
    ...streamAssets(model, losses),
    ...lasting.map((consumer) => consumerAsset(consumer, balances.consumer(consumer.key), behind.of(consumer))),
  ];
  const exported: Series[] = [];
  const omitted = { stream: 0, consumer: 0 };
  for (const { kind, series } of inOrderOfNeed(assets)) {
    const own = omitted.stream + omitted.consumer === 0 && series().filter(([, , value]) => value != null);
    if (own && exported.length + own.length <= maxSeries) exported.push(...own);
    else omitted[kind] += 1;
  }
  const metrics = Object.entries(helps).map(([suffix, help]): Metric => ({
    suffix,
    help,
    samples: exported.filter(([name]) => name === suffix).map(([, labels, value]) => [labels, Number(value)]),
  }));
  return [
    ...metrics,
    {
      suffix: 'omitted_assets',
      help: 'Streams and consumers that do not fit into --metrics-series.',
      samples: Object.entries(omitted).map(([kind, count]) => [{ kind }, count]),
    },
  ];
}

/** Accounts take turns, so that none crowds out the others. Each begins with what is in trouble, and goes on by name. */
function inOrderOfNeed(assets: readonly ExportedAsset[]): readonly ExportedAsset[] {
  const turns = new Map<AccountId, number>();
  return assets
    .toSorted((one, other) => Number(other.isTroubled) - Number(one.isTroubled) || (one.key < other.key ? -1 : 1))
    .map((asset) => {
      const turn = turns.get(asset.account) ?? 0;
      turns.set(asset.account, turn + 1);
      return { asset, turn };
    })
    .sort((one, other) => one.turn - other.turn)
    .map(({ asset }) => asset);
}

/** Includes the streams that are gone with their messages. */
function streamAssets({ streams }: ClusterModel, losses: Iterable<Loss>): readonly ExportedAsset[] {
  const lost = new Map<StreamKey, number>();
  for (const { held, messages } of losses) lost.set(keyOfHeld(held), (lost.get(keyOfHeld(held)) ?? 0) + messages);
  return [...new Set([...streams.keys(), ...lost.keys()])].map((key) => {
    const stream = streams.get(key);
    const labels = labelsOf(key);
    return {
      kind: 'stream',
      key,
      account: labels.account,
      isTroubled: lost.has(key) || stream?.mark !== 'ok',
      series: () => [['stream_lost_messages', labels, lost.get(key)], ...(stream ? streamSeries(stream, labels) : [])],
    };
  });
}

function streamSeries({ group, health, state, replicas }: StreamModel, labels: MetricLabels): readonly Series[] {
  const isLed = health !== 'unreachable' && hasLeader(group);
  if (isLed !== true) return [['stream_has_leader', labels, isLed]];
  return [
    ['stream_has_leader', labels, true],
    ['stream_messages', labels, state?.messages],
    ['stream_bytes', labels, state?.bytes],
    ...replicas.flatMap(({ server, ...replica }): Series[] =>
      server === null || replicas.length === 1
        ? []
        : [['stream_replica_lag_messages', { ...labels, server }, ownLag(replica)]],
    ),
  ];
}

/** Neither the leader's word nor the last position of a silent replica is a measurement. */
function ownLag({ store, byLeader }: Pick<ReplicaModel, 'store' | 'byLeader'>): Count | null {
  if (byLeader !== undefined || store.kind === 'unknown' || store.kind === 'atMost') return null;
  if (store.kind !== 'behind') return 0;
  return store.isByLeader ? null : store.messages;
}

function consumerAsset(consumer: ConsumerModel, balance: ConsumerBalance | null, behind: Behind | null): ExportedAsset {
  const { key, stream, name, group, mark, pending, ackPending } = consumer;
  const labels = { ...labelsOf(stream), consumer: name };
  const [removed, failed] = [balance?.removedUnread.least, balance?.failed.least];
  return {
    kind: 'consumer',
    key,
    account: labels.account,
    isTroubled: mark !== 'ok' || (removed ?? 0) + (failed ?? 0) > 0,
    series: () => [
      ['consumer_has_leader', labels, hasLeader(group)],
      ['consumer_unprocessed_messages', labels, pending],
      ['consumer_outstanding_acks', labels, pending === null ? null : ackPending],
      ['consumer_behind_seconds', labels, behind && behind.least / 1000],
      ['consumer_removed_unread_total', labels, removed],
      ['consumer_failed_total', labels, failed],
    ],
  };
}

function hasLeader({ leadership: { kind } }: RaftGroup): boolean | null {
  return kind === 'unknown' ? null : kind === 'led';
}

function labelsOf(key: StreamKey): { readonly domain: string; readonly account: AccountId; readonly stream: string } {
  const { domain, account, name } = streamPlace(key);
  return { domain, account, stream: name };
}
