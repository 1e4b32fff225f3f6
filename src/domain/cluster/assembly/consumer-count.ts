import type { ConsumerName } from '../../base/ids';
import type { ConsumerCount, ReplicaModel } from '../model/cluster-model';
import type { StreamRecord } from './stream-record';

/**
 * How many consumers a stream has. Placement replies tell how many live with each copy, not which: a consumer with as
 * many copies as its stream is counted by all of them, one with a single copy by one. Their names, which come with the
 * configuration, settle it. A silent copy counts as it did.
 */
export function consumerCount(
  records: readonly StreamRecord[],
  replicas: readonly ReplicaModel[],
): ConsumerCount | null {
  const [first, ...others] = records;
  if (!first) return null;
  if (others.length === 0 && replicas.length === 1) return { count: first.detail.state.consumers, complete: true };
  const names = new Set<ConsumerName>();
  let settled = 0;
  let highest = 0;
  for (const { detail, source } of records) {
    const { consumers } = detail.state;
    const kept = source.kept.get(detail.name)?.consumers;
    const known = kept && kept.created === detail.created ? kept.value : [];
    highest = Math.max(highest, consumers);
    if (known.length !== consumers) continue;
    settled += 1;
    for (const { name } of known) names.add(name);
  }
  return { count: Math.max(highest, names.size), complete: settled === replicas.length };
}
