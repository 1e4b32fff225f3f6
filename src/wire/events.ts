import type { ServerInfo } from '#domain/replies/server.ts';
import { family } from './family.ts';
import { serverInfo } from './server.ts';

/**
 * `$SYS.SERVER.<id>.SHUTDOWN` and `.LAMEDUCK`: only the server info, sent when it starts to shut down. Not sent after a
 * crash.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L60
 */
export const departureEvent = family<ServerInfo>('DEPARTURE', serverInfo);
