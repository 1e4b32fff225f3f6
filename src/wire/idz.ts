import { serverId, serverName } from '#domain/base/ids.ts';
import type { IdzReply } from '#domain/replies/servers.ts';
import { field, named } from './decode.ts';
import { refusable } from './family.ts';

/** `$SYS.REQ.SERVER.PING.IDZ`, 2.10+: no envelope. */
export const idzReply = refusable<IdzReply>('IDZ', (reply) => ({
  name: field(reply, 'name', named(serverName)),
  id: field(reply, 'id', named(serverId)),
}));
