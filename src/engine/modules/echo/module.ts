import { keepIdentity, keepMapIdentity } from '#domain/base/equality.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { roomInAccount, roomInStream, storesEcho, type ApiEcho } from '#domain/cluster/model/api-echo.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { shortestPeriods } from '#domain/replies/observation.ts';
import { oncePer } from '#lib/once-per.ts';
import { ok } from '#lib/result.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import { editorOf, type EngineModule, type ModuleContext, type TopicReaders } from '#engine/session/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';
import { RepeatedReads } from './repeated-reads.ts';

const storingIn = oncePer((streams: ClusterModel['streams']) =>
  [...streams.values()].filter(({ config }) => storesEcho(config)),
);

/** The echo in an account so far, when a report of that time was first seen. */
interface ReportMark {
  readonly at: LocalMs | null;
  readonly total: number;
}

/** The streams that store the advisories about Conclave's own API requests, and how much it may add to them. */
export class EchoModule implements EngineModule {
  rows: ReadonlyMap<StreamKey, ApiEcho> = new Map();
  readonly repeats: RepeatedReads;
  #marks: ReadonlyMap<StreamKey | AccountId, ReportMark> = new Map();

  constructor(private readonly context: ModuleContext) {
    this.repeats = new RepeatedReads(context.collector.echo, context.clock);
  }

  readonly topics: TopicReaders = { apiEchoes: () => this.rows };

  readonly operations: Partial<OpHandlers> = {
    raiseEchoLimit: (isRaised, { page }) => {
      if (editorOf(this.context, page, true) === null) return notAvailable;
      this.context.collector.echo.setRaised(isRaised);
      this.context.onChange();
      return ok(null);
    },
  };

  update({ streams, periods, summary }: ClusterModel): void {
    const { collector } = this.context;
    const storing = storingIn(streams);
    collector.echo.setStoring(this.#ceilingsOf(storing));
    const { bytesPerMinute, raisedUntil } = collector.echo;
    const isSlow = periods.streams > 2 * shortestPeriods.streams || periods.consumers > 2 * shortestPeriods.consumers;
    const rowOf = ({ key, account }: StreamModel): ApiEcho => ({
      key,
      account,
      bytesPerMinute,
      raisedUntil: raisedUntil === null ? null : localMs(raisedUntil),
      slowsPolls: summary.listing !== undefined && (isSlow || collector.echo.isPaused(account)),
      isPaused: collector.echo.isPaused(account),
    });
    const asked = storing.filter(({ account, domain }) => collector.apiRoute(account, domain) !== null);
    const rows = asked.map((one) => [one.key, keepIdentity(this.rows.get(one.key), rowOf(one))] as const);
    this.rows = keepMapIdentity(this.rows, new Map(rows));
  }

  stop(): void {
    this.repeats.release();
  }

  /** The room that a report shows is used up by the echo since that report. */
  #ceilingsOf(storing: readonly StreamModel[]): ReadonlyMap<AccountId, number> {
    const { collector, modules } = this.context;
    const marks = new Map<StreamKey | AccountId, ReportMark>();
    const totalAt = (about: StreamKey | AccountId, account: AccountId, at: LocalMs | null) => {
      const known = this.#marks.get(about);
      const mark = known?.at === at ? known : { at, total: collector.echo.totalOf(account) };
      marks.set(about, mark);
      return mark.total;
    };
    const ceilings = new Map<AccountId, number>();
    for (const stream of storing) {
      const { key, account, asOf } = stream;
      const list = modules.get(UsageModule).accounts;
      const usage = list?.accounts.find(({ id }) => id === account);
      const ofStream = totalAt(key, account, asOf) + roomInStream(stream);
      const ofAccount = list && usage ? totalAt(account, account, list.at) + roomInAccount(stream, usage) : Infinity;
      ceilings.set(account, Math.min(ofStream, ofAccount, ceilings.get(account) ?? Infinity));
    }
    this.#marks = marks;
    return ceilings;
  }
}
