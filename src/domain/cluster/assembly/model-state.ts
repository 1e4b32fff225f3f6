import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { remember } from '#domain/cluster/inventory/remember.ts';
import type { Assessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { assemble, blocksIn } from './assemble.ts';

/** The state carried from one assembly to the next. */
export interface ModelState {
  /** `null` before the first assembly. */
  readonly model: ClusterModel | null;
  readonly inventory: Inventory;
}

export interface AssembledModelState extends ModelState {
  readonly model: ClusterModel;
}

export function initialModelState(inventory: Inventory): ModelState {
  return { model: null, inventory };
}

/** Computes the next model and inventory from the facts at `now`. */
export function advanceModel(
  state: ModelState,
  facts: ClusterFacts,
  now: LocalMs,
  assessment?: Assessment,
): AssembledModelState {
  const model = assemble(facts, state.inventory, state.model, now, assessment);
  return { model, inventory: remember(state.inventory, blocksIn(model)) };
}
