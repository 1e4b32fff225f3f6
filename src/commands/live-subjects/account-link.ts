import { systemAccountFromVarz } from '../../collect/access/identity';
import type { AccountId } from '../../domain/base/ids';
import { err } from '../../lib/result';
import type { Transport } from '../../transport/transport';
import type { Queried } from '../account/api-request';
import { ownConnection } from '../account/own-connection';
import type { PipelineDeps } from '../deps';

/**
 * The account's own connection, unless it is the system account's. A system user's session refuses to add that one,
 * but a session that reads the monitoring ports has no user to compare it with.
 */
export async function accountLink(deps: PipelineDeps, account: AccountId, signal: AbortSignal): Queried<Transport> {
  const isSystem = deps.transport.isMonitoring && account === (await systemAccountFromVarz(deps.transport, signal));
  return isSystem ? err({ kind: 'notSent', reason: 'systemAccount' }) : ownConnection(deps, account);
}
