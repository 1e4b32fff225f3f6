import type { Count } from '#domain/base/count.ts';
import type { AccountId, ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import type { Disappearance } from '#domain/cluster/diagnosis/expected/deviation.ts';
import type { ReportedConsumerConfig, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { ChangedField } from '#domain/actions/audit/activity.ts';

/** The streams and consumers that should exist. */
export interface ExpectedList {
  readonly saved: Signature;
  /** The latest change to a single entry since then. */
  readonly edited: Signature | null;
  /** An account is not in the model once it has lost all its streams. */
  readonly accountNames: ReadonlyMap<AccountId, string>;
  readonly streams: ReadonlyMap<StreamKey, Entry<ReportedStreamConfig>>;
  /** Only of streams on the list. */
  readonly consumers: ReadonlyMap<ConsumerKey, ConsumerEntry>;
}

export interface Signature {
  readonly at: LocalMs;
  readonly by: string | null;
}

/** What was saved, and what the latest check found. Checks change it in place, since there may be 30,000. */
export interface Entry<Config> {
  /** The model's own object while the two are equal, so that it takes no memory. */
  config: Config;
  /** The configuration that `changes` were found in. */
  compared: Config | null;
  changes: readonly ChangedField[];
  /** `unread`: neither seen nor missed in this session. `unknown`: it cannot be checked now. */
  state: 'unread' | 'unknown' | 'present' | 'missing';
  /** When it was last reported. */
  seenAt: LocalMs;
  gone: Disappearance | null;
}

export interface ConsumerEntry extends Entry<ReportedConsumerConfig> {
  readonly stream: StreamKey;
  /** The stream sequence up to which it had nothing left to process at `seenAt`; `null` if its leader never said. */
  floor: Count | null;
  /** Tells the stream that `floor` refers to from a later one of the same name. */
  streamCreated: ServerMs | null;
}

export const noChanges: readonly ChangedField[] = [];

export function newEntry<Config>(config: Config, seenAt: LocalMs): Entry<Config> {
  return { config, compared: null, changes: noChanges, state: 'unread', seenAt, gone: null };
}

export function newConsumerEntry(stream: StreamKey, config: ReportedConsumerConfig, seenAt: LocalMs): ConsumerEntry {
  // Written out, because an object that is built by spreading takes more memory.
  return {
    config,
    compared: null,
    changes: noChanges,
    state: 'unread',
    seenAt,
    gone: null,
    stream,
    floor: null,
    streamCreated: null,
  };
}
