import {
  consumerPlace,
  streamPlace,
  type AccountId,
  type ConsumerName,
  type ServerName,
  type StreamAddress,
  type ConsumerKey,
} from '#domain/base/ids.ts';
import { selectionText } from '#domain/cluster/failure-impact/selection.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import { bucketOf, type BucketKind } from '#domain/base/bucket-names.ts';
import type { TimeRange } from '#domain/cluster/trends/trend.ts';

/** Query parameters of a URL: sort, filter, tab. Empty values are omitted. */
export type Search = Readonly<Record<string, string | undefined>>;

export const streamTabs = ['overview', 'consumers', 'messages', 'subjects', 'replicas', 'configuration'] as const;
export type StreamTab = (typeof streamTabs)[number];

const bucketPlaces: Readonly<Record<BucketKind, string>> = { keyValue: 'kv', objects: 'objects' };

/** Every URL of the console, as the `href` of a plain link. All start with the cluster key. */
export const paths = {
  connect: () => '#/connect',
  overview: (cluster: string, search?: Search) => place(cluster, ['overview'], search),
  meta: (cluster: string, search?: Search) => place(cluster, ['meta'], search),
  whatIf: (cluster: string, servers: readonly ServerName[] = []) =>
    place(cluster, ['what-if'], { servers: selectionText(servers) }),
  placement: (cluster: string, search?: Search) => place(cluster, ['placement'], search),
  clients: (cluster: string, search?: Search) => place(cluster, ['clients'], search),
  accounts: (cluster: string, search?: Search) => place(cluster, ['accounts'], search),
  account: (cluster: string, account: AccountId, search?: Search) => place(cluster, ['accounts', account], search),
  access: (cluster: string, search?: Search) => place(cluster, ['access'], search),
  activity: (cluster: string, search?: Search) => place(cluster, ['activity'], search),
  report: (cluster: string) => place(cluster, ['report']),
  walls: (cluster: string) => place(cluster, ['walls']),
  streaming: (cluster: string, search?: Search) => place(cluster, ['streaming'], search),
  /** The activity of one stream, consumer or server. */
  activityOf: (cluster: string, thing: ClusterPart): string => {
    if (thing.kind === 'server') return paths.activity(cluster, { server: thing.server });
    if (thing.kind === 'meta') return paths.activity(cluster, { kind: 'servers' });
    const { stream, name } = thing.kind === 'stream' ? { ...thing, name: '' } : consumerPlace(thing.consumer);
    const place = streamPlace(stream);
    return paths.activity(cluster, {
      account: place.account,
      domain: place.domain,
      stream: place.name,
      consumer: name,
    });
  },
  topology: (cluster: string, search?: Search) => place(cluster, ['topology'], search),
  flows: (cluster: string) => place(cluster, ['topology'], { view: 'flows' }),
  servers: (cluster: string, search?: Search) => place(cluster, ['servers'], search),
  server: (cluster: string, server: ServerName, search?: Search) => place(cluster, ['servers', server], search),
  maintenance: (cluster: string, server: ServerName, search?: Search) =>
    place(cluster, ['servers', server, 'maintenance'], search),
  /** `server`: its name or, if that is unknown, its peer id. */
  replace: (cluster: string, server: string) => place(cluster, ['servers', server, 'replace'], { away: 'yes' }),
  rollingRestart: (cluster: string, search?: Search) => place(cluster, ['rolling-restart'], search),
  lag: (cluster: string, search?: Search) => place(cluster, ['lag'], search),
  streams: (cluster: string, search?: Search) => place(cluster, ['streams'], search),
  search: (cluster: string, search?: Search) => place(cluster, ['search'], search),
  liveSubject: (cluster: string, search?: Search) => place(cluster, ['subject'], search),
  expected: (cluster: string, search?: Search) => place(cluster, ['expected'], search),
  consumers: (cluster: string, search?: Search) => place(cluster, ['consumers'], search),
  failed: (cluster: string, search?: Search) => place(cluster, ['failed'], search),
  failedOf: (cluster: string, consumer: ConsumerKey): string => {
    const { stream, name } = consumerPlace(consumer);
    const { account, domain, name: ofStream } = streamPlace(stream);
    return paths.failed(cluster, { account, domain, stream: ofStream, consumer: name });
  },
  stream: (cluster: string, stream: StreamAddress, search?: Search) =>
    // The domain is only needed to tell streams apart when leaf nodes have their own.
    place(cluster, ['streams', stream.account, stream.name], { domain: stream.domain, ...search }),
  streamTab: (cluster: string, stream: StreamAddress, tab: StreamTab, search?: Search) =>
    within(cluster, stream, tab === 'overview' ? [] : [tab], search),
  consumer: (cluster: string, stream: StreamAddress, consumer: ConsumerName, search?: Search) =>
    within(cluster, stream, ['consumers', consumer], search),
  publish: (cluster: string, stream: StreamAddress, search?: Search) =>
    place(cluster, ['streams', stream.account, stream.name, 'publish'], { domain: stream.domain, ...search }),
  fetch: (cluster: string, stream: StreamAddress, consumer: ConsumerName) =>
    place(cluster, ['streams', stream.account, stream.name, 'consumers', consumer, 'fetch'], { domain: stream.domain }),
  /** The page of a finding's subject. */
  subject: (cluster: string, subject: ClusterPart): string => {
    switch (subject.kind) {
      case 'server':
        return paths.server(cluster, subject.server);
      case 'meta':
        return paths.meta(cluster);
      case 'stream':
        return paths.stream(cluster, streamPlace(subject.stream));
      case 'consumer': {
        const { stream, name } = consumerPlace(subject.consumer);
        return paths.consumer(cluster, streamPlace(stream), name);
      }
    }
  },
  buckets: (cluster: string, kind: BucketKind, search?: Search) => place(cluster, [bucketPlaces[kind]], search),
  /** `bucket`: the bucket's underlying stream. */
  bucket: (cluster: string, kind: BucketKind, bucket: StreamAddress, search?: Search) => {
    const name = bucketOf(bucket.name)?.name ?? bucket.name;
    return place(cluster, [bucketPlaces[kind], bucket.account, name], { domain: bucket.domain, ...search });
  },
  messages: (cluster: string, stream: StreamAddress, search?: Search) =>
    place(cluster, ['streams', stream.account, stream.name, 'messages'], { domain: stream.domain, ...search }),
  subjects: (cluster: string, stream: StreamAddress, search?: Search) =>
    place(cluster, ['streams', stream.account, stream.name, 'subjects'], { domain: stream.domain, ...search }),
  createBucket: (cluster: string, kind: BucketKind, search?: Search) =>
    place(cluster, ['create', bucketPlaces[kind]], search),
  restore: (cluster: string, search?: Search) => place(cluster, ['restore'], search),
  createStream: (cluster: string, search?: Search) => place(cluster, ['create', 'stream'], search),
  editStream: (cluster: string, stream: StreamAddress, search?: Search) => within(cluster, stream, ['edit'], search),
  createConsumer: (cluster: string, stream: StreamAddress, search?: Search) =>
    within(cluster, stream, ['create', 'consumer'], search),
  editConsumer: (cluster: string, stream: StreamAddress, consumer: ConsumerName, search?: Search) =>
    within(cluster, stream, ['consumers', consumer, 'edit'], search),
};

