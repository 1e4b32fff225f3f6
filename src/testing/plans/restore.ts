/** A restore is the one action that a job sends, with the data of a backup. */
import { waitFor } from '../../../scripts/cluster/wait.mjs';
import { restoreCommand, restoreDraftOf } from '../../domain/backups/restore-draft';
import type { Outcome, Plan } from '../../domain/actions/commands/command';
import { clientPage, ended, follow, type ClientPage } from '../engine/client-page';
import type { TestPage } from '../engine/test-page';
import { account, domain, keysOf } from './case';
import { streamNotFound, type PlanWorld } from './world';

const clients = new WeakMap<TestPage, Promise<ClientPage>>();
/** A page runs only a few jobs at a time. */
const turns = new WeakMap<TestPage, Promise<unknown>>();

function inTurn<T>(page: TestPage, job: () => Promise<T>): Promise<T> {
  const turn = (turns.get(page) ?? Promise.resolve()).then(job, job);
  turns.set(page, turn);
  return turn;
}

export async function backUpAndDelete({ cluster, insist }: PlanWorld, page: TestPage, name: string) {
  if (!clients.has(page)) clients.set(page, clientPage(page, 'APP', cluster.logins.app));
  const { value } = await clients.get(page)!;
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
  return {
    command: restoreCommand(read.facts, restoreDraftOf(read.facts), { account, domain }),
    restore: (plan: Plan) => inTurn(page, () => restore(plan)),
  };
}
