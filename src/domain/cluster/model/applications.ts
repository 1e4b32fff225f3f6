import { add, type Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isSlow, type Client } from './client-list.ts';

/** The characters of the suffixes that Kubernetes generates. */
const generated = '[bcdfghjklmnpqrstvwxz24-9]';

/** What tells the instances of an application apart: `@host`, a Deployment's pod suffix, a UUID or an ordinal. */
const instanceSuffix = new RegExp(
  `(?<=.)(@.*|-${generated}{6,10}-${generated}{5}|[-_:.][0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|-\\d+)$`,
  'su',
);

export function applicationName(connectionName: string): string {
  return connectionName.replace(instanceSuffix, '');
}

/** One or more connections, and their figures together. */
export interface ClientGroup {
  readonly key: string;
  /** `null`: the clients gave no name. */
  readonly name: string | null;
  readonly clients: readonly [Client, ...Client[]];
  readonly slow: number;
  readonly inMessages: Count;
  readonly outMessages: Count;
  readonly inBytes: Count;
  readonly outBytes: Count;
  readonly pendingBytes: Count;
  readonly subscriptions: number;
  /** Of the most recently active connection. */
  readonly idle: DurationMs | null;
  /** Of the newest connection, so that an application that keeps reconnecting stands out. */
  readonly uptime: DurationMs;
  /** Of the slowest connection. */
  readonly rtt: DurationMs | null;
}

/** Groups by account and application name. Clients without a name are told apart by user and language. */
export function groupByApplication(clients: readonly Client[]): readonly ClientGroup[] {
  const groups = new Map<string, { readonly name: string | null; readonly members: [Client, ...Client[]] }>();
  for (const client of clients) {
    const name = client.name === null ? null : applicationName(client.name);
    const key = JSON.stringify(name === null ? [client.account, client.user, client.language] : [client.account, name]);
    const group = groups.get(key);
    if (group) group.members.push(client);
    else groups.set(key, { name, members: [client] });
  }
  return [...groups].map(([key, { name, members }]) =>
    members.length === 1 ? alone(members[0]) : combine(key, name, members),
  );
}

/** A connection as a group of its own. */
export function alone(client: Client): ClientGroup {
  const { name, inMessages, outMessages, inBytes, outBytes, pendingBytes, subscriptions, idle, uptime, rtt } = client;
  const key = `${client.server} ${String(client.cid)}`;
  const slow = Number(isSlow(client));
  return {
    key,
    name,
    clients: [client],
    slow,
    inMessages,
    outMessages,
    inBytes,
    outBytes,
    pendingBytes,
    subscriptions,
    idle,
    uptime,
    rtt,
  };
}

function combine(key: string, name: string | null, clients: ClientGroup['clients']): ClientGroup {
  const sums = { ...alone(clients[0]), key, name, clients };
  for (const client of clients.slice(1)) {
    sums.slow += Number(isSlow(client));
    sums.inMessages = add(sums.inMessages, client.inMessages);
    sums.outMessages = add(sums.outMessages, client.outMessages);
    sums.inBytes = add(sums.inBytes, client.inBytes);
    sums.outBytes = add(sums.outBytes, client.outBytes);
    sums.pendingBytes = add(sums.pendingBytes, client.pendingBytes);
    sums.subscriptions += client.subscriptions;
    sums.idle = known(Math.min, sums.idle, client.idle);
    sums.uptime = Math.min(sums.uptime, client.uptime);
    sums.rtt = known(Math.max, sums.rtt, client.rtt);
  }
  return sums;
}

function known(pick: (a: number, b: number) => number, a: number | null, b: number | null): number | null {
  return a === null || b === null ? (a ?? b) : pick(a, b);
}
