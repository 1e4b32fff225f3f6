import { deepEqual } from '#domain/base/equality.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Disappearance } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { ClusterModel, ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import type { AssetConfig } from '#domain/replies/client-event.ts';
import type { ActivityRow, ChangedField } from '#domain/actions/audit/activity.ts';
import { configChanges } from '#domain/actions/audit/config-changes.ts';
import { Deletions, moreTelling } from './deletions.ts';
import { noChanges, type ConsumerEntry, type Entry, type ExpectedList } from './expected-list.ts';
import { Knowledge } from './knowledge.ts';

/** What a check has changed of the things that are stored beside the list. */
export interface CheckResult {
  hasMoved: boolean;
  hasGoneOrReturned: boolean;
}

/** Brings the entries up to date. Call only with a live model. */
export function checkList(
  list: ExpectedList,
  model: ClusterModel,
  activity: ReadonlyMap<string, ActivityRow>,
): CheckResult {
  const check = new Check(list, model, new Deletions(activity));
  list.streams.forEach((entry, key) => check.stream(key, entry));
  list.consumers.forEach((entry, key) => check.consumer(key, entry));
  return check.result;
}

class Check {
  readonly result: CheckResult = { hasMoved: false, hasGoneOrReturned: false };
  readonly #list: ExpectedList;
  readonly #model: ClusterModel;
  readonly #deletions: Deletions;
  readonly #knowledge: Knowledge;

  constructor(list: ExpectedList, model: ClusterModel, deletions: Deletions) {
    this.#list = list;
    this.#model = model;
    this.#deletions = deletions;
    this.#knowledge = new Knowledge(model);
  }

  stream(key: StreamKey, entry: Entry<AssetConfig>): void {
    const row = this.#model.streams.get(key);
    if (row?.source === 'reported') {
      this.#found(entry, row.config);
      entry.seenAt = row.asOf ?? entry.seenAt;
    } else if (row) entry.state = 'unknown';
    // The model keeps a stream that it has had until it is certain to be gone.
    else if (entry.state !== 'unread' || this.#knowledge.coversStream(key))
      this.#lost(entry, this.#deletions.of(key, { kind: 'stream', stream: key }, entry.seenAt));
  }

  consumer(key: ConsumerKey, entry: ConsumerEntry): void {
    const row = this.#model.consumers.get(key);
    if (row?.replicas.some(({ presence }) => presence.kind === 'answering')) {
      this.#found(entry, row.config);
      this.#follow(entry, row);
      return;
    }
    const ofStream = this.#list.streams.get(entry.stream);
    if (ofStream?.state === 'missing') {
      // One that was missing before its stream keeps its own story, unless the stream is meant to be gone.
      const isOwn = entry.gone !== null && entry.gone.at < ofStream.seenAt && ofStream.gone?.how !== 'inConclave';
      this.#lost(entry, isOwn ? entry.gone : ofStream.gone);
      return;
    }
    const stream = this.#model.streams.get(entry.stream);
    if (row || !stream) {
      entry.state = 'unknown';
      return;
    }
    const deletion = this.#deletions.of(entry.stream, { kind: 'consumer', consumer: key }, entry.seenAt);
    // After a restart of Conclave, it may have been created again since that deletion.
    const isJustDeleted = deletion !== null && entry.compared !== null;
    if (entry.state === 'missing' || isJustDeleted || this.#knowledge.coversConsumers(stream))
      this.#lost(entry, deletion);
    else entry.state = 'unknown';
  }

  #found<Config extends AssetConfig>(entry: Entry<Config>, config: Config | null): void {
    this.#setGone(entry, null);
    entry.state = config === null ? 'unknown' : 'present';
    if (config === null || config === entry.compared) return;
    if (deepEqual(config, entry.config)) {
      entry.config = config;
      entry.changes = noChanges;
    } else if (!deepEqual(config, entry.compared)) entry.changes = differences(entry.config, config);
    entry.compared = config;
  }

  /** A follower's position may be far behind, for example just after its start. */
  #follow(entry: ConsumerEntry, row: ConsumerModel): void {
    if (row.pending === null) return;
    entry.seenAt = row.asOf;
    const floor = floorOf(row);
    if (floor === null) return;
    const streamCreated = this.#model.streams.get(entry.stream)?.created ?? null;
    if (floor !== entry.floor || streamCreated !== entry.streamCreated) this.result.hasMoved = true;
    entry.floor = floor;
    entry.streamCreated = streamCreated;
  }

  #lost(entry: Entry<AssetConfig>, how: Disappearance | null): void {
    entry.state = 'missing';
    entry.compared = null;
    entry.changes = noChanges;
    this.#setGone(entry, moreTelling(entry.gone, how ?? noticed(this.#model.now)));
  }

  #setGone(entry: Entry<AssetConfig>, gone: Disappearance | null): void {
    if (entry.gone !== gone) this.result.hasGoneOrReturned = true;
    entry.gone = gone;
  }
}

const noticed = (at: LocalMs): Disappearance => ({ how: 'noticed', at, client: null });

/** They only say where a consumer began, and differ for one that was created again at its position. */
const startFields = ['deliver_policy', 'opt_start_seq', 'opt_start_time'];
/** Defaults that a server reports from the version on that has the field. */
const laterDefaults = ['compression none', 'persist_mode default', 'priority_policy none'];

function differences(saved: AssetConfig, now: AssetConfig): readonly ChangedField[] {
  const isDefault = (field: string, value: string | null) =>
    value === null || laterDefaults.includes(`${field} ${value}`);
  const changes = configChanges(sorted(saved), sorted(now)).filter(
    ({ field, from, to }) => !startFields.includes(field) && !(isDefault(field, from) && isDefault(field, to)),
  );
  return changes.length === 0 ? noChanges : changes;
}

function sorted(config: AssetConfig): AssetConfig {
  return 'subjects' in config
    ? { ...config, subjects: config.subjects.toSorted() }
    : { ...config, filterSubjects: config.filterSubjects.toSorted() };
}
