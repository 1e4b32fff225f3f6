import type { ConsumerName } from '../../base/ids';
import type { ConsumerCount, ReplicaModel } from '../model/cluster-model';
import type { StreamRecord } from './stream-record';

/**
 * Counts a stream's consumers. Placement replies give a count per replica but no names: a fully replicated consumer is
 * counted by every replica, an R1 consumer by one. The names, which arrive with the configuration, resolve this. An
 * unresponsive replica keeps its last count.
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
    // A replica without consumers sends no list that would replace the last one.
    const known = consumers > 0 && kept && kept.created === detail.created ? kept.value : [];
    highest = Math.max(highest, consumers);
    if (known.length !== consumers) continue;
    settled += 1;
    for (const { name } of known) names.add(name);
  }
  return { count: Math.max(highest, names.size), complete: settled === replicas.length };
}
