import type { ChannelReport, ConnectedClient } from '#domain/streaming/system/channel.ts';
import type { MonitorFailure, StreamingSystem } from '#domain/streaming/system/system.ts';
import type { Result } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';

/** A connected NATS Streaming system, as a move uses it. */
export interface StreamingSource {
  /** `null` until the first connection succeeds. */
  readonly transport: Transport | null;
  /** Polls now, and resolves with a picture made of responses to requests that were sent after this call. */
  refresh(): Promise<StreamingSystem>;
  /**
   * Asks the active servers for one channel, now. One report for each server that has it, so none if all of them say
   * that there is no such channel. Finds the new active server after a failover.
   */
  readChannel(name: string): Promise<Result<readonly ChannelReport[], MonitorFailure>>;
  /** Asks the active servers for their clients, now. */
  readClients(): Promise<Result<readonly ConnectedClient[], MonitorFailure>>;
  /** The subject under which clients connect, without the cluster id that ends it. */
  discoverPrefix(clusterId: string): string;
}
