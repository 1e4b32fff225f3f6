import type { StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { linksOf, upstreamOf, type AccountImports, type UpstreamLink } from '#domain/cluster/model/upstreams.ts';
import type { StreamLedger } from '#domain/cluster/balance/stream-ledger.ts';
import { toStaleCopy, type CopyBalance } from './copy-balance.ts';
import { CopyLedger, type WatchedLink } from './copy-ledger.ts';
import { isSameStream } from './same-stream.ts';
import { statementOf, withoutUpstream } from './statement.ts';
import { siteOf, WatchedUpstream } from './watched-upstream.ts';

const noCopies: readonly CopyBalance[] = [];

/** The ledgers of all mirrors and sources. `docs/internals/balance.md` explains how they count. */
export class CopyBook {
  /** Set by whoever polls them. They lead to the upstreams in other accounts. */
  imports: AccountImports = new Map();
  /** The streams with a link that is in contact, and gets none of the messages that wait for it. */
  stalled: ReadonlySet<StreamKey> = new Set();
  #ledgers: ReadonlyMap<StreamKey, CopyLedger> = new Map();
  #upstreams: ReadonlyMap<StreamKey, WatchedUpstream> = new Map();
  /** By each of their ends. */
  #balances: ReadonlyMap<StreamKey, readonly CopyBalance[]> = new Map();

  /** By the stream that copies. */
  get ledgers(): ReadonlyMap<StreamKey, CopyLedger> {
    return this.#ledgers;
  }

  enter(model: ClusterModel, streams: ReadonlyMap<StreamKey, StreamLedger>): void {
    const upstreams = new Map<StreamKey, WatchedUpstream>();
    const watch = (stream: StreamModel, link: UpstreamLink): WatchedLink => {
      const row = upstreamOf(model, stream, link, this.imports);
      const upstream = row && (upstreams.get(row.key) ?? this.#watch(row, streams.get(row.key)));
      if (upstream) upstreams.set(upstream.key, upstream);
      return { link, upstream: upstream ?? null };
    };
    const ledgers = new Map<StreamKey, CopyLedger>();
    const balances = new Map<StreamKey, CopyBalance[]>();
    const stalled = new Set<StreamKey>();
    for (const stream of model.streams.values()) {
      const known = this.#ledgers.get(stream.key);
      if (known === undefined && stream.mirror === null && stream.sources.length === 0) continue;
      const own = streams.get(stream.key);
      if (own === undefined) continue;
      const ledger = known && isSameStream(known, own) ? known : new CopyLedger(own.created, own.latest);
      ledger.created = own.created;
      // A stream without a leader keeps the links that it last reported.
      const isLed = stream.group.leadership.kind === 'led';
      const reported = isLed ? linksOf(stream) : [...ledger.links.values()].map(({ link }) => link);
      if (reported.length === 0) continue;
      const links = reported.map((link) => watch(stream, link));
      ledger.enter(stream, own.latest, links);
      ledgers.set(stream.key, ledger);
      for (const link of links) {
        const stated = statementOf(stream, ledger, link, model.now);
        const balance = model.link === 'live' ? stated : toStaleCopy(stated);
        if (balance.state === 'stalled' || ledger.missing !== null) stalled.add(stream.key);
        for (const end of new Set([stream.key, balance.upstream ?? stream.key]))
          if (balances.get(end)?.push(balance) === undefined) balances.set(end, [balance]);
      }
    }
    this.#ledgers = ledgers;
    this.#upstreams = upstreams;
    this.#balances = balances;
    this.stalled = stalled;
  }

  /** The links into and out of a stream, as far as this model may show them. A tenant's has only one account. */
  of(stream: StreamKey, { streams }: Pick<ClusterModel, 'streams'>): readonly CopyBalance[] {
    return (this.#balances.get(stream) ?? noCopies)
      .filter((copy) => streams.has(copy.stream))
      .map((copy) => (copy.upstream === null || streams.has(copy.upstream) ? copy : withoutUpstream(copy)));
  }

  /** The same for all streams. */
  all(model: Pick<ClusterModel, 'streams'>): readonly CopyBalance[] {
    return [...this.#ledgers.keys()].flatMap((key) => this.into(key, model));
  }

  into(stream: StreamKey, model: Pick<ClusterModel, 'streams'>): readonly CopyBalance[] {
    return this.of(stream, model).filter((copy) => copy.stream === stream);
  }

  isCopied(stream: StreamKey, model: Pick<ClusterModel, 'streams'>): boolean {
    return this.of(stream, model).some(({ upstream }) => upstream === stream);
  }

  #watch(row: StreamModel, ledger: StreamLedger | undefined): WatchedUpstream | undefined {
    if (ledger === undefined) return undefined;
    const known = this.#upstreams.get(row.key);
    const upstream =
      known && isSameStream(known, ledger) ? known : new WatchedUpstream(row, ledger.created, ledger.latest);
    upstream.created = ledger.created;
    upstream.enter(ledger.latest);
    upstream.isInView = row.group.leadership.kind === 'led';
    if (upstream.isInView) upstream.site = siteOf(row);
    return upstream;
  }
}
