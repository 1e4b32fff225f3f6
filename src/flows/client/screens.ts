import type { ConsumerKey, StreamKey } from '../../domain/base/ids';
import { later } from '../later';

interface OfStream {
  readonly stream: StreamKey;
}
interface OfConsumer {
  readonly consumer: ConsumerKey;
}

export const StreamPublish = later<OfStream>(async () => (await import('./publish-screen')).PublishScreen);
export const ConsumerFetch = later<OfConsumer>(async () => (await import('./consumer-fetch')).ConsumerFetch);
export const KeyValueBucket = later<OfStream>(async () => (await import('./keys-screen')).KeysScreen);
export const ObjectStore = later<OfStream>(async () => (await import('./objects-screen')).ObjectsScreen);
export const UnfinishedRestores = later<Partial<OfStream>>(
  async () => (await import('../restore/unfinished-restores')).UnfinishedRestores,
);
export const ConsumerFetchScreen = later<OfConsumer>(async () => (await import('./fetch-screen')).FetchScreen);
