import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { thresholdFor, type ThresholdName } from '#domain/session/installation/thresholds.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ClusterModel, ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { hasMonitorMetadata } from './metadata.ts';

export type Row = StreamModel | ConsumerModel;

/** What is wrong with one stream or consumer. Its texts may also use `name`, the row's own. */
export interface Verdict extends Pick<Finding, 'code' | 'severity' | 'values'> {
  /** For how long the servers must have reported it. */
  readonly holdFor?: DurationMs;
  readonly since?: LocalMs;
  readonly causedBy?: readonly string[];
}

/** `null`: nothing is wrong. */
export type Judge<Of extends Row, Kept> = (one: Case<Of, Kept>) => Verdict | 'unknown' | null;

/** One stream or consumer, as its leader last reported it. */
export class Case<Of extends Row, Kept = never> {
  /** The code of its open finding. */
  raised: FindingCode | null = null;
  /** What the judge left here in the last round. */
  earlier: Kept | undefined;
  /** What it leaves for the next. Only suspects should cost memory. */
  kept: Kept | undefined;
  #hasMetadata: boolean | undefined;

  constructor(
    readonly sources: RuleSources,
    readonly row: Of,
    /** The row itself, or the consumer's stream. */
    readonly stream: StreamModel,
    readonly stamp: Stamp,
  ) {}

  get model(): ClusterModel {
    return this.sources.model;
  }

  /** Whether its metadata or its stream's has settings for monitoring. */
  get hasMetadata(): boolean {
    return (this.#hasMetadata ??= hasMonitorMetadata(this.row.config) || hasMonitorMetadata(this.stream.config));
  }

  threshold(name: ThresholdName): number {
    const { thresholds } = this.sources;
    return this.hasMetadata
      ? thresholdFor(thresholds, name, this.row.config, this.stream.config)
      : thresholdFor(thresholds, name);
  }

  /** Whether a value has reached a threshold, or is still near it while the finding is open. */
  reaches(value: number, threshold: number): boolean {
    return value >= threshold * (this.raised === null ? 1 : clearsAt);
  }
}

export const clearsAt = 0.85;

/** Long enough for a second poll of streams or consumers to confirm the first. */
export const confirmed: DurationMs = 8000;
