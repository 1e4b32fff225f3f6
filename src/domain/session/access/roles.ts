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
  ...(['watch:incidentRecords', 'watch:losses', 'watch:audit', 'watch:evacuation'] as const),
  ...(['refresh', 'accountAccess', 'clients', 'accounts', 'query:consumerDetail'] as const),
  ...(['listClusters', 'webhookStatus', 'metrics'] as const),
  ...(['findStreaming', 'streamingSystem', 'moveRun'] as const),
] as const;

const operator = [
  ...viewer,
  ...(['planCommand', 'runCommand', 'evacuate', 'triage', 'editExpected'] as const),
  ...(['query:streamConfig', 'query:streamConsumers', 'query:accountStreams', 'query:accountLimits'] as const),
  ...(['query:message', 'query:messagePage', 'query:sequenceAt', 'query:deleted', 'query:subjects'] as const),
  ...(['query:messageSearch', 'query:messageLines', 'query:rollupPlan'] as const),
  ...(['query:publish', 'query:fetchNext', 'query:settle', 'query:keyHistory', 'query:keyWrite'] as const),
  ...(['query:objectList', 'query:objectDelete', 'query:orphanedChunks', 'query:removeOwnerless'] as const),
  ...(['query:readBackup', 'query:restoreRemains', 'query:freeRestoredName'] as const),
  ...(['query:startJob', 'query:readJob', 'query:stopJob'] as const),
  ...(['transferFiles', 'testWebhook', 'planMove', 'controlMove'] as const),
] as const;

const administrator = [
  ...operator,
  ...(['connectAccount', 'disconnectAccount', 'recording', 'manageWalls', 'issueFrameTokens'] as const),
] as const;

/** The service's connections belong to the service. */
const nobody = [
  ...(['connect', 'reconnectSealed', 'seal', 'disconnect', 'settings', 'frameKey', 'renew'] as const),
  ...(['connectStreaming', 'disconnectStreaming'] as const),
] as const;

/**
 * What a page can ask of the service: a request, an account query (`query:`), a topic (`watch:`) or an HTTP route. The
 * service does not compile until each of those is on one of the lists.
 */
export const operations = [...administrator, ...nobody] as const;
export type Operation = (typeof operations)[number];

const lists: Readonly<Record<Person['role'], readonly Operation[]>> = { wall, viewer, operator, administrator };

/** Who keeps an operation although their role is narrowed. */
interface Kept {
  /** A tenant does, for its own account. */
  readonly byTenant: boolean;
  /** Any one of them is enough. */
  readonly inScopes: readonly Scope[];
}

const ofAccount = (...inScopes: readonly Scope[]): Kept => ({ byTenant: true, inScopes });
const ofCluster = (...inScopes: readonly Scope[]): Kept => ({ byTenant: false, inScopes });

const actions = ofAccount('stepdown', 'peer-remove', 'stream-create', 'stream-edit', 'stream-delete');
const wizards = ofAccount('stream-create', 'stream-edit');
const jobs = ofAccount('messages', 'publish', 'stream-create');

const kept: Readonly<Record<Operation, Kept>> = {
  'watch:cluster': ofAccount('read'),
  'watch:servers': ofAccount('read'),
  'watch:consumersBehind': ofAccount('read'),
  'watch:incidents': ofAccount('read'),
  'watch:activity': ofAccount('read'),
  'watch:trend': ofAccount('read'),
  'watch:rowTrends': ofAccount('read'),
  'watch:lag': ofAccount('read'),
  'watch:streams': ofAccount('read'),
  'watch:firstStreams': ofAccount('read'),
  'watch:consumerList': ofAccount('read'),
  'watch:consumers': ofAccount('read'),
  'watch:failedMessages': ofAccount('read'),
  'watch:losses': ofAccount('read'),
  'watch:lagHistory': ofAccount('read'),
  'watch:advisoryCoverage': ofAccount('read'),
  'watch:audit': ofAccount('read'),
  'watch:incidentRecords': ofAccount('read'),
  accountAccess: ofAccount('read'),
  clients: ofAccount('read'),
  accounts: ofAccount('read'),
  'query:consumerDetail': ofAccount('read'),

  'watch:raftLog': ofCluster('read'),
  'watch:leaderships': ofCluster('read'),
  'watch:topology': ofCluster('read'),
  'watch:expectedStatus': ofCluster('read'),
  'watch:expectedAssets': ofCluster('read'),
  'watch:evacuation': ofCluster('read'),
  refresh: ofCluster('read'),
  listClusters: ofCluster('read'),
  webhookStatus: ofCluster('read'),
  metrics: ofCluster('read'),

  planCommand: actions,
  runCommand: actions,
  'query:streamConfig': wizards,
  'query:streamConsumers': wizards,
  'query:accountStreams': wizards,
  'query:accountLimits': wizards,
  'query:readBackup': ofAccount('stream-create'),
  'query:restoreRemains': ofAccount('stream-create'),
  'query:freeRestoredName': ofAccount('stream-create'),

  'query:message': ofAccount('messages'),
  'query:messagePage': ofAccount('messages'),
  'query:messageSearch': ofAccount('messages'),
  'query:messageLines': ofAccount('messages'),
  'query:sequenceAt': ofAccount('messages'),
  'query:deleted': ofAccount('messages'),
  'query:subjects': ofAccount('messages'),
  'query:keyHistory': ofAccount('messages'),
  'query:objectList': ofAccount('messages'),
  'query:orphanedChunks': ofAccount('messages'),

  'query:rollupPlan': ofAccount('stream-delete'),
  'query:publish': ofAccount('publish'),
  'query:fetchNext': ofAccount('publish'),
  'query:settle': ofAccount('publish'),
  'query:keyWrite': ofAccount('publish'),
  'query:objectDelete': ofAccount('publish'),
  'query:removeOwnerless': ofAccount('publish'),

  'query:startJob': jobs,
  'query:readJob': jobs,
  'query:stopJob': jobs,
  transferFiles: jobs,

  issueFrameTokens: ofAccount(),

  triage: ofCluster(),
  evacuate: ofCluster(),
  editExpected: ofCluster(),
  testWebhook: ofCluster(),
  // Everybody uses an account's connection, and a sign-in would tell whether a password of another account is right.
  connectAccount: ofCluster(),
  disconnectAccount: ofCluster(),
  recording: ofCluster(),
  manageWalls: ofCluster(),
  connect: ofCluster(),
  reconnectSealed: ofCluster(),
  seal: ofCluster(),
  disconnect: ofCluster(),
  settings: ofCluster(),
  frameKey: ofCluster(),
  renew: ofCluster(),

  findStreaming: ofCluster(),
  streamingSystem: ofCluster(),
  connectStreaming: ofCluster(),
  disconnectStreaming: ofCluster(),
  planMove: ofCluster(),
  controlMove: ofCluster(),
  moveRun: ofCluster(),
};

/** The one check of a role, an account and scopes. Which account a request names is checked with its arguments. */
export function may({ role, account, scopes }: Rights, operation: Operation): boolean {
  const { byTenant, inScopes } = kept[operation];
  if (!lists[role].includes(operation) || (account !== undefined && !byTenant)) return false;
  return scopes === undefined || inScopes.some((scope) => scopes.includes(scope));
}

/** The lowest role that has an operation within this account and these scopes. `null`: no role has. */
export function roleNeededFor(operation: Operation, within: Omit<Rights, 'role'> = {}): Role | null {
  return roles.find((role) => may({ ...within, role }, operation)) ?? null;
}