function within(cluster: string, stream: StreamAddress, parts: readonly string[], search: Search = {}): string {
  const { account, name, domain } = stream;
  return place(cluster, ['streams', account, name, ...parts], { domain, ...search });
}

function place(cluster: string, parts: readonly string[], search: Search = {}): string {
  const path = ['c', cluster, ...parts].map(encodeURIComponent).join('/');
  const values = Object.entries(search).filter((entry): entry is [string, string] => !!entry[1]);
  const query = new URLSearchParams(values).toString();
  return `#/${path}${query === '' ? '' : `?${query}`}`;
}

/** The screens under Accounts. */
export function accountHrefs(cluster: string) {
  return { usage: paths.accounts(cluster), access: paths.access(cluster) };
}

/** A time range as query parameters. A period is in UTC, so that a link means the same to everyone. */
export function rangeSearch(range: TimeRange | null): Readonly<Record<'range' | 'from' | 'to', string>> {
  const iso = (at: number) => `${new Date(at).toISOString().slice(0, 19)}Z`;
  if (range === null || typeof range === 'string') return { range: range ?? '', from: '', to: '' };
  return { range: '', from: iso(range.from), to: iso(range.to) };
}

export function withRange(href: string, range: TimeRange | null): string {
  if (range === null) return href;
  const query = new URLSearchParams(Object.entries(rangeSearch(range)).filter(([, value]) => value !== ''));
  return `${href}${href.includes('?') ? '&' : '?'}${query.toString()}`;
}
