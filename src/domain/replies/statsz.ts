import type { Count } from '#domain/base/count.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { JszTotals } from './jsz.ts';
import type { MetaFacts } from './raft.ts';
import type { ServerInfo } from './server.ts';

/**
 * Reply to `$SYS.REQ.SERVER.*.STATSZ`, and the broadcast `$SYS.SERVER.<id>.STATSZ` (every 10 s when idle).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L101
 */
export interface StatszReply {
  readonly server: ServerInfo;
  readonly load: ServerLoad;
  /** Servers that the responder believes alive; still counts a killed one for minutes. `null` before 2.10. */
  readonly activeServers: number | null;
  readonly jetstream: Pick<JszTotals, 'memory' | 'storage' | 'reservedMemory' | 'reservedStorage' | 'haAssets'> | null;
  readonly meta: MetaFacts | null;
}

export interface ServerLoad {
  readonly started: ServerMs;
  /** Bytes. */
  readonly memory: Count;
  /** Per cent of one core. */
  readonly cpu: number;
  readonly cores: number;
  readonly connections: number;
  readonly subscriptions: number;
  /** From clients, and over routes, gateways and leaf nodes. */
  readonly receivedMessages: Count;
  /** From clients only; `null` if not reported (2.12.8, 2.14.0 and older). */
  readonly clientMessages: Count | null;
  readonly slowConsumers: Count;
  readonly routes: number;
}
