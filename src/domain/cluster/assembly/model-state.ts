import type { LocalMs } from '../../base/time';
import { diagnose, noDiagnosis, type Diagnosis } from '../diagnosis/diagnose';
import type { ClusterFacts } from '../facts/facts';
import type { Inventory } from '../inventory/inventory';
import { remember } from '../inventory/remember';
import type { ClusterModel } from '../model/cluster-model';
import { assemble, blocksIn, withFindings } from './assemble';

/** The state carried from one assembly to the next. */
export interface ModelState {
  /** `null` before the first assembly. */
  readonly model: ClusterModel | null;
  readonly inventory: Inventory;
  readonly diagnosis: Diagnosis;
}

export interface AssembledModelState extends ModelState {
  readonly model: ClusterModel;
}

export function initialModelState(inventory: Inventory): ModelState {
  return { model: null, inventory, diagnosis: noDiagnosis };
}

/** Computes the next model, findings and inventory from the facts at `now`. */
export function advanceModel(state: ModelState, facts: ClusterFacts, now: LocalMs): AssembledModelState {
  const assembled = assemble(facts, state.inventory, state.model, now);
  const diagnosis = diagnose(state.diagnosis, assembled);
  const model = withFindings(assembled, diagnosis.findings);
  return { model, inventory: remember(state.inventory, blocksIn(model)), diagnosis };
}
