import type { AccountId } from '../../base/ids';
import type { Scope } from './scopes';

/** The roles that the service gives to people, each with all rights of the one before it. */
export const roles = ['viewer', 'operator', 'administrator'] as const;
export type Role = (typeof roles)[number];

/** A role, and what narrows it. */
export interface Rights {
  /** A wall monitor has a role of its own, with fewer rights than a viewer. */
  readonly role: Role | 'wall';
  /** Set for a tenant, who learns nothing of other accounts. */
  readonly account?: AccountId;
  /** Omitted: all that the role allows. */
  readonly scopes?: readonly Scope[];
}

/** Who uses the service. */
export interface Person extends Rights {
  readonly name: string;
}

const wall = [
  ...(['watch:cluster', 'watch:servers', 'watch:consumersBehind'] as const),
  ...(['watch:incidents', 'watch:activity', 'watch:trend', 'watch:rowTrends', 'watch:lag'] as const),
] as const;

const viewer = [
  ...wall,
  ...(['watch:streams', 'watch:firstStreams', 'watch:consumerList'] as const),
  ...(['watch:consumers', 'watch:failedMessages', 'watch:lagHistory', 'watch:raftLog', 'watch:leaderships'] as const),
  ...(['watch:topology', 'watch:advisoryCoverage', 'watch:expectedStatus', 'watch:expectedAssets'] as const),
  ...(['watch:incidentRecords', 'watch:audit', 'watch:evacuation'] as const),
  ...(['refresh', 'accountAccess', 'clients', 'accounts', 'query:consumerDetail'] as const),
  ...(['listClusters', 'webhookStatus', 'metrics'] as const),
] as const;

const operator = [
  ...viewer,
  ...(['planCommand', 'runCommand', 'evacuate', 'triage', 'editExpected'] as const),
  ...(['query:streamConfig', 'query:streamConsumers', 'query:accountStreams', 'query:accountLimits'] as const),
  ...(['query:message', 'query:messagePage', 'query:sequenceAt', 'query:deleted', 'query:subjects'] as const),
  ...(['query:publish', 'query:fetchNext', 'query:settle', 'query:keyHistory', 'query:keyWrite'] as const),
  ...(['query:objectList', 'query:objectDelete', 'query:orphanedChunks', 'query:removeOwnerless'] as const),
  ...(['query:readBackup', 'query:restoreRemains', 'query:freeRestoredName'] as const),
  ...(['query:startJob', 'query:readJob', 'query:stopJob'] as const),
  ...(['transferFiles', 'testWebhook'] as const),
] as const;

const administrator = [...operator, 'connectAccount', 'disconnectAccount', 'recording', 'manageWalls'] as const;

/** The service's session with the cluster belongs to the service. */
const nobody = ['connect', 'reconnectSealed', 'seal', 'disconnect', 'settings'] as const;

/**
 * What a page can ask of the service: a request, an account query (`query:`), a topic (`watch:`) or an HTTP route. The
 * service does not compile until each of those is on one of the lists.
 */
export const operations = [...administrator, ...nobody] as const;
export type Operation = (typeof operations)[number];

const lists: Readonly<Record<Person['role'], readonly Operation[]>> = { wall, viewer, operator, administrator };

/** The one check of a role. */
export function may({ role }: Rights, operation: Operation): boolean {
  return lists[role].includes(operation);
}

/** The lowest role that a person needs for an operation. `null`: it is nobody's. */
export function roleNeededFor(operation: Operation): Role | null {
  return roles.find((role) => may({ role }, operation)) ?? null;
}
