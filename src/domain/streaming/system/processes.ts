import type { LocalMs } from '#domain/base/time.ts';
import { isKnownToLack } from '#domain/base/version.ts';
import { clusterIdIn } from './connection-name.ts';
import { discoverPrefixIn } from './discover-prefix.ts';
import type { ProcessFacts, StreamingProcess } from './facts.ts';

/** One NATS server's connections that listen to the subjects of streaming servers. */
export interface ListenerReport {
  readonly server: { readonly id: string; readonly name: string; readonly host: string; readonly version: string };
  readonly connections: readonly StreamingListener[];
}

export interface StreamingListener {
  readonly cid: number;
  readonly name: string;
  readonly ip: string;
  readonly port: number;
  readonly hasPublished: boolean;
  readonly subjects: readonly string[];
}

const maxProcesses = 256;

/** Each member of a group listens to heartbeats on one connection, and an active server to clients on another. */
export function processesOf({ server, connections }: ListenerReport): readonly StreamingProcess[] {
  const inGroups = new Set(connections.filter(({ name }) => clusterIdIn(name, 'ft') !== null));
  const found: { clusterId: string; serving: StreamingListener | null; own: StreamingListener }[] = [];
  for (const serving of connections) {
    const clusterId = clusterIdIn(serving.name, 'general');
    if (clusterId === null) continue;
    // A standby never publishes, and a server opens its connections one after the other.
    const [beating] = [...inGroups]
      .filter(
        ({ name, ip, hasPublished }) => hasPublished && ip === serving.ip && clusterIdIn(name, 'ft') === clusterId,
      )
      .sort((a, b) => Math.abs(a.cid - serving.cid) - Math.abs(b.cid - serving.cid));
    if (beating) inGroups.delete(beating);
    found.push({ clusterId, serving, own: beating ?? serving });
  }
  for (const own of inGroups) found.push({ clusterId: clusterIdIn(own.name, 'ft') ?? '', serving: null, own });
  return found.map(({ clusterId, serving, own }) => {
    const isLocal = own.ip === server.host || own.ip === '::1' || own.ip.startsWith('127.');
    const isEmbedded = found.length === 1 && isLocal && isKnownToLack(server.version, 'neverEmbedded');
    const patterns = serving === null ? [] : subjectTails(serving, '_STAN.pub.');
    return {
      key: `${server.id} ${String(own.cid)}`,
      clusterId,
      natsServerId: server.id,
      isEmbedded,
      name: isEmbedded && server.name !== server.id ? server.name : `${own.ip}:${String(own.port)}`,
      isActive: serving !== null,
      group: subjectTails(own, '_STAN.ft.')[0] ?? null,
      patterns: patterns.includes('>') ? [] : patterns,
      discoverPrefix: discoverPrefixIn(serving?.subjects ?? [], clusterId),
    };
  });
}

/** What follows the prefix and the cluster's own token. */
function subjectTails({ subjects }: StreamingListener, prefix: string): readonly string[] {
  return subjects
    .filter((subject) => subject.startsWith(prefix))
    .map((subject) => subject.split('.').slice(3).join('.'))
    .sort();
}

/**
 * Adds a round of reports. A process that has left is remembered until a new one takes its place. `unresponsive`: the
 * NATS servers that have missed enough rounds to count as lost.
 */
export function withReports(
  known: readonly ProcessFacts[],
  reports: readonly ListenerReport[],
  unresponsive: ReadonlySet<string>,
  at: LocalMs,
): readonly ProcessFacts[] {
  const listed = new Map(reports.flatMap(processesOf).map((process) => [process.key, process]));
  const responding = new Set(reports.map(({ server }) => server.id));
  const all = known.map((before): ProcessFacts => {
    const process = listed.get(before.key);
    listed.delete(before.key);
    // It does not become embedded because its neighbours have left.
    if (process) return { ...process, isEmbedded: before.isEmbedded, name: before.name, at, loss: null };
    if (before.loss !== null) return before;
    if (responding.has(before.natsServerId)) return { ...before, loss: { kind: 'closed', since: at } };
    return unresponsive.has(before.natsServerId) ? { ...before, loss: { kind: 'unlisted', since: at } } : before;
  });
  for (const process of listed.values()) {
    const absent = all.filter((one) => one.at !== at && one.clusterId === process.clusterId);
    const replaced =
      absent.find(({ name }) => name === process.name) ?? absent.find((one) => one.loss && hasSameJob(one, process));
    all.splice(replaced ? all.indexOf(replaced) : all.length, 1, { ...process, at, loss: null });
  }
  return all.slice(-maxProcesses);
}

/** For processes whose name is only an address, which changes with each start. */
function hasSameJob(old: StreamingProcess, next: StreamingProcess): boolean {
  if (!old.name.includes(':') || old.group !== next.group) return false;
  return old.group !== null || old.patterns.join(' ') === next.patterns.join(' ');
}
