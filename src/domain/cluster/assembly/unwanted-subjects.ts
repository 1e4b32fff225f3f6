import { isSubset } from '#domain/base/subjects.ts';
import type { ReportedConsumer, ReportedStreamConfig } from '#domain/replies/jsz.ts';
import type { ConsumerCount } from '#domain/cluster/model/cluster-model.ts';

/** Adds {@link ConsumerCount.hasUnwanted}. A consumer whose settings are unknown wants nothing. */
export function withUnwanted(
  count: ConsumerCount | null,
  config: ReportedStreamConfig | null,
  consumers: () => readonly ReportedConsumer[],
): ConsumerCount | null {
  if (count === null || count.count === 0 || config?.retention !== 'interest') return count;
  const filters = new Set<string>();
  for (const { config: own } of consumers()) {
    if (own?.durable !== true) continue;
    if (own.filterSubjects.length === 0) return count;
    for (const filter of own.filterSubjects) filters.add(filter);
  }
  const { mirrorOf, sourcesOf, other } = config;
  const storesAny = mirrorOf !== null || sourcesOf.length > 0 || other['subject_transform'] != null;
  const isWanted = (subject: string) => [...filters].some((filter) => isSubset(subject, filter));
  return (storesAny ? ['>'] : config.subjects).every(isWanted) ? count : { ...count, hasUnwanted: true };
}
