import type { RestoreArgs } from '../../domain/backups/backup';
import type { AccountQueryFailure } from '../../domain/account/queries';
import { err, ok, type Result } from '../../lib/result';
import type { PipelineDeps } from '../deps';
import { asConfirmed } from '../audit-emergency';
import type { JobStarter } from '../account/jobs';
import { ownConnection } from '../account/own-connection';
import { RestoreRun } from './restore-run';

/** Creates a stream from a backup, over its account's own connection. */
export function restoreJob(deps: PipelineDeps, { plan, files }: RestoreArgs): Result<JobStarter, AccountQueryFailure> {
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
