import { configChanges } from '#domain/actions/audit/config-changes.ts';
import { consumerKey, streamKey, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { AccountEvent, AssetAction, AssetConfig, EventChannel } from '#domain/replies/client-event.ts';
import type { ActivityEntry, ActivityLog } from './activity-log.ts';
import { assetSubject, threadOf } from './activity-subject.ts';

/** A change's two advisories may come from different servers. On an idle cluster they are up to 10 ms apart (ms). */
export const pairingTime: DurationMs = 5000;
/** Configurations kept from the audit advisories. The model has the others, but may be a minute behind. */
const maxConfigs = 2000;

type Half = Extract<AccountEvent, { kind: 'change' | 'request' }>;

/** What has arrived about one change. */
interface Change {
  readonly account: AccountId;
  readonly first: Half;
  readonly action: AssetAction;
  readonly at: LocalMs;
  readonly before: AssetConfig | null;
  /** The advisory that something did change, which names no client. */
  readonly isAnnounced: boolean;
  /** The audit advisory, which names the client but is also sent if nothing changed. */
  readonly request: Extract<Half, { kind: 'request' }> | null;
}

export interface AssetChangesDeps {
  readonly log: ActivityLog;
  readonly model: () => Pick<ClusterModel, 'accounts' | 'streams' | 'consumers'>;
  /** Whether an advisory on this channel would have arrived. */
  readonly isHeard: (account: AccountId, channel: EventChannel) => boolean;
  readonly onStreamDeleted: (stream: StreamKey, at: LocalMs) => void;
}

/** Pairs the advisory of a change with that of its request, and lists the two as one entry. */
export class AssetChanges {
  readonly #deps: AssetChangesDeps;
  readonly #open = new Map<string, Change>();
  readonly #configs = new Map<string, { readonly account: AccountId; readonly config: AssetConfig }>();
  /** A stream's consumers are deleted with it. */
  readonly #deletedStreams = new Map<StreamKey, LocalMs>();

  constructor(deps: AssetChangesDeps) {
    this.#deps = deps;
  }

  take(account: AccountId, half: Half, action: AssetAction, at: LocalMs): void {
    const stream = streamKey(half.domain, account, half.stream);
    const consumer = half.consumer === null ? null : consumerKey(stream, half.consumer);
    const asset = consumer ?? stream;
    const key = `${action}\n${asset}`;
    const other = this.#open.get(key);
    const isSecondHalf = other !== undefined && other.first.kind !== half.kind;
    if (!isSecondHalf) this.#settle(key);
    if (action === 'deleted') this.#settle(`created\n${asset}`);
    if (action === 'deleted' && consumer === null) this.#deletedStreams.set(stream, at);

    const model = this.#deps.model();
    const polled = (consumer === null ? model.streams.get(stream) : model.consumers.get(consumer))?.config;
    const before = this.#configs.get(asset)?.config ?? polled ?? null;
    const change = isSecondHalf
      ? other
      : { account, first: half, action, at, before, isAnnounced: false, request: null };
    this.#open.set(key, half.kind === 'change' ? { ...change, isAnnounced: true } : { ...change, request: half });
    if (action === 'deleted') this.#configs.delete(asset);
    else if (half.kind === 'request' && half.config !== null) this.#remember(asset, account, half.config);
    if (isSecondHalf) this.#settle(key);
  }

  /** Whether the stream's creation or deletion is about to be listed. */
  isPairing(stream: StreamKey): boolean {
    return ['created', 'deleted'].some((action) => this.#open.get(`${action}\n${stream}`)?.isAnnounced === true);
  }

  /** Lists the changes whose other half has not come. */
  tick(now: LocalMs): void {
    for (const [key, { at }] of this.#open) if (Math.abs(now - at) >= pairingTime) this.#settle(key);
    for (const [stream, at] of this.#deletedStreams)
      if (Math.abs(now - at) >= 3 * pairingTime) this.#deletedStreams.delete(stream);
  }

  /** Call when advisories may have been missed, because the configurations may have changed since. */
  forgetConfigs(only?: AccountId): void {
    for (const [asset, { account }] of this.#configs) if ((only ?? account) === account) this.#configs.delete(asset);
  }

  #remember(asset: string, account: AccountId, config: AssetConfig): void {
    this.#configs.delete(asset);
    this.#configs.set(asset, { account, config });
    if (this.#configs.size > maxConfigs) this.#configs.delete(this.#configs.keys().next().value ?? '');
  }

  #settle(key: string): void {
    const change = this.#open.get(key);
    if (change === undefined) return;
    this.#open.delete(key);
    const { log, model, onStreamDeleted } = this.#deps;
    const { account, first, at, request } = change;
    const what = first.consumer === null ? this.#ofStream(change) : this.#ofConsumer(change);
    const consumer = what.kind.startsWith('ephemeral') ? null : first.consumer;
    const about = assetSubject(model().accounts, { ...first, account, consumer });
    const client = request?.client == null ? {} : { client: request.client };
    // What was not compared may differ each time, but an application can send it on every start.
    const mayRepeat = what.isRoutine === true || (what.kind.endsWith('Changed') && what.changes === undefined);
    const thread = mayRepeat ? threadOf(what.kind, about, client, what.isRoutine) : null;
    if (thread === null) log.endThreadsOf(about);
    log.add({ ...what, at, ...about, ...client }, thread);
    if (what.kind === 'streamDeleted') onStreamDeleted(streamKey(first.domain, account, first.stream), at);
  }

  #ofStream(change: Change): Verdict {
    if (change.action === 'deleted') return { kind: 'streamDeleted' };
    if (this.#isNew(change, 'streams')) return { kind: 'streamCreated' };
    if (change.action === 'created') return { kind: 'streamChanged', changes: [], isRoutine: true };
    // Servers announce updates of their own, such as the steps of a move.
    return { kind: 'streamChanged', ...(this.#isByServer(change) ? routine : compared(change)) };
  }

  #ofConsumer(change: Change): Verdict {
    const { account, action, first, before, request } = change;
    const config = request?.config ?? before;
    const isDurable = config !== null && 'durable' in config ? config.durable : null;
    if (action === 'deleted') {
      if (isDurable === false) return { kind: 'ephemeralDeleted', ...routine };
      const isWithStream = this.#deletedStreams.has(streamKey(first.domain, account, first.stream));
      return { kind: 'consumerDeleted', ...(request === null && (isWithStream || isDurable === null) ? routine : {}) };
    }
    if (!this.#isNew(change, 'consumers'))
      return { kind: 'consumerChanged', ...compared(change), ...(isDurable === false ? routine : {}) };
    if (isDurable === false) return { kind: 'ephemeralCreated', ...routine };
    // Without its request, nothing tells a durable consumer from the many ephemeral ones.
    return { kind: 'consumerCreated', ...(request === null ? routine : {}) };
  }

  #isNew({ account, action, isAnnounced, before }: Change, channel: EventChannel): boolean {
    return action === 'created' && (isAnnounced || (before === null && !this.#deps.isHeard(account, channel)));
  }

  #isByServer({ account, request }: Change): boolean {
    return request === null && this.#deps.isHeard(account, 'requests');
  }
}

type Verdict = Pick<ActivityEntry, 'changes' | 'isRoutine'> & {
  readonly kind: `${'stream' | 'consumer'}${'Created' | 'Changed' | 'Deleted'}` | `ephemeral${'Created' | 'Deleted'}`;
};

const routine = { isRoutine: true } as const;

function compared({ before, request }: Change): Omit<Verdict, 'kind'> {
  if (before === null || request?.config == null) return {};
  const changes = configChanges(before, request.config);
  return changes.length === 0 ? { changes, ...routine } : { changes };
}
