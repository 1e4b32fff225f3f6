import { keepIdentity, keepMapIdentity } from '../../../domain/base/equality';
import type { StreamKey } from '../../../domain/base/ids';
import { localMs } from '../../../domain/base/time';
import { storesEcho, type ApiEcho } from '../../../domain/cluster/model/api-echo';
import type { ClusterModel, StreamModel } from '../../../domain/cluster/model/cluster-model';
import { shortestPeriods } from '../../../domain/replies/observation';
import { oncePer } from '../../../lib/once-per';
import { ok } from '../../../lib/result';
import { notAvailable, type OpHandlers } from '../../serving/op-server';
import { editorOf, type EngineModule, type ModuleContext, type TopicReaders } from '../../session/module';
import { RepeatedReads } from './repeated-reads';

const storingIn = oncePer((streams: ClusterModel['streams']) =>
  [...streams.values()].filter(({ config }) => storesEcho(config)),
);

/** The streams that store the advisories about Conclave's own API requests, and how much it may add to them. */
export class EchoModule implements EngineModule {
  rows: ReadonlyMap<StreamKey, ApiEcho> = new Map();
  readonly repeats: RepeatedReads;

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
    collector.echo.setStoring(new Set(storing.map(({ account }) => account)));
    const { bytesPerMinute, raisedUntil } = collector.echo;
    const isSlow = periods.streams > 2 * shortestPeriods.streams || periods.consumers > 2 * shortestPeriods.consumers;
    const rowOf = ({ key, account }: StreamModel): ApiEcho => ({
      key,
      account,
      bytesPerMinute,
      raisedUntil: raisedUntil === null ? null : localMs(raisedUntil),
      slowsPolls: summary.listing !== undefined && isSlow,
    });
    const asked = storing.filter(({ account, domain }) => collector.apiRoute(account, domain) !== null);
    const rows = asked.map((one) => [one.key, keepIdentity(this.rows.get(one.key), rowOf(one))] as const);
    this.rows = keepMapIdentity(this.rows, new Map(rows));
  }

  stop(): void {
    this.repeats.release();
  }
}
