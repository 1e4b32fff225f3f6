import type { GrantChange } from '#contract/features/runs.ts';
import { hasLapsed } from '#domain/actions/maintenance/recovery.ts';
import {
  isHeldBy,
  longestGrant,
  readStopGrant,
  unknownHolder,
  type StopGrant,
  type StoredGrant,
} from '#domain/actions/maintenance/stop-grant.ts';
import type { Cancel } from '#domain/base/clock.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { Serial } from '#lib/serial.ts';
import { withTimeout } from '#lib/waiting.ts';
import { atMostOne, type TopicRows } from '#engine/session/engine-view.ts';
import type { ModuleContext } from '#engine/session/module.ts';

const kind = { name: 'maintenance', version: 1, mustBeKnown: true } as const;
/** Other tabs of the browser write the same document (ms). */
const readPeriod: DurationMs = 20_000;
const readPeriodWhileHeld: DurationMs = 1000;
const changeTimeout: DurationMs = 15_000;

type Holding = Pick<StopGrant, 'server' | 'holder'>;

/** The cluster's grant to stop a server, kept in its documents. */
export class GrantBook {
  /** `undefined` until the document has been read. */
  grant: StoredGrant | undefined;
  /** `null` while it is unknown whether there is a grant. */
  rows: TopicRows<StopGrant> | null = null;
  #readAt = -Infinity;
  #isExpired = false;
  #cancelExpiry: Cancel | null = null;
  readonly #changes = new Serial();

  constructor(private readonly context: ModuleContext) {}

  update(model: ClusterModel): void {
    // Another tab may have renewed the grant.
    const isOver = (one: StopGrant) => hasLapsed(one, this.context.model(), this.#isExpired && this.#isKnown(one));
    if (!this.#changes.isIdle || this.context.documents() === null) return;
    if (Math.abs(model.now - this.#readAt) < (this.grant ? readPeriodWhileHeld : readPeriod)) return;
    this.#readAt = model.now;
    void this.#change((stored) => (stored && stored !== 'unreadable' && isOver(stored) ? null : stored));
  }

  stop(): void {
    this.#cancelExpiry?.();
  }

  async take(grant: StopGrant): Promise<GrantChange> {
    // The service would hold it in memory, and forget it at a restart.
    const isDiskFailing = () => this.context.engine.stateFault?.() != null;
    if (isDiskFailing()) return 'notStored';
    const change = await this.#changeOwn(grant, grant);
    if (change !== 'done' || !isDiskFailing()) return change;
    await this.giveBack(grant);
    return 'notStored';
  }

  giveBack(own: Holding): Promise<GrantChange> {
    return this.#changeOwn(own, null);
  }

  #changeOwn({ server, holder }: Holding, to: StopGrant | null): Promise<GrantChange> {
    const isOwn = (stored: StoredGrant) =>
      stored === 'unreadable' ? to === null && holder === unknownHolder : isHeldBy(stored, server, holder);
    return this.#change((stored) => (stored === null || isOwn(stored) ? to : 'taken'));
  }

  #change(change: (stored: StoredGrant) => StoredGrant | 'taken'): Promise<GrantChange> {
    const { clock, documents, onError } = this.context;
    const apply = async (): Promise<GrantChange> => {
      const own = documents();
      if (own === null) return 'notStored';
      const read = readStopGrant(await own.read(kind));
      // What was read before the document was damaged still holds.
      const stored = read === 'unreadable' && this.grant !== undefined ? this.grant : read;
      const changed = change(stored);
      const grant = changed === 'taken' ? stored : changed;
      if (grant !== read) await own.write(kind, grant);
      this.#show(grant);
      return changed === 'taken' ? changed : 'done';
    };
    return withTimeout(clock, this.#changes.run(apply), changeTimeout)
      .catch(onError)
      .then((result) => result ?? 'notStored');
  }

  #isKnown(grant: StoredGrant): boolean {
    return keepIdentity(this.grant, grant) === this.grant;
  }

  /**
   * The date can jump, and so says nothing about the age of a grant. A timer measures its period instead. After a restart or
   * a reload, the period begins again.
   */
  #show(grant: StoredGrant): void {
    if (this.#isKnown(grant)) return;
    const { clock, onChange } = this.context;
    this.grant = grant;
    this.rows = grant === 'unreadable' ? null : atMostOne(grant);
    this.#isExpired = false;
    this.#cancelExpiry?.();
    if (grant !== null && grant !== 'unreadable') {
      const period = Math.min(grant.until - grant.since, longestGrant);
      this.#cancelExpiry = clock.after(period, () => (this.#isExpired = true));
    }
    onChange();
  }
}
