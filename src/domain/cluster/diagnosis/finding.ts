import type { AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { FindingCode } from './codes.ts';

/** What a rule found, and where. Only codes and values; the texts are in the `findings-…` message catalogues. */
export interface Finding {
  /** Built from rule and subject, so the same problem always has the same id. */
  readonly id: string;
  readonly code: FindingCode;
  readonly severity: Severity;
  /** What it is about: the first few of `count`, all of one kind. */
  readonly subjects: readonly [FindingSubject, ...FindingSubject[]];
  readonly count: number;
  /** Ids of the findings that would explain this one. It joins the incident of each of them that is open. */
  readonly causedBy: readonly string[];
  /** The evidence, by placeholder name. */
  readonly values: Readonly<Record<string, FindingValue>>;
  /** When the problem began if the data shows that, else when it was first seen. */
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
  /** When the evidence was received, if it is polled less often than the rule runs. */
  readonly asOf?: LocalMs;
  /** Set if it is intended for all its subjects: the id of the first one's intent. */
  readonly intent?: string;
  /** It was open when the service stopped, and is being checked again. Its evidence is that of `lastSeen`. */
  readonly isUnchecked?: true;
  /** `quiet`: recovered, but not for long enough to be cleared. */
  readonly phase: 'open' | 'quiet';
}

/**
 * Worst first. P1: data or all control at risk. P2: redundancy lost or one asset down. P3: a trend or a configuration
 * that will cause trouble. Advice is not a problem.
 */
export const severities = ['P1', 'P2', 'P3', 'advice'] as const;
export type Severity = (typeof severities)[number];

export function compareSeverity(a: Severity, b: Severity): number {
  return severities.indexOf(a) - severities.indexOf(b);
}

/** `name` is for people, such as `APP / ORDERS`. */
export type FindingSubject = { readonly name: string } & (
  | ClusterPart
  | { readonly kind: 'account'; readonly account: AccountId }
  | { readonly kind: 'cluster' }
);

/** A string is a name. Everything is formatted for the reader's language. */
export type FindingValue =
  | string
  | number
  | readonly string[]
  | { readonly bytes: number }
  | { readonly duration: DurationMs }
  /** From 0 to 1. */
  | { readonly share: number }
  | { readonly time: LocalMs }
  /** A server's own words, such as an error. */
  | { readonly text: string };
