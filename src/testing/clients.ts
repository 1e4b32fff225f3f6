import { accountId, serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Client } from '#domain/cluster/model/client-list.ts';

let cids = 0;

/** An open, idle connection with a `cid` of its own. */
export function aClient(given: Partial<Client> = {}): Client {
  cids += 1;
  return {
    ...{ cid: cids, name: null, kind: 'Client', type: 'nats', language: 'go', version: '1.40.0' },
    ...{ ip: '192.0.2.1', port: 50_000, account: accountId('APP'), user: 'app', isUserWithheld: false },
    ...{ started: serverMs(0), lastActive: null, stopped: null, reason: null, rtt: null, pendingBytes: 0 },
    ...{ inMessages: 0, outMessages: 0, inBytes: 0, outBytes: 0, subscriptions: 0 },
    ...{ server: serverName('n1'), isOwn: false, idle: null, uptime: 0, closedAt: null },
    ...given,
  };
}
