/** Without `from`, every earlier version has the fault. Without `fixed`, no fixed version is known. */
export interface FaultRange {
  readonly from?: string;
  readonly fixed?: string;
}

/**
 * What nats-server gets wrong, and in which versions. Ask about it with the functions of `version.ts`. The numbers are
 * pull requests of https://github.com/nats-io/nats-server, and docs/internals/server-facts.md has the evidence.
 */
export const faults = {
  // Changes of streams and their peers

  /** A moved replica comes back empty if its server crashes within two minutes, before the next meta snapshot. */
  moveForgotten: [{ fixed: '2.10.9' }],
  /** The vote of a peer with an empty log counts, so new replicas can take over while they are still empty. */
  emptyVotes: [{ fixed: '2.12.0' }],
  /** An R1 stream that is moved or scaled up can lose its messages if one of its servers crashes. */
  crashDuringCopy: [{ fixed: '2.15.0' }],
  /** A server that crashes deletes the replicas that it has received since its last meta snapshot. */
  newReplicaForgotten: [{ from: '2.11.0', fixed: '2.15.0' }],
  /**
   * Consumers change peers without waiting for their stream, and take only their delivered sequence and ack floor along.
   * https://github.com/nats-io/nats-server/blob/v2.14.10/server/jetstream_cluster.go#L9104
   */
  consumersMoveApart: [{ fixed: '2.15.0' }],
  /** After a cancelled move of an R1 stream, its consumers skip what clients pulled while the new server was down. */
  cancelSkips: [{ from: '2.11.0', fixed: '2.12.0' }],
  /** A server that crashes after any update of a stream, before its next meta snapshot, deletes its replica. */
  updateForgotten: [{ from: '2.11.0', fixed: '2.12.3' }],
  /** Only the leader rejects a switch to Interest retention over a consumer's replicas; the others apply it. */
  followersSwitchRetention: [{ fixed: '2.15.0' }],
  /**
   * A new replica of an interest stream can run without the stream's consumers, and discard messages as unwanted.
   * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_cluster.go#L10858
   */
  interestCopy: [{ from: '2.15.0' }],
  /**
   * A restore's consumers are assigned only after its last chunk, so a server that has just started can delete them.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L1891
   */
  restoreOrphans: [{ from: '2.15.0' }],

  // Consumers and removals

  /**
   * A consumer's followers drop its old filters and do not take up the new ones.
   * https://github.com/nats-io/nats-server/blob/v2.10.27/server/stream.go#L5422
   */
  filtersForgotten: [
    { from: '2.10.15', fixed: '2.11.12' },
    { from: '2.12.0', fixed: '2.12.4' },
  ],
  /** The replica of an interest stream that a mirror or source reads can drop what consumers need. */
  sourcingDrops: [{ from: '2.11.0', fixed: '2.13.0' }],
  /**
   * A replicated work queue removes messages soon after they reach `max_deliver`.
   * https://github.com/nats-io/nats-server/pull/7845
   */
  queueDropsFailed: [{ fixed: '2.12.5' }],
  /**
   * With the ack policy `all`, the removal of a message that awaits its ack counts as an ack of all earlier ones.
   * https://github.com/nats-io/nats-server/blob/v2.15.3/server/consumer.go#L7229
   */
  removalAcksAll: [
    { from: '2.9.0', fixed: '2.14.11' },
    { from: '2.15.0', fixed: '2.15.4' },
  ],
  /** It depends on the patch whether a lower limit applies under the discard policy New, and when one per subject does. */
  limitsUnsettled: [{ fixed: '2.14.10' }, { from: '2.15.0', fixed: '2.15.3' }],

  // Losses that need no change

  /** Streams or consumers vanish. */
  losesAssets: [
    // After crashes, as Jepsen's analysis of NATS reports.
    { from: '2.10.20', fixed: '2.10.23' },
    // 7939: updating a stream loses its consumers.
    { from: '2.12.5', fixed: '2.12.6' },
  ],
  /** Stored messages are lost. */
  losesMessages: [
    // 6882: a work queue is reset after a crash. 7594: pending writes are lost after a pause.
    { from: '2.10.28', fixed: '2.11.12' },
    // 8312: compaction corrupts compressed or encrypted blocks.
    { from: '2.12.0', fixed: '2.12.12' },
    { from: '2.14.0', fixed: '2.14.3' },
  ],
  /** Replicas come to differ. */
  diverges: [
    // 5939, 6456, 6727: after an aborted catch-up, or the removal of a peer.
    { from: '2.9.0', fixed: '2.10.28' },
    // 8413: a server misses that a stream or consumer was created again.
    { from: '2.12.12', fixed: '2.12.14' },
    { from: '2.14.3', fixed: '2.14.4' },
  ],
  /**
   * A consumer that closes before its first check of interest has the floor 0, and compacting to 0 purges.
   * https://github.com/nats-io/nats-server/blob/v2.15.3/server/stream.go#L9143
   */
  purgesInterest: [
    { from: '2.11.12', fixed: '2.14.10' },
    { from: '2.15.0', fixed: '2.15.3' },
  ],

  // Access

  /**
   * A client's token is reported as its user.
   * https://github.com/nats-io/nats-server/blob/v2.10.27/server/client.go
   */
  tokenAsUser: [{ fixed: '2.10.28' }, { from: '2.11.0', fixed: '2.11.2' }],
  /** An observer can harm the server. */
  observerHarms: [{ fixed: '2.10.29' }, { from: '2.11.0', fixed: '2.11.6' }],

  // Checks of configurations

  /** A backoff is rejected with unlimited deliveries. */
  backoffNeedsLimit: [{ fixed: '2.10.14' }],
  /** A backoff is rejected with as many steps as deliveries. */
  backoffNeedsSpare: [{ fixed: '2.10.23' }],
  /** The stream that is sent counts once against its account, whatever its replicas. */
  ownReplicasUncounted: [
    { from: '2.10.8', fixed: '2.12.9' },
    { from: '2.13.0', fixed: '2.14.1' },
  ],
  /** Every other stream is taken to have the replicas of the one that is sent. */
  otherReplicasMiscounted: [
    { from: '2.10.8', fixed: '2.11.15' },
    { from: '2.12.0', fixed: '2.12.5' },
  ],
  /** The reserved storage of an account without tiers counts each stream once, whatever its replicas. */
  reservedOnce: [{ fixed: '2.14.11' }, { from: '2.15.0', fixed: '2.15.4' }],
  /** A consumer may deliver to a reserved subject. */
  deliversToReserved: [{ fixed: '2.14.10' }, { from: '2.15.0', fixed: '2.15.3' }],
  /** The heartbeat of a consumer with the ack policy `flow_control` is replaced. */
  heartbeatReplaced: [{ fixed: '2.14.11' }, { from: '2.15.0', fixed: '2.15.4' }],
  /** An update can make the filters of a work queue's consumers overlap. */
  queueEditUnchecked: [{ fixed: '2.14.11' }, { from: '2.15.0', fixed: '2.15.4' }],
  /** The meta leader does not check the filter of a source. */
  sourceFilterUnchecked: [{ fixed: '2.14.11' }, { from: '2.15.0', fixed: '2.15.4' }],
} satisfies Record<string, readonly FaultRange[]>;

export type Fault = keyof typeof faults;
