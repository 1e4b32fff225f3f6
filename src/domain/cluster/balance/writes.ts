import { approximate } from '#domain/base/count.ts';
import type { JszTotals, ReportedStreamConfig, StreamState } from '#domain/replies/jsz.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Writes } from './balance.ts';
import { excess } from './bounds.ts';
import type { ConsumerLedger } from './consumer-ledger.ts';

/** Whether the stream would take a message of the usual size now. Its account's limits are not in its report. */
export function writesOf({ servers }: ClusterModel, stream: StreamModel, consumers: readonly ConsumerLedger[]): Writes {
  const {
    intake,
    group: { leadership },
    config,
    state,
  } = stream;
  if (stream.health === 'unknown' && leadership.kind === 'unknown') return 'unknown';
  if (leadership.kind !== 'led') return 'noLeader';
  if (intake === 'full' || intake === 'sealed') return intake;
  if (config === null || state === null) return 'unknown';
  if (!hasRoom(servers.get(leadership.by)?.totals ?? null, config, state)) return 'noStorage';
  const { maxMessagesPerSubject: limit, other } = config;
  if (limit === 'unlimited' || other['discard_new_per_subject'] !== true) return 'accepted';
  const fills = (messages: number, subjects: number) => subjects > 0 && messages > subjects * (approximate(limit) - 1);
  const isBacklogFull = ({
    latest: {
      config: { filterSubjects },
      pending,
      outstanding,
    },
  }: ConsumerLedger) =>
    !filterSubjects.some((filter) => /[*>]/.test(filter)) && fills(pending + outstanding, filterSubjects.length);
  if (fills(approximate(state.messages), state.subjects) || consumers.some(isBacklogFull)) return 'subjectFull';
  return excess(state.messages, excess(state.subjects, 1)) >= limit ? 'subjectMayBeFull' : 'accepted';
}

function hasRoom(
  totals: JszTotals | null,
  { storage }: ReportedStreamConfig,
  { bytes, messages }: StreamState,
): boolean {
  if (totals === null) return true;
  const [used, limit] = storage === 'memory' ? [totals.memory, totals.maxMemory] : [totals.storage, totals.maxStorage];
  return limit === 'unlimited' || approximate(used) + approximate(bytes) / Math.max(1, approximate(messages)) < limit;
}
