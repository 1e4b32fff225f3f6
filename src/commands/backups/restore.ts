import type { RestoreArgs } from '#domain/backups/backup.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { asConfirmed } from '#commands/audit-emergency.ts';
import type { JobStarter } from '#commands/account/jobs.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { RestoreRun } from './restore-run.ts';

/** Creates a stream from a backup, over its account's own connection. */
export function restoreJob(deps: PipelineDeps, { plan, files }: RestoreArgs): Result<JobStarter, AccountQueryError> {
  const { command } = plan;
  if (command.kind !== 'streamRestore') return err({ kind: 'unsendable' });
  const transport = ownConnection(deps, command.account);
  if (!transport.ok) return transport;
  return ok(({ signal, changed }) => {
    const order = { transport: transport.value, plan, command, files };
    const restore = new RestoreRun(asConfirmed(deps, plan), order, changed, signal);
    return { report: () => ({ report: restore.report }), run: () => restore.run(), link: transport.value };
  });
}
