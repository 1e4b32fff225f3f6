import type { LocalMs } from '#domain/base/time.ts';
import type { AccountUsage } from '#domain/cluster/model/account-usage.ts';
import type { FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput, Surveyed } from '#domain/cluster/diagnosis/rule-input.ts';

/** Judges each result of a survey once. Without a result, all that it has found is unknown. */
export function surveyRule<Value>(
  read: (input: RuleInput) => Surveyed<Value> | null,
  judge: (survey: Surveyed<Value>, input: RuleInput) => readonly RuleResult[],
): FindingRule {
  let judged: LocalMs | null = null;
  let results: readonly RuleResult[] = [];
  return (input) => {
    const survey = read(input);
    if (survey === null) return asUnknown(results);
    if (survey.asOf !== judged) results = judge(survey, input);
    judged = survey.asOf;
    return results;
  };
}

export function asUnknown(results: readonly RuleResult[]): readonly RuleResult[] {
  return results.flatMap((one) => unknown(one.kind === 'bad' ? one.candidate.id : one.id));
}

export function accountSubject({ id, name }: Pick<AccountUsage, 'id' | 'name'>): FindingSubject {
  return { kind: 'account', account: id, name };
}
