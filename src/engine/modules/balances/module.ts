import { pollImports } from '#collect/polls/imports-poll.ts';
import { Survey } from '#collect/rounds/survey.ts';
import { consumerKey, consumerName, type AccountId, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { CopyBook } from '#domain/cluster/balance/copies/copy-book.ts';
import type { WatchedLink } from '#domain/cluster/balance/copies/copy-ledger.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { AccountImports } from '#domain/cluster/model/upstreams.ts';
import { atMostOne, noRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';

/** Imports change only with a reload or a new JWT (ms). */
const importsPeriod: DurationMs = 60_000;

/** Accounts for the messages of every stream and consumer, and of every mirror and source. */
export class BalancesModule implements EngineModule {
  readonly book = new BalanceBook();
  readonly topics = balanceTopics(this.book);
  readonly #imports: Survey<AccountImports>;
  #importers: ReadonlyMap<AccountId, ServerName> = new Map();

  constructor(private readonly context: ModuleContext) {
    this.#imports = new Survey({
      // An account that is not known yet is read soon.
      period: (known) =>
        [...this.#importers.keys()].every((id) => known?.has(id)) ? importsPeriod : importsPeriod / 4,
      poll: () => pollImports(context.modules.get(UsageModule).polls, this.#importers, this.book.copies.imports),
      onError: context.onError,
    });
  }

  update(model: ClusterModel): void {
    const { copies } = this.book;
    this.book.observe(model);
    this.#importers = importersAmong(model, copies);
    if (this.#importers.size === 0) return;
    const mayPoll = model.link === 'live' && this.context.collector.isVisible;
    copies.imports = this.#imports.read(model.now, mayPoll)?.value ?? copies.imports;
  }
}

/** Only for streams of the model, which for a tenant are its own. */
export function balanceTopics(book: BalanceBook): TopicReaders {
  const read = new Map<string, MessageBalance | null>();
  let { version } = book;
  let copiesRead = { version, byStream: new Map<StreamKey | undefined, ReadonlyMap<string, CopyBalance>>() };
  return {
    balances: (model, { stream, consumer }) => {
      if (stream === undefined || !model.streams.has(stream)) return noRows;
      if (version !== book.version) read.clear();
      version = book.version;
      const key = consumer === undefined ? null : consumerKey(stream, consumerName(consumer));
      const balance = read.get(key ?? stream) ?? (key === null ? book.stream(stream, model) : book.consumer(key));
      read.set(key ?? stream, balance);
      return atMostOne(balance);
    },
    copies: (model, { stream }) => {
      if (copiesRead.version !== book.version) copiesRead = { version: book.version, byStream: new Map() };
      const rows =
        copiesRead.byStream.get(stream) ??
        new Map((stream ? book.copies.of(stream, model) : book.copies.all(model)).map((copy) => [copy.key, copy]));
      copiesRead.byStream.set(stream, rows);
      return rows;
    },
  };
}

/** The accounts with a link that may lead into another account, each with a server that uses it. */
function importersAmong({ streams }: ClusterModel, { ledgers }: CopyBook): ReadonlyMap<AccountId, ServerName> {
  const importers = new Map<AccountId, ServerName>();
  for (const [key, { links }] of ledgers) {
    const stream = streams.get(key);
    if (stream?.group.leadership.kind !== 'led') continue;
    const mayLeave = ({ link, upstream }: WatchedLink) =>
      link.external !== undefined && upstream?.account !== stream.account;
    if ([...links.values()].some(mayLeave)) importers.set(stream.account, stream.group.leadership.by);
  }
  return importers;
}
