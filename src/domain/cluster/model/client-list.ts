import { compare } from '#domain/base/count.ts';
import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { isToken } from '#domain/base/token.ts';
import type { ConnectionFacts } from '#domain/replies/servers.ts';
import type { ServerPoll } from './server-poll.ts';

/** Which connections the servers are asked for. `null`: any. */
export interface ClientQuery {
  readonly state: 'open' | 'closed';
  readonly server: ServerName | null;
  readonly account: AccountId | null;
  /** Only open connections with a subscription that overlaps this subject. It may contain wildcards. */
  readonly subject: string | null;
  /** Also reads `queueGroups`, for which servers send all subscriptions of the matching connections. */
  readonly withGroups?: true;
}

/** The name that Conclave gives each of its connections. */
export const conclaveClientName = 'conclave';

/** The name of the connection with which the report tries whether servers admit clients without credentials. */
export const anonymousCheckClientName = 'conclave-anonymous-check';

export const allOpenConnections: ClientQuery = { state: 'open', server: null, account: null, subject: null };

/** A client's or leaf node's connection. "In" is what the server received from it. */
export interface Client extends Omit<ConnectionFacts, 'subscribed'> {
  /** Of its subscriptions to exactly the query's subject. `''`: in no group. */
  readonly queueGroups?: readonly string[];
  readonly server: ServerName;
  /** One of Conclave's own connections. */
  readonly isOwn: boolean;
  /** Both by the server's clock, up to its response or to the closing. */
  readonly idle: DurationMs | null;
  readonly uptime: DurationMs;
  readonly closedAt: LocalMs | null;
}

export interface ClientList extends ServerPoll {
  /** By name, unnamed ones last. */
  readonly clients: readonly Client[];
  /** The responding servers have more matching connections than were read. */
  readonly isCut: boolean;
  /** How many they have. `null`: unknown. */
  readonly total: number | null;
}

/** A leaf node binds an account here and has its own clients. It cannot be asked to reconnect elsewhere (`LDM`). */
export function isLeafNode({ kind }: ConnectionFacts): boolean {
  return kind === 'Leafnode';
}

/** Bytes only become pending once the socket's buffers are full, but a burst can do that to any client. */
const slowFromBytes = 1024 * 1024;

/** The client does not keep up with what the server sends it, or was disconnected for that. */
export function isSlow({ pendingBytes, reason }: ConnectionFacts): boolean {
  return reason === null ? compare(pendingBytes, slowFromBytes) >= 0 : reason.startsWith('Slow Consumer');
}

/** Whether the text is a subject, with or without wildcards. */
export function isSubjectFilter(text: string): boolean {
  return text
    .split('.')
    .every((part, at, all) => isToken(part) || part === '*' || (part === '>' && at === all.length - 1));
}
