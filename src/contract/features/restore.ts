import * as v from 'valibot';
import type { BackupFacts, BackupFault, BackupFolder } from '#domain/backups/backup.ts';
import type { RestoreLeftovers } from '#domain/backups/restore-leftovers.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { ofAccount } from '#contract/access.ts';
import { command } from '#contract/arguments/command-reader.ts';
import { files } from '#contract/arguments/fields.ts';
import { operation, typed } from '#contract/declare.ts';

const restoring = ofAccount('operator', 'stream-create');
const restore = v.pipe(
  command,
  v.guard((one): one is Extract<Command, { kind: 'streamRestore' }> => one.kind === 'streamRestore'),
);

export const restoreContract = {
  /** Reads `backup.json` and the start of the data, without a server. `several`: the user must pick one. */
  'query:readBackup': operation({
    access: restoring,
    args: v.object({ files }),
    value: typed<
      { readonly facts: BackupFacts } | { readonly several: readonly BackupFolder[] } | { readonly fault: BackupFault }
    >(),
    audit: 'readsOnly',
  }),
  /** The leftovers of a restore that has no outcome in the audit log. */
  'query:restoreRemains': operation({
    access: restoring,
    args: v.object({ command: restore }),
    value: typed<RestoreLeftovers>(),
    audit: 'readsOnly',
    isShared: true,
  }),
  /** Frees a name that the servers still reserve although no stream exists. */
  'query:freeRestoredName': operation({
    access: restoring,
    args: v.object({ command: restore }),
    value: typed<null>(),
    audit: 'actions',
    tenant: { rate: 'changes' },
  }),
};
