import { streamPlace, type AccountId } from '../../domain/base/ids';
import { assemble } from '../../domain/cluster/assembly/assemble';
import type { RuleSources } from '../../domain/cluster/diagnosis/rule-input';
import type { ClusterFacts } from '../../domain/cluster/facts/facts';
import { tenantFacts } from '../../domain/cluster/facts/tenant-facts';
import type { Inventory } from '../../domain/cluster/inventory/inventory';
import { tenantInventory } from '../../domain/cluster/inventory/tenant-inventory';
import type { LagHistory } from '../../domain/cluster/lag/history';
import type { ClusterModel } from '../../domain/cluster/model/cluster-model';
import { TenantActivity } from '../modules/activity/tenant-activity';
import { tenantAudit } from '../modules/audit/tenant-audit';
import { clusterRow, type EngineView } from '../modules/cluster/cluster-row';
import { TenantDiagnosis } from '../modules/diagnosis/tenant-diagnosis';
import { IncidentView } from '../modules/incident-records/module';
import { LagView } from '../modules/lag/lag-view';
import { TenantTrends } from '../modules/trends/tenant-trends';
import type { ClusterRow } from '../protocol';

/** What the view of the whole cluster was made from. `null`: its code is not loaded yet. */
export interface ViewSources {
  readonly facts: ClusterFacts;
  readonly inventory: Inventory;
  readonly lag: LagHistory | null;
  readonly rules: RuleSources | null;
}

const noRows: ReadonlyMap<never, never> = new Map<never, never>();

/** Makes the view of one account from each view of the whole cluster, by assembling a model of that account's facts. */
export class TenantView {
  readonly #account: AccountId;
  readonly #activity: TenantActivity;
  readonly #diagnosis: TenantDiagnosis;
  readonly #records = new IncidentView();
  #trends: TenantTrends | null = null;
  #lag: LagView | null = null;
  #model: ClusterModel | null = null;
  #row: { readonly plain: ClusterRow; readonly shown: ClusterRow } | null = null;

  constructor(account: AccountId, onError: (error: unknown) => void) {
    this.#account = account;
    this.#activity = new TenantActivity(account);
    this.#diagnosis = new TenantDiagnosis(account, onError);
  }

  /** Every field is named here, so a new topic does not compile until it is decided what a tenant sees of it. */
  next(whole: EngineView, sources: ViewSources): EngineView {
    const account = this.#account;
    const facts = tenantFacts(sources.facts, account);
    const model = assemble(facts, tenantInventory(sources.inventory, account), this.#model, whole.model.now);
    this.#model = model;
    this.#records.observe(model);
    if (sources.rules) this.#diagnosis.observe({ model, facts }, sources.rules);
    const diagnosis = sources.rules && this.#diagnosis;
    const trends = (this.#trends ??= whole.trends && new TenantTrends(whole.trends.history, account));
    trends?.forgetUnwatched();
    const lag = (this.#lag ??= sources.lag && lagViewOf(sources.lag));
    const { clientActivity, failedMessages } = whole;
    return {
      model,
      cluster: this.#clusterRow(model, whole.cluster, diagnosis?.problems ?? null),
      activity: this.#activity.of(whole.activity),
      failedMessages: {
        of: (stream) => (stream && streamPlace(stream).account === account ? failedMessages.of(stream) : noRows),
      },
      clientActivity: clientActivity && { coverage: () => clientActivity.coverage(account) },
      incidents: diagnosis?.incidents ?? null,
      losses: whole.losses && new Map([...whole.losses].filter(([, { held }]) => held.account === account)),
      incidentRecords: this.#records.rows,
      audit: tenantAudit(whole.audit, account),
      lag: () => lag?.board(model) ?? null,
      lagHistory: (stream) => lag?.series(model, stream) ?? noRows,
      trends,
      expected: { status: null, rows: () => noRows },
      leaderships: noRows,
      evacuation: noRows,
      topology: () => null,
      raftLog: () => null,
    };
  }

  #clusterRow(model: ClusterModel, { key, name, store }: ClusterRow, problems: ClusterRow['problems']): ClusterRow {
    const plain = clusterRow(model, name, store, problems, this.#row?.plain ?? null, this.#account);
    // The key of a standalone server is not made from its name.
    if (plain !== this.#row?.plain) this.#row = { plain, shown: { ...plain, key } };
    return this.#row.shown;
  }
}

function lagViewOf(history: LagHistory): LagView {
  return new LagView(history, ({ streams }) => history.store.useOf(streams.keys()));
}
