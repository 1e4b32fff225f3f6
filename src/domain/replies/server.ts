import type { ClusterName, DomainName, ServerId, ServerName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';

/** The responder: the `server` part of every `$SYS.REQ` reply. Hosts are omitted on purpose. */
export interface ServerInfo {
  readonly name: ServerName;
  readonly id: ServerId;
  readonly version: string;
  readonly cluster: ClusterName | null;
  readonly domain: DomainName;
  readonly tags: readonly string[];
  readonly jetstream: boolean;
  /** Counts the system messages of one run of the server. */
  readonly seq: number;
  readonly time: ServerMs;
}
