import type { LocalMs } from '../../base/time';
import type { ClusterFacts } from '../facts/facts';
import type { Inventory } from '../inventory/inventory';
import { remember } from '../inventory/remember';
import type { Assessment } from '../model/assessment';
import type { ClusterModel } from '../model/cluster-model';
import { assemble, blocksIn } from './assemble';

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
