import type { HealthMark } from '../../domain/cluster/model/cluster-model';
import type {
  EntriesBehind,
  MessagesBehind,
  RaftLog,
  RaftLogLane,
  RaftPosition,
} from '../../domain/cluster/raft-log/raft-log';
import { formatClock, joinSentences } from '../../ui/locale';
import type { Translate } from '../../ui/translate';
import { formatCount, formatDuration, formatRateParts, formatShare, joinValueAndUnit } from '../format';
import { literal, shorten } from '../literal';

/** Entries of the log, never messages. 0 is said as a word, and only of a copy that answers. */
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

/** Messages, never entries. */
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

/** Does it get better? Of a copy that is behind by an exact number; empty for any other. */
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

/** How a gap is marked: a copy that gains is busy, one that does not is a warning, one that is silent is not known. */
export function gapMark({ entries, messages, trend, mark }: RaftLogLane): HealthMark {
  if (messages.kind === 'leader') return 'ok';
  if (messages.kind !== 'exact') return 'unknown';
  // Less than a second of writes is under way on every busy stream: the model calls that well.
  if (messages.messages === 0)
    return entries.kind === 'exact' && mark !== 'ok' && entries.entries !== 0 ? 'busy' : 'ok';
  if (mark === 'ok') return 'ok';
  return trend === 'losing' || trend === 'still' ? 'warn' : 'busy';
}

/** What is out of the ordinary with a copy's log. */
export function describeRaftFlags(t: Translate, raft: RaftPosition): readonly string[] {
  const flags = ['catchingUp', 'paused', 'observer', 'overrun', 'walError'] as const;
  return flags.filter((flag) => raft[flag]).map((flag) => t(`lag:flag.${flag}`));
}

/** What waits; nothing where nothing does. */
export function describeRaftQueues(t: Translate, { queues }: RaftPosition): readonly string[] {
  const names = ['apply', 'proposals', 'entries', 'responses'] as const;
  return names
    .filter((name) => queues[name] > 0)
    .map((name) => t(`lag:queue.${name}`, { size: formatCount(queues[name]) }));
}

export function raftStateLabel(t: Translate, raft: RaftPosition): string {
  return t(`lag:state.${raft.state ?? 'unknown'}`);
}

/** Name of a lane; a member without a name goes by its peer id. */
export function laneName({ server, peer }: RaftLogLane): string {
  return shorten(literal(server ?? peer ?? '?'), 40);
}

/** The whole drawing in a sentence: the copy that is worst off, and how many more are not even. */
export function summariseRaftLog(
  t: Translate,
  { lanes }: RaftLog,
): { readonly mark: HealthMark; readonly text: string } {
  if (lanes.some(({ messages }) => messages.kind === 'unknown' && messages.why === 'noLeader'))
    return { mark: 'unknown', text: t('lag:summary.noLeader') };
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
