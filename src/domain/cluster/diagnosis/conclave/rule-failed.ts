import { bad, type FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { clusterSubject } from './cluster-subject.ts';

/** Another rule throws, so what it looks for goes unnoticed. */
export const ruleFailed: FindingRule = ({ model, ruleErrors }) => {
  const [first] = ruleErrors;
  if (first === undefined) return [];
  const values = { rules: ruleErrors.length, error: { text: first } };
  return bad({ id: 'ruleFailed', code: 'ruleFailed', severity: 'P3', subjects: [clusterSubject(model)], values });
};
