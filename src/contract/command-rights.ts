import type { CommandKind } from '#domain/actions/commands/command.ts';
import type { Need } from '#domain/session/access/grants.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import type { Scope } from '#domain/session/access/scopes.ts';
import { allows, ofAccount } from './access.ts';

export const actionAccess = ofAccount(
  'operator',
  'stepdown',
  'peer-remove',
  'stream-create',
  'stream-edit',
  'stream-delete',
);

/** The scope of each action within one account. `null`: it concerns the whole cluster, and is in no scope. */
const scopeOf: Readonly<Record<CommandKind, Scope | null>> = {
  streamStepDown: 'stepdown',
  consumerStepDown: 'stepdown',
  streamPeerRemove: 'peer-remove',
  streamCreate: 'stream-create',
  streamRestore: 'stream-create',
  consumerCreate: 'stream-create',
  streamUpdate: 'stream-edit',
  streamScale: 'stream-edit',
  consumerUpdate: 'stream-edit',
  consumerPause: 'stream-edit',
  consumerReset: 'stream-edit',
  consumerUnpin: 'stream-edit',
  streamDelete: 'stream-delete',
  streamPurge: 'stream-delete',
  messageDelete: 'stream-delete',
  consumerDelete: 'stream-delete',
  streamMove: null,
  streamCancelMove: null,
  clientNudge: null,
  clientClose: null,
  metaStepDown: null,
  metaRescue: null,
  serverReload: null,
  serverRemove: null,
  serverEvacuate: null,
};

/** The audit policy belongs to the whole installation, so no tenant and no frame can set it aside. */
export function mayConfirmEmergency({ role, account, scopes }: Rights): boolean {
  return role === 'administrator' && account === undefined && scopes === undefined;
}

/** Whether these rights allow a kind of action. Which account it is for is checked apart. */
export function mayRun(rights: Rights, kind: CommandKind): boolean {
  if (!allows(actionAccess, rights)) return false;
  const scope = scopeOf[kind];
  if (scope === null) return rights.account === undefined && rights.scopes === undefined;
  return rights.scopes?.includes(scope) ?? true;
}

/** Whatever its kind, a change that removes messages needs the right to purge. */
export const mayRemove: Need = (rights) => mayRun(rights, 'streamPurge');

export function runs(kind: CommandKind): Need {
  return (rights) => mayRun(rights, kind);
}
