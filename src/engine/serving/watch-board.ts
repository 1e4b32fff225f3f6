import type { TopicName } from '#contract/contract.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { PatchMessage, TopicFilter } from '#engine/protocol.ts';
import type { EngineView } from '#engine/session/engine-view.ts';
import { TopicWatch } from './watch.ts';

/** Maximum patches in flight, so that a frozen page does not wake up to hours of them. */
const maxUnacknowledged = 2;
/** The same for a watch's first patch, so that a new screen gets all its topics in one round trip. */
const maxUnacknowledgedAtFirst = 8;

/** A run's end must not overtake its last steps, so `runs` waits while one of these is due. */
const partsOfRuns: readonly TopicName[] = ['runSteps', 'verifications'];
/** These go first, so that a large topic never delays the page's headline. Unlisted topics go before all others. */
const urgent: readonly TopicName[] = ['cluster', 'servers', 'incidents', 'stopDecision', ...partsOfRuns, 'runs'];
/** The lists, which may need many patches. */
const lists: readonly TopicName[] = [
  'firstStreams',
  'serverLag',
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
const order = [...urgent, ...lists];
/** Topics that are still sent to a hidden page. */
const whileHidden: readonly TopicName[] = ['cluster', 'activity', 'runSteps', 'runs'];

export interface WatchedTopic {
  readonly topic: TopicName;
  readonly filter: TopicFilter;
  /** Set for a tenant's page, which has nothing polled but this account. */
  readonly account?: AccountId;
}

/**
 * All watches of one page, and the flow of patches to it. A topic that changes faster than the page takes its patches is
 * always due, and must not keep the others from being sent. So the patches go in rounds: one for each urgent topic that is
 * due, and then one for the list whose turn it is.
 */
export class WatchBoard {
  readonly #post: (patch: PatchMessage) => void;
  readonly #watches = new Map<number, TopicWatch>();
  readonly #sentInRound = new Set<TopicWatch>();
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
      if (isList(watch)) {
        this.#hadTurn.add(watch);
        this.#sentInRound.clear();
      } else this.#sentInRound.add(watch);
      this.#unacknowledged += 1;
      this.#post(patch);
    }
  }

  #next(): TopicWatch | undefined {
    const due = [...this.#watches.values()]
      .filter(({ dirty, topic }) => dirty && (this.#visible || whileHidden.includes(topic)))
      .sort((a, b) => order.indexOf(a.topic) - order.indexOf(b.topic));
    const mayRunsGo = !due.some(({ topic }) => partsOfRuns.includes(topic));
    const dueUrgent = due.filter((watch) => !isList(watch) && (mayRunsGo || watch.topic !== 'runs'));
    const inRound = dueUrgent.find((watch) => !this.#sentInRound.has(watch));
    if (inRound) return inRound;
    const dueLists = due.filter(isList);
    if (dueLists.every((watch) => this.#hadTurn.has(watch))) this.#hadTurn.clear();
    if (dueLists.length > 0) return dueLists.find((watch) => !this.#hadTurn.has(watch));
    this.#sentInRound.clear();
    return dueUrgent[0];
  }
}

function isList({ topic }: TopicWatch): boolean {
  return lists.includes(topic);
}
