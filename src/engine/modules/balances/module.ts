import { consumerKey, consumerName } from '../../../domain/base/ids';
import type { MessageBalance } from '../../../domain/cluster/balance/balance';
import { BalanceBook } from '../../../domain/cluster/balance/book';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { atMostOne, noRows } from '../../session/engine-view';
import type { EngineModule, TopicReaders, TopicSource } from '../../session/module';

/** Accounts for the messages of every stream and consumer. */
export class BalancesModule implements EngineModule {
  readonly book = new BalanceBook();
  readonly topics = balanceTopics(this.book);

  update(model: ClusterModel): void {
    this.book.observe(model);
  }

  forTenant(): TopicSource {
    return { topics: balanceTopics(this.book) };
  }
}

/** Only for streams of the model, which for a tenant are its own. */
function balanceTopics(book: BalanceBook): TopicReaders {
  const read = new Map<string, MessageBalance | null>();
  let { version } = book;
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
  };
}
