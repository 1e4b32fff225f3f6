import type { ClusterModel } from '../model/cluster-model';
import type { RuleResult } from './hysteresis';

/** Looks at one model; remembers nothing. Asked only while our own connection is live. */
export type DiagnosisRule = (model: ClusterModel) => readonly RuleResult[];
