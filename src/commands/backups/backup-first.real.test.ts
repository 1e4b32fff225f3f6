import { readdirSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { Downloads } from '#service/files/downloads.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { verificationLab } from '#testing/verification/lab.ts';

it.each(testedLines('2.14'))(
  'on %s, an ordinary user edits an R1 stream as it is, and the service deletes any backup once the stream is scaled',
  async (line) => {
    const { lab, serve } = await verificationLab(line);
    // The user learns of the other servers from this stream.
    await lab.create('WIDE', 3);
    const config = { name: 'ONE', subjects: ['ONE.>'] };
    await lab.api('STREAM.CREATE.ONE', config);
    const { holder, stream: rowOf, plan, run } = await serve();
    const stream = await vi.waitFor(() => rowOf('ONE')!.key, 30_000);

    const edit = await run({ kind: 'streamUpdate', stream, config: JSON.stringify({ ...config, description: 'new' }) });
    expect([edit.backsUp, edit.losesPositions]).toEqual([undefined, undefined]);

    const folder = temporaryFolder();
    const downloads = await Downloads.open({ folder, clock: fakeClock(), warn: expect.unreachable });
    onTestFinished(() => downloads.close());
    const scale = await vi.waitFor(async () => {
      const made = await plan({ kind: 'streamScale', stream, replicas: 3 });
      expect(made.permit).toEqual({ kind: 'allowed' });
      return made;
    }, 30_000);
    const commands = (await holder.session!.modules!.get(ActionsModule).commands())!;
    const filesWhenSent: string[] = [];
    commands.onSent(scale, () => filesWhenSent.push(...readdirSync(folder)));
    const service = { person: 'ann', openDownload: () => downloads.openDownload('ann') };
    const outcome = await commands.run(scale, new AbortController().signal, { person: 'ann' }, service);
    expect(outcome).toMatchObject({ value: { kind: 'verified' } });
    expect([filesWhenSent.length, readdirSync(folder).length]).toEqual([isAtLeast(line, 2, 15) ? 0 : 1, 0]);
  },
  120_000,
);
