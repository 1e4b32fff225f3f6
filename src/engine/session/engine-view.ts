import type { TopicName, Topics } from '#contract/contract.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import type { TopicSource } from './module.ts';

export type TopicRows<Row = unknown> = ReadonlyMap<string, Row>;

export const noRows: TopicRows<never> = new Map<string, never>();

export function atMostOne<Row>(row: Row | null | undefined): TopicRows<Row> {
  return row == null ? noRows : new Map([['', row]]);
}

/** All that pages are shown of one model. */
export interface EngineView {
  readonly model: ClusterModel;
  readonly cluster: ClusterRow;
  /** `false` in the first seconds, while the rules cannot have found everything yet. */
  readonly hasJudged: boolean;
  /** Computed on demand. `null`: not known yet, which is not the same as none. */
  rows<Topic extends TopicName>(topic: Topic, filter?: TopicFilter): TopicRows<Topics[Topic]> | null;
}

export function viewOf(model: ClusterModel, cluster: ClusterRow, sources: readonly TopicSource[]): EngineView {
  const all: readonly TopicSource[] = [{ topics: { cluster: () => atMostOne(cluster) } }, ...sources];
  return {
    model,
    cluster,
    hasJudged: sources.every(({ hasJudged = true }) => hasJudged),
    rows(topic, filter = {}) {
      const read = all.find(({ topics }) => topics?.[topic])?.topics?.[topic];
      return read ? read(model, filter) : noRows;
    },
  };
}

export function problemsIn(sources: readonly TopicSource[]): ProblemCount | null {
  return sources.find(({ problems }) => problems)?.problems ?? null;
}
