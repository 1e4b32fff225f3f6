import type { JetStreamSubscription, QueuedIterator } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';

const quietFor: DurationMs = 1000;

/** The library leaves the subscription on the iterators of a bucket, but not in their type. */
type Entries = QueuedIterator<unknown> & { readonly _data?: JetStreamSubscription };

/**
 * Calls `then` if entries have stopped coming because there are no more. The library waits for as many as the server
 * first counted, which is too many if one expires meanwhile, and on older servers for a key such as `a*`.
 * @returns a function that stops looking
 */
export function onAllDelivered(entries: Entries, clock: Pick<Clock, 'after'>, then: () => void): () => void {
  const stop = new AbortController();
  const look = async () => {
    for (let before = -1; !stop.signal.aborted;) {
      const received = entries.getReceived();
      const info = received === before ? await entries._data?.consumerInfo().catch(() => null) : null;
      if (info?.num_pending === 0 && info.delivered.consumer_seq <= received) return true;
      before = received;
      await sleep(clock, quietFor, stop.signal);
    }
    return false;
  };
  void look().then((isAll) => {
    if (isAll && !stop.signal.aborted) then();
  });
  return () => stop.abort();
}
