import type { GrantChange } from '../../../contract/features/runs';
import { hasLapsed } from '../../../domain/actions/maintenance/recovery';
import { isHeldBy, readStopGrant, type StopGrant } from '../../../domain/actions/maintenance/stop-grant';
import { keepMapIdentity } from '../../../domain/base/equality';
import type { DurationMs } from '../../../domain/base/time';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { Serial } from '../../../lib/serial';
import { withTimeout } from '../../../lib/waiting';
import { atMostOne, noRows, type TopicRows } from '../../session/engine-view';
import type { ModuleContext } from '../../session/module';

const kind = { name: 'maintenance', version: 1 };
/** Other tabs of the browser write the same document (ms). */
const readPeriod: DurationMs = 20_000;
const readPeriodWhileHeld: DurationMs = 1000;
const changeTimeout: DurationMs = 15_000;

/** The cluster's grant to stop a server, kept in its documents. */
export class GrantBook {
  /** `null` until the document has been read. */
  rows: TopicRows<StopGrant> | null = null;
  #readAt = -Infinity;
  readonly #changes = new Serial();

  constructor(private readonly context: ModuleContext) {}

  update(model: ClusterModel): void {
    const isOver = (one: StopGrant) => hasLapsed(one, this.context.model());
    if (!this.#changes.isIdle || this.context.documents() === null) return;
    if (Math.abs(model.now - this.#readAt) < (this.rows?.size ? readPeriodWhileHeld : readPeriod)) return;
    this.#readAt = model.now;
    void this.#change((stored) => (stored && isOver(stored) ? null : stored));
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

  giveBack(own: Pick<StopGrant, 'server' | 'holder'>): Promise<GrantChange> {
    return this.#changeOwn(own, null);
  }

  #changeOwn({ server, holder }: Pick<StopGrant, 'server' | 'holder'>, to: StopGrant | null): Promise<GrantChange> {
    return this.#change((stored) => (stored === null || isHeldBy(stored, server, holder) ? to : 'taken'));
  }

  #change(change: (stored: StopGrant | null) => StopGrant | null | 'taken'): Promise<GrantChange> {
    const { clock, documents, onChange, onError } = this.context;
    const apply = async (): Promise<GrantChange> => {
      const own = documents();
      if (own === null) return 'notStored';
      const stored = readStopGrant(await own.read(kind));
      const changed = change(stored);
      const grant = changed === 'taken' ? stored : changed;
      if (grant !== stored) await own.write(kind, grant);
      const known = this.rows ?? noRows;
      this.rows = keepMapIdentity(known, new Map(atMostOne(grant)));
      if (this.rows !== known) onChange();
      return changed === 'taken' ? changed : 'done';
    };
    return withTimeout(clock, this.#changes.run(apply), changeTimeout)
      .catch(onError)
      .then((result) => result ?? 'notStored');
  }
}
