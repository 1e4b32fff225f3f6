import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { RaftNode, RaftzReply } from '#domain/replies/raftz.ts';
import { compareStamps, isNewer, stampOf, type Stamp } from './stamp.ts';

/** Each server's latest report on the polled Raft groups, by {@link raftKey}. */
export type RaftReports = ReadonlyMap<ServerName, ReadonlyMap<string, RaftReport>>;

export interface RaftReport {
  readonly stamp: Stamp;
  readonly node: RaftNode;
}

/** Groups kept per server. One is polled for each stream on screen. */
export const maxRaftReports = 16;

export const noRaftReports: RaftReports = new Map();

export function raftKey(account: AccountId, group: string): string {
  return `${account}\n${group}`;
}

/** Keeps the latest report per group, and the most recent groups. Order and repetition do not affect the result. */
export function foldRaft(reports: RaftReports, { server, groups }: RaftzReply, at: LocalMs): RaftReports {
  const known = reports.get(server.name);
  const stamp = stampOf(server, at);
  const next = new Map(known);
  let changed = false;
  for (const node of groups) {
    const key = raftKey(node.account, node.group);
    if (!isNewer(stamp, next.get(key)?.stamp)) continue;
    next.set(key, { stamp, node });
    changed = true;
  }
  return changed ? new Map(reports).set(server.name, newest(next)) : reports;
}

function newest(reports: Map<string, RaftReport>): ReadonlyMap<string, RaftReport> {
  if (reports.size <= maxRaftReports) return reports;
  const order = ([keyA, a]: [string, RaftReport], [keyB, b]: [string, RaftReport]) =>
    compareStamps(b.stamp, a.stamp) || (keyA < keyB ? -1 : 1);
  return new Map([...reports].sort(order).slice(0, maxRaftReports));
}
