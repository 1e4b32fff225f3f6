import type { TopicName } from '../../contract/contract';
import type { AccountId } from '../../domain/base/ids';
import type { PatchMessage, TopicFilter } from '../protocol';
import type { EngineView } from '../session/engine-view';
import { TopicWatch } from './watch';

/** Maximum patches in flight, so that a frozen page does not wake up to hours of them. */
const maxUnacknowledged = 2;
/** The same for a watch's first patch, so that a new screen gets all its topics in one round trip. */
const maxUnacknowledgedAtFirst = 8;

/** These go first, so that a large topic never delays the page's headline. Unlisted topics go before all others. */
const urgent: readonly TopicName[] = [
  'cluster',
  'servers',
  'incidents',
  'stopDecision',
  // A run's end must not overtake its last steps.
  'runSteps',
  'verifications',
  'runs',
];
/** These take turns with a patch each, because a list that changes faster than it is sent is always due. */
const inTurn: readonly TopicName[] = [
  'firstStreams',
  'trend',
  'incidentRecords',
  'findingRecords',
  'activity',
  'audit',
  'leaderships',
  'topology',
  'raftLog',
  'lag',
  'consumers',
  'balances',
  'copies',
  'lagHistory',
  'streams',
  'consumerList',
  'consumersBehind',
  'expectedAssets',
  'losses',
  'intents',
  'readiness',
  'rowTrends',
];
const order = [...urgent, ...inTurn];
/** Topics that are still sent to a hidden page. */
const whileHidden: readonly TopicName[] = ['cluster', 'activity', 'runSteps', 'runs'];

export interface WatchedTopic {
  readonly topic: TopicName;
  readonly filter: TopicFilter;
  /** Set for a tenant's page, which has nothing polled but this account. */
  readonly account?: AccountId;
}

/** All watches of one page, and the flow of patches to it. */
export class WatchBoard {
  readonly #post: (patch: PatchMessage) => void;
  readonly #watches = new Map<number, TopicWatch>();
  readonly #hadTurn = new Set<TopicWatch>();
  #view: EngineView | null = null;
  #unacknowledged = 0;
  #visible = true;

  constructor(post: (patch: PatchMessage) => void) {
    this.#post = post;
  }

  watch(id: number, topic: TopicName, filter: TopicFilter): void {
    const watch = new TopicWatch(id, topic, filter);
    this.#watches.set(id, watch);
    if (this.#view) watch.update(this.#view.rows(topic, filter));
    this.#pump();
  }

  unwatch(id: number): void {
    this.#watches.delete(id);
  }

  watched(): readonly WatchedTopic[] {
    return [...this.#watches.values()];
  }

  show(view: EngineView): void {
    this.#view = view;
    for (const watch of this.#watches.values()) watch.update(view.rows(watch.topic, watch.filter));
    this.#pump();
  }

  /** Invalidates everything shown, because a new connection is starting. */
  restart(): void {
    this.#view = null;
    for (const watch of this.#watches.values()) watch.restart();
  }

  credit(patches: number): void {
    this.#unacknowledged = Math.max(0, this.#unacknowledged - patches);
    this.#pump();
  }

  setVisible(visible: boolean): void {
    this.#visible = visible;
    this.#pump();
  }

  #pump(): void {
    for (let watch = this.#next(); watch; watch = this.#next()) {
      if (this.#unacknowledged >= (watch.fresh ? maxUnacknowledgedAtFirst : maxUnacknowledged)) return;
      const patch = watch.next();
      if (!patch) continue;
      if (inTurn.includes(watch.topic)) this.#hadTurn.add(watch);
      this.#unacknowledged += 1;
      this.#post(patch);
    }
  }

  #next(): TopicWatch | undefined {
    const due = [...this.#watches.values()].filter(
      ({ dirty, topic }) => dirty && (this.#visible || whileHidden.includes(topic)),
    );
    if (due.every((watch) => this.#hadTurn.has(watch))) this.#hadTurn.clear();
    return due
      .filter((watch) => !this.#hadTurn.has(watch))
      .sort((a, b) => order.indexOf(a.topic) - order.indexOf(b.topic))[0];
  }
}
