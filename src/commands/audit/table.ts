import type { AccountQueryName } from '../../domain/account/queries/queries';
import type { Operation } from '../../domain/session/access/roles';
import * as account from './account-rules';
import * as own from './own-rules';
import type { EntryRule } from './rule';

type Declaration<Rule> =
  | Rule
  | 'readsOnly'
  /** It changes the cluster only through actions, each of which has its entry. */
  | 'actions'
  /** It is about a page's own connections, so the service does it for nobody. */
  | 'ownSession'
  /** The service prints it. Each open frame causes one every few minutes, which would displace all other entries. */
  | 'printed';

/** A topic cannot change anything. */
type Table = {
  readonly [Name in Exclude<Operation, `watch:${string}`>]: Declaration<
    Name extends `query:${infer Query extends AccountQueryName}`
      ? account.QueryEntryRule<Query>
      : EntryRule<never, never>
  >;
};

/** What each operation leaves in the audit log. */
export const auditTable = {
  'query:publish': account.publish,
  'query:fetchNext': account.fetchNext,
  'query:settle': account.settle,
  'query:keyWrite': account.keyWrite,
  'query:objectDelete': account.objectDelete,
  'query:messageLines': account.messageLines,
  'query:startJob': account.startJob,
  transferFiles: account.transferFiles,
  controlMove: account.controlMove,

  triage: own.triage,
  editExpected: own.editExpected,
  connectAccount: own.connectAccount,
  disconnectAccount: own.disconnectAccount,
  manageWalls: own.manageWalls,
  testWebhook: own.testWebhook,
  issueFrameTokens: 'printed',

  runCommand: 'actions',
  evacuate: 'actions',
  'query:removeOwnerless': 'actions',
  'query:freeRestoredName': 'actions',

  connect: 'ownSession',
  reconnectSealed: 'ownSession',
  seal: 'ownSession',
  disconnect: 'ownSession',
  settings: 'ownSession',
  frameKey: 'ownSession',
  renew: 'ownSession',
  connectStreaming: 'ownSession',
  disconnectStreaming: 'ownSession',

  refresh: 'readsOnly',
  accountAccess: 'readsOnly',
  clients: 'readsOnly',
  accounts: 'readsOnly',
  recording: 'readsOnly',
  listClusters: 'readsOnly',
  webhookStatus: 'readsOnly',
  metrics: 'readsOnly',
  planCommand: 'readsOnly',
  findStreaming: 'readsOnly',
  streamingSystem: 'readsOnly',
  planMove: 'readsOnly',
  moveRun: 'readsOnly',
  'query:consumerDetail': 'readsOnly',
  'query:streamConfig': 'readsOnly',
  'query:streamConsumers': 'readsOnly',
  'query:accountStreams': 'readsOnly',
  'query:accountLimits': 'readsOnly',
  'query:message': 'readsOnly',
  'query:messagePage': 'readsOnly',
  'query:messageSearch': 'readsOnly',
  'query:sequenceAt': 'readsOnly',
  'query:deleted': 'readsOnly',
  'query:subjects': 'readsOnly',
  'query:rollupPlan': 'readsOnly',
  'query:keyHistory': 'readsOnly',
  'query:objectList': 'readsOnly',
  'query:orphanedChunks': 'readsOnly',
  'query:readBackup': 'readsOnly',
  'query:restoreRemains': 'readsOnly',
  'query:readJob': 'readsOnly',
  // The job's own entry says that it was stopped.
  'query:stopJob': 'readsOnly',
} as const satisfies Table;

export type DeclaredOperation = keyof typeof auditTable;

/** The operations that have an entry of their own. */
export type RecordedOperation = {
  readonly [Name in DeclaredOperation]: (typeof auditTable)[Name] extends string ? never : Name;
}[DeclaredOperation];

export type RecordedArgs<Name extends RecordedOperation> = Parameters<(typeof auditTable)[Name]['entry']>[0];

/** `null`: the operation has no entry of its own. */
export function entryRuleOf(name: DeclaredOperation): EntryRule<unknown, unknown> | null {
  const row = auditTable[name];
  // oxlint-disable-next-line typescript/consistent-type-assertions -- callers pair the name with its arguments
  return typeof row === 'string' ? null : (row as EntryRule<unknown, unknown>);
}
