/** A restore is the one action that a job sends, with the data of a backup. */
import { waitFor } from '#scripts/cluster/wait.ts';
import { restoreCommand, restoreDraftOf } from '#domain/backups/restore-draft.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { ended, follow } from '#testing/engine/client-page.ts';
import type { TestPage } from '#testing/engine/test-page.ts';
import { account, domain, keysOf } from './case.ts';
import { streamNotFound, type OpenConclave, type PlanWorld } from './world.ts';

/** In ms. */
const startWithin = 60_000;

/** A page runs only a few jobs at a time. */
const turns = new WeakMap<TestPage, Promise<unknown>>();

function inTurn<T>(page: TestPage, job: () => Promise<T>): Promise<T> {
  const turn = (turns.get(page) ?? Promise.resolve()).then(job, job);
  turns.set(page, turn);
  return turn;
}

export async function backUpAndDelete({ insist }: PlanWorld, { page, client }: OpenConclave, name: string) {
  const { value } = await client();
  const args = { stream: keysOf(name).stream, consumers: true, check: true };
  const { report } = await inTurn(page, async () => {
    const job = await waitFor(() => value('startJob', { kind: 'backup', args }), { what: `a backup of ${name}` });
    return follow(value, job, ended);
  });
  if (report.kind !== 'backup' || !(report.content instanceof Blob))
    throw new Error(`no backup: ${JSON.stringify(report)}`);
  const files = [{ name: report.name, content: report.content }];
  const read = await value('readBackup', { files });
  if (!('facts' in read)) throw new Error(JSON.stringify(read));
  await insist(`STREAM.DELETE.${name}`, undefined, streamNotFound);

  async function restore(plan: Plan): Promise<Outcome> {
    const last = await follow(value, await value('startJob', { kind: 'restore', args: { plan, files } }), ended);
    if (last.report.kind !== 'restore' || last.report.outcome === null) throw new Error(JSON.stringify(last));
    return last.report.outcome;
  }
  /** The stream has been deleted, so a person starts a restore again that was not sent for want of a connection. */
  async function restoreOnceSent(plan: Plan): Promise<Outcome> {
    const deadline = Date.now() + startWithin;
    for (;;) {
      const outcome = await restore(plan);
      const isUnsent = outcome.kind === 'aborted' && outcome.reason === 'linkNotLive';
      if (!isUnsent || Date.now() > deadline) return outcome;
    }
  }
  return {
    command: restoreCommand(read.facts, restoreDraftOf(read.facts), { account, domain }),
    restore: (plan: Plan) => inTurn(page, () => restoreOnceSent(plan)),
  };
}
