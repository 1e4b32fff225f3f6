/**
 * A way around a fault of the servers, which changes the stream's settings for as long as its peers change.
 *
 * - `limitsRetention`: with Limits retention, a new replica keeps every message although it has no consumers yet.
 * - `secondReplica`: an R1 stream gets a second replica, which becomes its leader and then its only one.
 */
export type Detour = 'limitsRetention' | 'secondReplica';
