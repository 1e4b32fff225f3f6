import { isAtLeast, type Version } from '#domain/base/version.ts';

/**
 * The first version whose step-downs accept a preferred server; older ones reject it with an unrelated error or ignore
 * it.
 */
export const preferredSince: Version = { major: 2, minor: 11, patch: 0, pre: '' };

/** The first version with RELOAD, KICK and LDM for one server; older ones do not respond. */
export const serverCallsSince: Version = { major: 2, minor: 10, patch: 0, pre: '' };

/**
 * From this version on, the vote of a peer with an empty log does not elect a leader. Before it, the new replicas of a
 * stream that is being scaled can take over while they are still empty.
 */
export const emptyVoteIgnoredSince: Version = { major: 2, minor: 12, patch: 0, pre: '' };

/** The first version with META.RESCUE. */
export const rescueSince: Version = { major: 2, minor: 15, patch: 0, pre: '' };

/**
 * The first version that evacuates servers and individual replicas; 2.10 returns an error, and 2.9 does not respond.
 */
export const evacuateSince: Version = { major: 2, minor: 15, patch: 0, pre: '' };

/** The first version with CONSUMER.PAUSE and with unpinning priority groups; older ones respond to neither. */
export const pauseSince: Version = { major: 2, minor: 11, patch: 0, pre: '' };

/** The first version with CONSUMER.RESET. */
export const resetSince: Version = { major: 2, minor: 14, patch: 0, pre: '' };

/**
 * The first version that applies a move's tags to that move only; older ones add them to the stream's placement in
 * memory.
 */
export const moveTagsSince: Version = { major: 2, minor: 11, patch: 0, pre: '' };

/**
 * Before this version (seen from 2.9.10 to 2.10.7), a moved replica comes back empty if its server crashes within two
 * minutes, before the meta group stores a snapshot. Replicas added by scaling are not affected.
 */
export const durableMoveSince: Version = { major: 2, minor: 10, patch: 9, pre: '' };

/**
 * Before this version, a new replica that is still empty can start at a message that arrives during the scaling, and never
 * copy the older ones. It was seen on 2.10.27, and has not been seen on a newer line.
 */
export const wholeScaleUpSince: Version = { major: 2, minor: 11, patch: 0, pre: '' };

/** Before this version, an R1 stream that is moved or scaled up can lose its messages if one of its servers crashes. */
export const crashSafeMoveSince: Version = { major: 2, minor: 15, patch: 0, pre: '' };

/**
 * In these versions, a server that crashes after any update of a stream, before its next meta snapshot, forgets the
 * stream and deletes its replica. It was seen on 2.11.17 and not on 2.10.27; the code that causes it is gone in 2.12.3.
 */
const updateForgottenSince: Version = { major: 2, minor: 11, patch: 0, pre: '' };
const updateKeptSince: Version = { major: 2, minor: 12, patch: 3, pre: '' };

export function forgetsUpdatedStreams(version: string | null): boolean {
  return isAtLeast(version, updateForgottenSince) && !isAtLeast(version, updateKeptSince);
}

/**
 * Until 2.15, such a crash instead makes the replica of an interest stream drop messages that one consumer has
 * acknowledged and another still needs. It was seen on 2.12.15 and 2.14.10.
 */
export function thinsUpdatedStreams(version: string | null): boolean {
  return isAtLeast(version, updateKeptSince) && !isAtLeast(version, crashSafeMoveSince);
}

/**
 * From this version on, including its pre-releases, a new replica of an interest stream can run without the stream's
 * consumers and discard messages as unwanted. No fixed version is known: 2.15.4 still does it.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_cluster.go#L10858
 */
export const interestCopyFaultSince: Version = { major: 2, minor: 15, patch: 0, pre: '0' };

/**
 * From this version on, a backup is an archive of messages, and a restore creates the consumers before it reads the
 * messages.
 */
export const consumersFirstSince: Version = { major: 2, minor: 15, patch: 0, pre: '' };
