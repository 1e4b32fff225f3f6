import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type {
  EntriesBehind,
  MessagesBehind,
  RaftLog,
  RaftLogLane,
  RaftPosition,
} from '#domain/cluster/raft-log/raft-log.ts';
import { formatCount, formatDuration, formatRateParts, formatShare, joinValueAndUnit } from '#text/format.ts';
import { formatClock, formatList, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#ui/translate.ts';

/** Describes lag in Raft log entries, never messages. Zero is shown as "in sync", and only for a responding replica. */
export function describeEntriesLag(t: Translate, entries: EntriesBehind): string {
  switch (entries.kind) {
    case 'leader':
      return t('lag:leader');
    case 'exact':
      return entries.entries === 0 ? t('lag:inSync') : t('lag:entries.exact', { count: entries.entries });
    case 'atMost':
      return t('lag:entries.atMost', { count: entries.entries, time: formatClock(entries.asOf) });
    case 'unknown':
      return t(`lag:unknown.${entries.why}`);
  }
}

/** Describes lag in messages, never entries. */
export function describeMessagesLag(t: Translate, messages: MessagesBehind): string {
  switch (messages.kind) {
    case 'leader':
      return t('lag:leader');
    case 'exact':
      return messages.messages === 0 ? t('lag:inSync') : t('lag:messages.exact', { count: messages.messages });
    case 'atMost':
      return t('lag:messages.atMost', { count: messages.messages, time: formatClock(messages.asOf) });
    case 'unwritten':
      return t('lag:messages.unwritten', { time: formatClock(messages.asOf) });
    case 'unknown':
      return t(`lag:unknown.${messages.why}`);
  }
}

/** Describes whether a replica is catching up. Empty unless its exact lag is known and above zero. */
export function describeCatchUpProgress(t: Translate, lane: RaftLogLane): string {
  const { messages } = lane;
  if (messages.kind !== 'exact' || messages.messages === 0) return '';
  const { kind, values } = progressOf(lane);
  return t(`lag:progress.${kind}`, values);
}

/** Selects the message about a replica's progress, and formats its values. */
function progressOf({ catchUp, trend }: RaftLogLane) {
  if (catchUp === null || catchUp.left === null)
    return { kind: trend === 'losing' || trend === 'still' ? trend : 'unknown', values: {} } as const;
  const { rate, share, left } = catchUp;
  const values = {
    rate: joinValueAndUnit(formatRateParts(rate)),
    share: formatShare(share),
    left: formatDuration(left),
  };
  return { kind: 'gaining', values } as const;
}

/**
 * Marks a gap as busy if the replica is catching up, as a warning if it is not, and as unknown if it is not responding.
 */
export function gapMark({ entries, messages, trend, mark, lacksMessages }: RaftLogLane): HealthMark {
  if (lacksMessages) return 'warn';
  if (messages.kind === 'leader') return 'ok';
  if (messages.kind !== 'exact') return 'unknown';
  // Any busy stream has up to a second of writes in flight, which the model counts as healthy.
  if (messages.messages === 0)
    return entries.kind === 'exact' && mark !== 'ok' && entries.entries !== 0 ? 'busy' : 'ok';
  if (mark === 'ok') return 'ok';
  return trend === 'losing' || trend === 'still' ? 'warn' : 'busy';
}

/** Lists the unusual flags on a replica's Raft log. */
export function describeRaftFlags(t: Translate, raft: RaftPosition): readonly string[] {
  const flags = ['catchingUp', 'paused', 'observer', 'overrun', 'walError'] as const;
  return flags.filter((flag) => raft[flag]).map((flag) => t(`lag:flag.${flag}`));
}

/** Lists the non-empty queues. */
export function describeRaftQueues(t: Translate, { queues }: RaftPosition): readonly string[] {
  const names = ['apply', 'proposals', 'entries', 'responses'] as const;
  return names
    .filter((name) => queues[name] > 0)
    .map((name) => t(`lag:queue.${name}`, { size: formatCount(queues[name]) }));
}

export function raftStateLabel(t: Translate, raft: RaftPosition): string {
  return t(`lag:state.${raft.state ?? 'unknown'}`);
}

/** Returns a lane's server name, or its peer ID if it has none. */
export function laneName({ server, peer }: RaftLogLane): string {
  return fullName(server ?? peer ?? '?');
}

/** Summarises the diagram in one sentence: the worst replica, and how many others are not in sync. */
export function summariseRaftLog(
  t: Translate,
  { lanes }: RaftLog,
): { readonly mark: HealthMark; readonly text: string } {
  if (lanes.some(({ messages }) => messages.kind === 'unknown' && messages.why === 'noLeader'))
    return { mark: 'unknown', text: t('lag:summary.noLeader') };
  const damaged = lanes.filter(({ lacksMessages }) => lacksMessages).map(laneName);
  if (damaged.length > 0)
    return { mark: 'warn', text: t('streams:cause.damaged', { count: damaged.length, servers: formatList(damaged) }) };
  const outOfSync = lanes.filter((lane) => gapMark(lane) !== 'ok').toSorted((a, b) => severity(b) - severity(a));
  const [worst, ...others] = outOfSync;
  if (!worst) {
    const isInSync = lanes.every(({ messages }) => messages.kind !== 'exact' || messages.messages === 0);
    return { mark: 'ok', text: t(isInSync ? 'lag:summary.inSync' : 'lag:summary.close') };
  }
  const more = others.length === 0 ? '' : t('lag:summary.others', { count: others.length });
  return { mark: gapMark(worst), text: joinSentences([contactSentence(t, worst), lagSentence(t, worst), more]) };
}

/** Why the replica's position is out of date. Empty if it is current. */
function contactSentence(t: Translate, lane: RaftLogLane): string {
  const { presence, messages } = lane;
  const server = laneName(lane);
  if (presence.kind === 'silent') return t('lag:summary.notResponding', { server });
  return messages.kind === 'atMost' || messages.kind === 'unwritten' ? t('lag:summary.late', { server }) : '';
}

function lagSentence(t: Translate, lane: RaftLogLane): string {
  const { messages, entries } = lane;
  const server = laneName(lane);
  switch (messages.kind) {
    case 'leader':
      return '';
    case 'exact': {
      if (messages.messages === 0 && entries.kind === 'exact')
        return t('lag:summary.entries', { server, count: entries.entries });
      const { kind, values } = progressOf(lane);
      return t(`lag:summary.behind.${kind}`, { server, count: messages.messages, ...values });
    }
    case 'atMost':
      return t('lag:summary.atMost', { count: messages.messages, time: formatClock(messages.asOf) });
    case 'unwritten':
      return t('lag:summary.unwritten', { time: formatClock(messages.asOf) });
    case 'unknown':
      return t(messages.why === 'otherLeadership' ? 'lag:summary.otherLeadership' : 'lag:summary.unknown', { server });
  }
}

function severity(lane: RaftLogLane): number {
  const { messages } = lane;
  const rank = { ok: 0, busy: 1, unknown: 2, warn: 3, crit: 4 }[gapMark(lane)];
  const amount = messages.kind === 'exact' || messages.kind === 'atMost' ? Number(messages.messages) : 0;
  return rank + amount / (amount + 1);
}
