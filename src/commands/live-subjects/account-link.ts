import { systemAccountFromVarz } from '#collect/access/identity.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err } from '#lib/result.ts';
import type { Transport } from '#transport/transport.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/**
 * The account's own connection, unless it is the system account's. A system user's session refuses to add that one,
 * but a session that reads the monitoring ports has no user to compare it with.
 */
export async function accountLink(deps: PipelineDeps, account: AccountId, signal: AbortSignal): Queried<Transport> {
  const isSystem = deps.transport.isMonitoring && account === (await systemAccountFromVarz(deps.transport, signal));
  return isSystem ? err({ kind: 'notSent', reason: 'systemAccount' }) : ownConnection(deps, account);
}
