import { add, compare, count, type Count, type Limit } from '#domain/base/count.ts';
import { defaultAccount, type AccountId, type DomainName, type ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { hasFeature } from '#domain/base/version.ts';
import type {
  AccountClaims,
  AccountJetStream,
  AccountStatz,
  AccountTraffic,
  PerAccountReply,
  TierInfo,
  TierLimits,
} from '#domain/replies/accounts.ts';
import type { AccountUsage, JetStreamUsage, Quota } from '#domain/cluster/model/account-usage.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';

export interface AccountReports {
  readonly model: Pick<ClusterModel, 'accounts' | 'servers' | 'streams'>;
  readonly jetStream: readonly PerAccountReply<AccountJetStream>[];
  /** Empty if no server responded. */
  readonly traffic: readonly PerAccountReply<AccountStatz>[];
  readonly info: (account: AccountId, domain: DomainName) => DatedTiers | null;
  readonly claims: (account: AccountId) => AccountClaims | null;
}

interface DatedTiers {
  readonly at: LocalMs;
  readonly tiers: readonly TierInfo[];
}

/** An account as one server reports it. */
type Reported<Entry> = Entry & Pick<PerAccountReply<Entry>, 'server'>;

/** Every account that a server reports, except a default account that was never used. */
export function assembleAccountUsage(reports: AccountReports): readonly AccountUsage[] {
  const jetStream = byAccount(reports.jetStream);
  const traffic = byAccount(reports.traffic);
  const streams = new Map<AccountId, StreamModel[]>();
  for (const stream of reports.model.streams.values()) append(streams, stream.account, stream);
  return [...new Set([...jetStream.keys(), ...traffic.keys()])]
    .map((id): AccountUsage => {
      const claims = reports.claims(id);
      const domains = oneForEachDomain(
        jetStream.get(id) ?? [],
        (name) => reports.model.servers.get(name)?.metaRole === 'leader',
      );
      const known = reports.model.accounts.get(id)?.streams === 'complete' ? (streams.get(id) ?? []) : null;
      return {
        id,
        name: domains[0]?.name ?? claims?.name ?? traffic.get(id)?.[0]?.name ?? id,
        traffic: reports.traffic.length === 0 ? null : sumTraffic(traffic.get(id) ?? []),
        maxConnections: claims?.maxConnections ?? null,
        maxLeafNodes: claims?.maxLeafNodes ?? null,
        expires: claims?.expires ?? null,
        jetStream: domains.length === 0 && !streams.has(id) ? null : jetStreamUsage(reports, domains, known),
      };
    })
    .filter(({ id, jetStream: used, traffic: sums }) => id !== defaultAccount || used !== null || isInUse(sums));
}

/** Servers count a few received messages for it even if no client can connect to it. */
function isInUse(traffic: AccountTraffic | null): boolean {
  return traffic !== null && (traffic.connections + traffic.leafNodes > 0 || traffic.outMessages !== 0);
}

function byAccount<Entry extends { readonly id: AccountId }>(replies: readonly PerAccountReply<Entry>[]) {
  const entries = new Map<AccountId, Reported<Entry>[]>();
  for (const { server, accounts } of replies)
    for (const entry of accounts) append(entries, entry.id, { ...entry, server });
  return entries;
}

function append<Key, Item>(lists: Map<Key, Item[]>, key: Key, item: Item): void {
  const list = lists.get(key);
  if (list) list.push(item);
  else lists.set(key, [item]);
}

/**
 * The meta leader's report, because it also serves the account's API. Failing that, the one that has counted the most
 * requests, because a server that has just started reports 0.
 */
function oneForEachDomain(reports: readonly Reported<AccountJetStream>[], isLeader: (server: ServerName) => boolean) {
  const rank = ({ server }: Reported<AccountJetStream>) => Number(isLeader(server.name));
  const bestLast = reports.toSorted((a, b) => rank(a) - rank(b) || compare(a.apiRequests, b.apiRequests));
  const best = new Map(bestLast.map((report) => [report.server.domain, report]));
  return [...best.values()].sort((a, b) => (a.server.domain < b.server.domain ? -1 : 1));
}

function sum<Item>(items: readonly Item[], of: (item: Item) => Count): Count {
  return items.reduce<Count>((total, item) => add(total, of(item)), 0);
}

function sumTraffic(reports: readonly AccountTraffic[]): AccountTraffic {
  const hasSubscriptions = reports.every(({ subscriptions }) => subscriptions !== null);
  return {
    connections: Number(sum(reports, (one) => one.connections)),
    leafNodes: Number(sum(reports, (one) => one.leafNodes)),
    subscriptions: hasSubscriptions ? Number(sum(reports, (one) => one.subscriptions ?? 0)) : null,
    slowConsumers: sum(reports, (one) => one.slowConsumers),
    inMessages: sum(reports, (one) => one.inMessages),
    outMessages: sum(reports, (one) => one.outMessages),
    inBytes: sum(reports, (one) => one.inBytes),
    outBytes: sum(reports, (one) => one.outBytes),
  };
}

/** `streams`: `null` unless all are known. */
function jetStreamUsage(
  reports: AccountReports,
  domains: readonly Reported<AccountJetStream>[],
  streams: readonly StreamModel[] | null,
): JetStreamUsage {
  const consumers = consumerCounts(streams);
  const total = (of: (report: AccountJetStream) => Count) => (domains.length === 0 ? null : sum(domains, of));
  return {
    storage: total((one) => one.storage),
    memory: total((one) => one.memory),
    streams: streams?.length ?? null,
    consumers: consumers && sum(consumers, (one) => one),
    apiRequests: total((one) => one.apiRequests),
    apiErrors: total((one) => one.apiErrors),
    quotas: domains.flatMap((report) => {
      const { id, server } = report;
      const info = reports.info(id, server.domain);
      const tiers = info?.tiers ?? reports.claims(id)?.tiers ?? [];
      const own = streams?.filter(({ domain }) => domain === server.domain) ?? null;
      const inOrder = tiers.toSorted((a, b) => ((a.tier ?? '') < (b.tier ?? '') ? -1 : 1));
      return (inOrder.length === 0 ? [null] : inOrder).map((tier) => ({
        ...quotaOf(report, tier, own),
        infoAt: info?.at ?? null,
      }));
    }),
  };
}

/** `null`: unknown for some stream. */
function consumerCounts(streams: readonly StreamModel[] | null): readonly number[] | null {
  const counts = streams?.flatMap(({ consumers }) => (consumers?.complete === true ? [consumers.count] : []));
  return counts !== undefined && counts.length === streams?.length ? counts : null;
}

/** JSZ is the most recent source, but does not break usage down by tier. */
function quotaOf(
  report: Reported<AccountJetStream>,
  limits: TierLimits | TierInfo | null,
  ofDomain: readonly StreamModel[] | null,
): Omit<Quota, 'infoAt'> {
  const tier = limits?.tier ?? null;
  const info = limits !== null && 'storage' in limits ? limits : null;
  const replicas = Number(/^R([1-9])$/.exec(tier ?? '')?.[1] ?? 1);
  const factor = hasFeature(report.server.version, 'limitPerReplica') ? replicas : 1;
  const streams = tier === null ? ofDomain : withReplicas(ofDomain, replicas);
  const bytes = (kind: 'storage' | 'memory', max: 'maxStorage' | 'maxMemory') =>
    tier === null
      ? { used: report[kind], limit: report[max] ?? limits?.[max] ?? null }
      : { used: info?.[kind] ?? null, limit: times(limits?.[max] ?? null, factor) };
  const reserved = (storage: 'file' | 'memory', reported: Count | null) => {
    const own = reservedBy(streams, storage, tier === null ? null : factor);
    return own ?? (reported === null ? null : count(BigInt(reported) * BigInt(factor)));
  };
  return {
    domain: report.server.domain,
    tier,
    storage: bytes('storage', 'maxStorage'),
    memory: bytes('memory', 'maxMemory'),
    factor,
    reservedStorage: reserved('file', info?.reservedStorage ?? null),
    reservedMemory: reserved('memory', info?.reservedMemory ?? null),
    streams: { used: streams?.length ?? info?.streams ?? null, limit: limits?.maxStreams ?? null },
    consumers: {
      used: consumerCounts(streams)?.reduce((largest, one) => Math.max(largest, one), 0) ?? null,
      limit: limits?.maxConsumers ?? null,
    },
  };
}

/**
 * A stream reserves its `max_bytes` for each replica. Against a tier's limit it counts once, so `factor` times here.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/jetstream.go#L2653
 */
function reservedBy(streams: readonly StreamModel[] | null, storage: 'file' | 'memory', factor: number | null) {
  if (streams === null || streams.some(({ config }) => config === null)) return null;
  return sum(streams, ({ config }) =>
    config?.storage !== storage || config.maxBytes === 'unlimited'
      ? 0
      : count(BigInt(config.maxBytes) * BigInt(factor ?? Math.max(1, config.replicas))),
  );
}

function withReplicas(streams: readonly StreamModel[] | null, replicas: number): readonly StreamModel[] | null {
  if (streams === null || streams.some(({ configuredReplicas }) => configuredReplicas === null)) return null;
  return streams.filter(({ configuredReplicas }) => configuredReplicas === replicas);
}

function times(limit: Limit | null, factor: number): Limit | null {
  return limit === null || limit === 'unlimited' ? limit : count(BigInt(limit) * BigInt(factor));
}
