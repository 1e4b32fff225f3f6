import { accountInKey, consumerKey, consumerName, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isSendable } from '#domain/base/subjects.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { atMostOne, noRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { AckSamples, noSamples } from './ack-samples.ts';
import { BehindPoll } from './behind-poll.ts';

/** A round looks at every consumer, so with very many it comes more rarely. */
const rounds = { leastPause: 500 satisfies DurationMs, consumersPerMs: 20 } as const;

const keyIn = ({ stream, consumer }: TopicFilter) =>
  stream === undefined || consumer === undefined ? null : consumerKey(stream, consumerName(consumer));

/** How far behind consumers are, and how long their clients take for a message. */
export class ConsumerTimesModule implements EngineModule {
  readonly behind: BehindPoll;
  readonly #samples = new Map<ConsumerKey | null, AckSamples>();
  #round = { at: 0, pause: 0 };

  constructor(private readonly context: ModuleContext) {
    this.behind = new BehindPoll({ ...context, reader: () => context.modules.get(ActionsModule).commands() });
  }

  readonly topics: TopicReaders = {
    consumerTimes: ({ consumers }, filter) => {
      const key = keyIn(filter);
      if (key === null || !consumers.has(key) || !this.context.collector.ownConnections.has(accountInKey(key)))
        return noRows;
      return atMostOne(this.#samples.get(key)?.row ?? noSamples);
    },
  };

  poll(watches: readonly WatchedTopic[]): void {
    const { clock, collector, engine, model, onError } = this.context;
    const own = watches.filter(({ topic }) => topic === 'consumerTimes');
    this.#listen(new Set(own.map(({ filter }) => keyIn(filter))));
    const at = clock.now();
    if (!collector.isVisible || Math.abs(at - this.#round.at) < this.#round.pause) return;
    this.#round = { at, pause: Infinity };
    const shown = own.flatMap(({ filter: { onScreen = [] }, account }) =>
      onScreen.filter((key) => (account ?? accountInKey(key)) === accountInKey(key)),
    );
    // A page has no metrics, and so no use for the largest backlogs while it shows no consumer.
    this.behind
      .round(new Set(shown), engine.history !== null || own.length > 0)
      .catch(onError)
      .then((cost) => {
        const { budget } = collector;
        const least = rounds.leastPause + model().consumers.size / rounds.consumersPerMs;
        this.#round = { at, pause: Math.max(least, (cost ?? 0) / budget.share) };
        budget.charge(cost ?? 0);
      }, onError);
  }

  stop(): void {
    this.#listen(new Set());
  }

  #listen(keys: ReadonlySet<ConsumerKey | null>): void {
    const { collector, model } = this.context;
    const { consumers, now } = model();
    for (const key of new Set([...this.#samples.keys(), ...keys])) {
      const consumer = key !== null && keys.has(key) ? consumers.get(key) : undefined;
      const isNamed = consumer !== undefined && isSendable(streamPlace(consumer.stream).name + consumer.name);
      const transport = isNamed ? collector.ownConnections.get(accountInKey(consumer.key)) : undefined;
      let samples = this.#samples.get(key);
      if (samples?.transport !== transport || samples?.consumer.created !== consumer?.created) {
        samples?.stop();
        samples = consumer && transport && new AckSamples(transport, consumer);
      }
      samples?.update(now);
      if (samples) this.#samples.set(key, samples);
      else this.#samples.delete(key);
    }
  }
}
