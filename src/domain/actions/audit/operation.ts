import type { Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type AccountId, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { subjectOf, type CommandSubject } from '#domain/actions/commands/subject.ts';

/**
 * What is audited besides actions. A `write` changes the cluster, and needs its entry first, as an action does. A `copy`
 * takes data out of it, and `own` changes only Conclave. Those two are needed in an emergency, so nothing holds them up.
 */
const natures = {
  publish: 'write',
  publishMany: 'write',
  rollup: 'write',
  request: 'write',
  trace: 'write',
  fetch: 'write',
  ack: 'write',
  nak: 'write',
  term: 'write',
  ackProgress: 'write',
  keyPut: 'write',
  keyDelete: 'write',
  keyPurge: 'write',
  objectUpload: 'write',
  objectDelete: 'write',
  failuresResend: 'write',
  failuresKeep: 'write',
  messagesReplay: 'write',
  streamingCopy: 'write',
  streamingSwitch: 'write',
  streamConvert: 'write',
  streamMoveIn: 'write',
  streamFailOver: 'write',
  originComeBack: 'write',

  objectRead: 'copy',
  objectDownload: 'copy',
  backup: 'copy',
  backupDownload: 'copy',
  messagesSave: 'copy',
  subjectWatch: 'copy',
  replicasVerify: 'copy',

  streamingPause: 'own',
  failuresKeepEnd: 'own',
  failuresDismiss: 'own',
  failuresReopen: 'own',
  handoverResume: 'own',
  handoverTakeBack: 'own',
  handoverAbandon: 'own',
  runPause: 'own',
  runCancel: 'own',
  incidentAcknowledge: 'own',
  incidentMute: 'own',
  incidentAccept: 'own',
  findingIntend: 'own',
  incidentClose: 'own',
  clusterRebuilt: 'own',
  clusterAnother: 'own',
  triageWithdraw: 'own',
  maintenanceBegin: 'own',
  maintenanceEnd: 'own',
  maintenanceCancel: 'own',
  serverMute: 'own',
  serverUnmute: 'own',
  schemasSave: 'own',
  expectedSave: 'own',
  expectedKeep: 'own',
  expectedDrop: 'own',
  accountSignIn: 'own',
  accountSignOut: 'own',
  wallCreate: 'own',
  wallEdit: 'own',
  wallAddress: 'own',
  wallToken: 'own',
  wallRevoke: 'own',
  webhookTest: 'own',
  storedLimitRaise: 'own',
  storedLimitRestore: 'own',
} as const;

export type OperationKind = keyof typeof natures;

/** What was asked for. It has no field for a body, a header, a value or a secret. */
export interface AuditedOperation {
  readonly kind: OperationKind;
  readonly stream?: StreamKey;
  readonly consumer?: ConsumerKey;
  /** Of what is done in an account, but to no stream. */
  readonly account?: AccountId;
  /** Of any other target, such as a server, a wall or an incident. */
  readonly name?: string;
  /** A subject, a key or an object's name. Shown only to those who may read messages. */
  readonly item?: string;
  /** Why a person has closed an incident. */
  readonly reason?: string;
  /** The end of a mute. */
  readonly until?: LocalMs;
}

/** How much an operation has done. */
export interface OperationTally {
  readonly messages?: number;
  readonly bytes?: number;
  /** The lowest and the highest stream sequence. */
  readonly sequences?: readonly [Count, Count];
  /** The messages in a rollup's scope, counted just before it was sent. */
  readonly purged?: Count;
  /** The originals that were removed after their copies were stored. */
  readonly removed?: number;
}

export function isOperation(asked: Command | AuditedOperation): asked is AuditedOperation {
  return Object.hasOwn(natures, asked.kind);
}

export function natureOf({ kind }: AuditedOperation): (typeof natures)[OperationKind] {
  return natures[kind];
}

/** What an action or an operation acts on. */
export function auditedSubject(asked: Command | AuditedOperation): CommandSubject {
  if (!isOperation(asked)) return subjectOf(asked);
  const consumer = asked.consumer && consumerPlace(asked.consumer);
  const key = consumer?.stream ?? asked.stream;
  const stream = key && streamPlace(key);
  const names = [stream?.name, consumer?.name, asked.name, asked.item];
  return { account: stream?.account ?? asked.account ?? null, names: names.filter((name) => name !== undefined) };
}
