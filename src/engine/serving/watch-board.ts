import type { AccountId, StreamKey } from '../../domain/base/ids';
import { rowsOf, type EngineView } from '../modules/cluster/cluster-row';
import type { PatchMessage, TopicFilter, TopicName } from '../protocol';
import { TopicWatch } from './watch';

/** Maximum patches in flight, so that a frozen page does not wake up to hours of them. */
const maxUnacknowledged = 2;

/**
 * Small topics go first, so that a large one never delays the page's headline. Unlisted topics go before all others.
 */
const order: readonly TopicName[] = [
  'cluster',
  'servers',
  'incidents',
  'firstStreams',
  'trend',
  'incidentRecords',
  'activity',
  'audit',
  'leaderships',
  'topology',
  'raftLog',
  'lag',
  'consumers',
  'lagHistory',
  'streams',
  'consumerList',
  'consumersBehind',
  'expectedAssets',
  'losses',
  'rowTrends',
];
/** Topics that are still sent to a hidden page. */
const whileHidden: readonly TopicName[] = ['cluster', 'activity'];

/** The data that is on screen and is only polled while it is. */
export interface WatchedData {
  /** Their accounts are polled with consumers. */
  readonly streams: readonly StreamKey[];
  /** These are too. */
  readonly accounts?: readonly AccountId[];
  /** Every account is polled with consumers. */
  readonly consumers: boolean;
  /** The list of all consumers is on screen. */
  readonly consumerList: boolean;
  /** The logs of their Raft groups are polled. */
  readonly raftLogs: readonly StreamKey[];
  /** The links between servers are polled. */
  readonly topology: boolean;
}

/** All watches of one page, and the flow of patches to it. */
export class WatchBoard {
  readonly #post: (patch: PatchMessage) => void;
  readonly #watches = new Map<number, TopicWatch>();
  #view: EngineView | null = null;
  #unacknowledged = 0;
  #visible = true;

  constructor(post: (patch: PatchMessage) => void) {
    this.#post = post;
  }

  watch(id: number, topic: TopicName, filter: TopicFilter): void {
    const watch = new TopicWatch(id, topic, filter);
    this.#watches.set(id, watch);
    if (this.#view) watch.update(rowsOf(this.#view, topic, filter));
    this.#pump();
  }

  unwatch(id: number): void {
    this.#watches.delete(id);
  }

  /** The watched streams, across all topics or for one topic. */
  watchedStreams(of?: TopicName): readonly NonNullable<TopicFilter['stream']>[] {
    const watches = [...this.#watches.values()].filter(({ topic }) => of === undefined || topic === of);
    return watches.flatMap(({ filter }) => (filter.stream === undefined ? [] : [filter.stream]));
  }

  /** What has to be polled because it is watched. */
  watched(): WatchedData {
    return {
      streams: this.watchedStreams(),
      consumers: this.#watchesAll('consumers'),
      consumerList: this.#watchesAll('consumerList'),
      raftLogs: this.watchedStreams('raftLog'),
      topology: this.watches('topology'),
    };
  }

  /** Whether a topic is watched. */
  watches(topic: TopicName): boolean {
    return [...this.#watches.values()].some((watch) => watch.topic === topic);
  }

  show(view: EngineView): void {
    this.#view = view;
    for (const watch of this.#watches.values()) watch.update(rowsOf(view, watch.topic, watch.filter));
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

  #watchesAll(of: TopicName): boolean {
    return [...this.#watches.values()].some(({ topic, filter }) => topic === of && filter.stream === undefined);
  }

  #pump(): void {
    while (this.#unacknowledged < maxUnacknowledged) {
      const watch = this.#next();
      if (!watch) return;
      const patch = watch.next();
      if (!patch) continue;
      this.#unacknowledged += 1;
      this.#post(patch);
    }
  }

  #next(): TopicWatch | undefined {
    const due = [...this.#watches.values()].filter(
      ({ dirty, topic }) => dirty && (this.#visible || whileHidden.includes(topic)),
    );
    return due.sort((a, b) => order.indexOf(a.topic) - order.indexOf(b.topic))[0];
  }
}
