import type { ClusterModel } from '../model/cluster-model';
import type { RuleResult } from './hysteresis';

/** Evaluates one model, statelessly. Called only while Conclave's connection is live. */
export type FindingRule = (model: ClusterModel) => readonly RuleResult[];
