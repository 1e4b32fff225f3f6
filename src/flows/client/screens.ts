import type { ConsumerKey, StreamKey } from '../../domain/base/ids';
import { lazyComponent, lazyScreen } from '../../ui/lazy-component';

interface OfStream {
  readonly stream: StreamKey;
}
interface OfConsumer {
  readonly consumer: ConsumerKey;
}

export const StreamPublish = lazyScreen<OfStream>(async () => (await import('./publish-screen')).PublishScreen);
export const ConsumerFetch = lazyComponent<OfConsumer>(async () => (await import('./consumer-fetch')).ConsumerFetch);
export const KeyValueBucket = lazyScreen<OfStream>(async () => (await import('./keys-screen')).KeysScreen);
export const ObjectStore = lazyScreen<OfStream>(async () => (await import('./objects-screen')).ObjectsScreen);
export const UnfinishedRestores = lazyComponent<Partial<OfStream>>(
  async () => (await import('../restore/unfinished-restores')).UnfinishedRestores,
);
export const ConsumerFetchScreen = lazyScreen<OfConsumer>(async () => (await import('./fetch-screen')).FetchScreen);
export const FailedMessageDialog = lazyComponent(
  async () => (await import('./failed-message-dialog')).FailedMessageDialog,
);
