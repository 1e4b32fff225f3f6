import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { ReplicaRemoval } from '#domain/cluster/diagnosis/rule-input.ts';
import { eachStream } from './row-rule.ts';

/** After this time, the advice about single replicas remains. */
const reportedFor: DurationMs = 86_400_000;

/** A client other than Conclave has left a replicated stream with one replica. */
export function replicasRemoved(): FindingRule {
  let removals: ReadonlyMap<StreamKey, ReplicaRemoval> | undefined;
  const rule = eachStream<never>('replicasRemoved', ({ row, model }) => {
    const removal = removals?.get(row.key);
    if (removal === undefined || row.configuredReplicas !== 1 || model.now - removal.at > reportedFor) return null;
    const { event, at, client, fields } = removal;
    return {
      code: 'replicasRemoved',
      // An unknown client may be a colleague's Conclave.
      severity: client === null ? 'P3' : 'P2',
      values: { event, since: { time: at }, ...(client !== null && { client: { text: client }, fields }) },
      since: at,
    };
  });
  return (input) => {
    removals = input.replicaRemovals?.();
    return rule(input);
  };
}
