import { expect } from 'vitest';
import { restoreCommand, restoreDraftOf } from '#domain/backups/restore-draft.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { clientPage, ended, follow } from '#testing/engine/client-page.ts';
import type { Operator } from './operator.ts';
import type { Stage } from './stage.ts';

/** Backs up `S` through Conclave. Returns what its Restore page does with that file. */
export async function backUp({ cluster }: Stage, { page, stream, permitted }: Operator) {
  const { value } = await clientPage(page, 'APP', cluster.logins.app);
  const backup = await value('startJob', { kind: 'backup', args: { stream, consumers: true, check: true } });
  const { report } = await follow(value, backup, ended);
  if (report.kind !== 'backup' || !(report.content instanceof Blob)) throw new Error('no backup');
  const files = [{ name: report.name, content: report.content }];

  return async function restore(): Promise<void> {
    const read = await value('readBackup', { files });
    if (!('facts' in read)) throw new Error(JSON.stringify(read));
    const plan = await permitted(page, restoreCommand(read.facts, restoreDraftOf(read.facts), streamPlace(stream)));
    const job = await value('startJob', { kind: 'restore', args: { plan, files } });
    expect((await follow(value, job, ended)).report).toMatchObject({ outcome: { kind: 'verified' } });
  };
}
