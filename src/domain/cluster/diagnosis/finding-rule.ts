import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { AccessLevel } from '#domain/session/access/levels.ts';
import type { Finding } from './finding.ts';
import type { RuleInput } from './rule-input.ts';

/** Judges the cluster at one moment. A rule that needs earlier moments keeps them itself, and is made by a function. */
export type FindingRule = (input: RuleInput) => readonly RuleResult[];

/** A rule's result for one subject. Subjects without a result are good. */
export type RuleResult =
  | { readonly kind: 'bad'; readonly candidate: FindingCandidate }
  /** The data is missing, or comes from servers that are not responding: neither good nor bad. */
  | { readonly kind: 'unknown'; readonly id: string };

export interface FindingCandidate extends Pick<Finding, 'id' | 'code' | 'severity' | 'subjects' | 'values' | 'intent'> {
  /** Default: the number of `subjects`. List all of a P1 or P2, so that the webhook can tell new ones from old. */
  readonly count?: number;
  /** What is true of each of `subjects` alone, so that a part of the group can have its own evidence. */
  readonly members?: readonly Pick<FindingCandidate, 'severity' | 'values' | 'since'>[];
  readonly causedBy?: readonly string[];
  /** When the problem began, if the data shows it. */
  readonly since?: LocalMs | null;
  /** Consecutive bad results before it is raised. Default: 2. */
  readonly raiseAfter?: number;
  /** For how long the results must have been bad before it is raised. */
  readonly holdFor?: DurationMs;
  /** When the evidence was received, if it is polled less often than the rule runs. `holdFor` is counted in this time. */
  readonly asOf?: LocalMs;
  /** For evidence that may be polled less often than {@link maxEvidenceGap}. */
  readonly maxGap?: DurationMs;
}

/** Evidence further apart, as around a sleep or while a tab was hidden, says nothing about the time in between. */
export const maxEvidenceGap: DurationMs = 180_000;

export function bad(candidate: FindingCandidate): readonly RuleResult[] {
  return [{ kind: 'bad', candidate }];
}

export function unknown(id: string): readonly RuleResult[] {
  return [{ kind: 'unknown', id }];
}

export interface ScheduledRule {
  readonly rule: FindingRule;
  /** The least time between two runs. */
  readonly period: DurationMs;
  /** Runs by the clock. Other rules run only after a liveness poll to which a server has responded. */
  readonly whileDisconnected?: true;
  /** The least access with which it can judge. Default: an account's. */
  readonly needs?: AccessLevel;
}

export function needing(needs: AccessLevel, rules: readonly ScheduledRule[]): readonly ScheduledRule[] {
  return rules.map((rule) => ({ ...rule, needs }));
}

/** For failures that must show within seconds. */
export function everyPoll(rule: FindingRule): ScheduledRule {
  return { rule, period: 0 };
}

/** For everything else, above all for rules that visit each stream or consumer. Every fifth poll. */
export function slowly(rule: FindingRule): ScheduledRule {
  return { rule, period: 9000 };
}

/** For rules about the connection itself. */
export function evenDisconnected(rule: FindingRule): ScheduledRule {
  return { rule, period: 1500, whileDisconnected: true };
}
