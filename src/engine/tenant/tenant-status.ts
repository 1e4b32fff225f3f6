import type { AccountId } from '#domain/base/ids.ts';
import { isReadOnlyUser } from '#domain/session/access/rights.ts';
import type { EngineStatus } from '#engine/protocol.ts';

/** Whether the service reaches the cluster and can change it, without how, and without its traffic for others. */
export function tenantStatus(status: EngineStatus, account: AccountId): EngineStatus {
  const { link, identity, problem, nextAttemptIn, auditLog, auditCutAt } = status;
  return {
    link,
    connectedTo: null,
    identity: identity && {
      user: null,
      account,
      permissions: null,
      missing: [],
      expires: null,
      role: isReadOnlyUser(identity) ? 'observer' : 'system',
      readOnly: identity.readOnly === true,
    },
    problem: problem && { code: 'unreachable', url: null, detail: null },
    nextAttemptIn,
    traffic: { requests: 0, bytesIn: 0, undecodable: 0 },
    auditLog: auditLog?.isUnread === true ? { unwritten: 0, isUnread: true } : null,
    ...(auditCutAt !== undefined && { auditCutAt }),
  };
}
