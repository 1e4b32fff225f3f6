import type { ClusterRow } from '#contract/features/cluster.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { tenantFacts } from '#domain/cluster/facts/tenant-facts.ts';
import { tenantInventory } from '#domain/cluster/inventory/tenant-inventory.ts';
import { assessmentForTenants } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { clusterRow } from '#engine/session/cluster-row.ts';
import { problemsIn, viewOf, type EngineView } from '#engine/session/engine-view.ts';
import type { ModelHost } from '#engine/session/model-host.ts';
import type { Modules, TopicSource } from '#engine/session/module.ts';
import { tenantSources } from './tenant-sources.ts';

/** Makes the view of one account from each view of the whole cluster, by assembling a model of that account's facts. */
export class TenantView {
  readonly #account: AccountId;
  readonly #sources: readonly TopicSource[];
  #facts = emptyFacts();
  #model: ClusterModel | null = null;
  #row: { readonly plain: ClusterRow; readonly shown: ClusterRow } | null = null;

  constructor(account: AccountId, modules: Modules) {
    this.#account = account;
    this.#sources = tenantSources(modules, { account, facts: () => this.#facts });
  }

  next(whole: EngineView, { facts, inventory, assessment }: ModelHost): EngineView {
    const account = this.#account;
    const { key, name, store } = whole.cluster;
    this.#facts = tenantFacts(facts, account);
    const model = assemble(
      this.#facts,
      tenantInventory(inventory, account),
      this.#model,
      whole.model.now,
      assessmentForTenants(assessment),
    );
    for (const source of this.#sources) source.update?.(model, this.#model);
    this.#model = model;
    const plain = clusterRow(model, name, store, problemsIn(this.#sources), this.#row?.plain ?? null, account);
    // The key of a standalone server is not made from its name.
    if (plain !== this.#row?.plain) this.#row = { plain, shown: { ...plain, key } };
    return viewOf(model, this.#row.shown, this.#sources);
  }
}
