import type { Count } from '#domain/base/count.ts';
import type { EntriesBehind, MessagesBehind, RaftLogLane } from '#domain/cluster/raft-log/raft-log.ts';
import type { DataAttributes } from '#widgets/data-attributes.ts';
import { gapMark } from './lane-text.ts';

/**
 * The attributes of a `data-testid="raft-lane"` lane, for tests and tools; see {@link DataAttributes}. `data-entries`
 * and `data-messages` give the kind of each lag value. An unreported index is omitted. `data-as-of` is the time of the
 * stream data, `data-log-as-of` that of the Raft log.
 */
export function laneAttributes(lane: RaftLogLane): DataAttributes {
  const { server, role, presence, entries, messages, raft, state, catchUp, asOf } = lane;
  return {
    'data-testid': 'raft-lane',
    'data-server': server,
    'data-role': role,
    'data-presence': presence.kind,
    'data-state': gapMark(lane),
    'data-entries': entries.kind,
    'data-entries-behind': entriesOf(entries),
    'data-messages': messages.kind,
    'data-messages-behind': messagesOf(messages),
    'data-first': numberOf(raft?.first),
    'data-applied': numberOf(raft?.applied),
    'data-committed': numberOf(raft?.committed),
    'data-last': numberOf(raft?.last),
    'data-term': numberOf(raft?.term),
    'data-raft-state': raft?.state ?? null,
    'data-log-as-of': raft?.asOf ?? null,
    'data-first-seq': numberOf(state?.firstSeq),
    'data-last-seq': numberOf(state?.lastSeq),
    'data-share': catchUp?.share ?? null,
    'data-as-of': asOf,
  };
}

const numberOf = (count: Count | null | undefined) => (count == null ? null : String(count));

function entriesOf(entries: EntriesBehind): string | null {
  return entries.kind === 'exact' || entries.kind === 'atMost' ? String(entries.entries) : null;
}

function messagesOf(messages: MessagesBehind): string | null {
  return messages.kind === 'exact' || messages.kind === 'atMost' ? String(messages.messages) : null;
}
