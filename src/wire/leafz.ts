import { accountId, serverName } from '#domain/base/ids.ts';
import type { LeafFacts, LeafzReply } from '#domain/replies/servers.ts';
import {
  counter,
  durationText,
  field,
  fields,
  flag,
  named,
  nameOrNull,
  optional,
  rows,
  size,
  textOrNull,
} from './decode.ts';
import { systemFamily } from './family.ts';

/** `$SYS.REQ.SERVER.*.LEAFZ`. Up to 2.9, `leafs` is `null` if there are none. */
export const leafzReply = systemFamily<LeafzReply>('LEAFZ', (data, server) => ({
  server,
  leafs: rows(data, 'leafs', leafFacts),
}));

function leafFacts(value: unknown): LeafFacts {
  const leaf = fields(value);
  return {
    remote: optional(leaf, 'name', nameOrNull(serverName), null),
    account: field(leaf, 'account', named(accountId)),
    spoke: optional(leaf, 'is_spoke', flag, null),
    rtt: optional(leaf, 'rtt', durationText, null),
    inMessages: optional(leaf, 'in_msgs', counter, 0),
    outMessages: optional(leaf, 'out_msgs', counter, 0),
    subscriptions: optional(leaf, 'subscriptions', size, 0),
    compression: optional(leaf, 'compression', textOrNull, null),
  };
}
