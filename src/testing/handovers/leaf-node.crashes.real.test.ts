import { jetstream } from '@nats-io/jetstream';
import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { connectNatsJs } from '#testing/resend/applications.ts';
import { keyOf } from './conversion.ts';
import { startLab } from './lab.ts';
import { ask } from './traffic.ts';

it(
  'converts a leaf node’s stream with large messages, and does not close its link',
  { timeout: 120_000 },
  async ({ onTestFinished }) => {
    const lab = await startLab(newestLine, { home: { topology: 'single' } });
    onTestFinished(() => lab.dispose());
    const { home } = lab.clusters;
    const client = await connectNatsJs(home, home.servers.find(({ kind }) => kind === 'leaf')!.name);
    onTestFinished(() => client.close());
    await ask(client, 'STREAM.CREATE.BIG', { name: 'BIG', subjects: ['big'] });
    for (let count = 0; count < 3; count += 1) await jetstream(client).publish('big', 'x'.repeat(850_000));
    const [stream, renamed] = [keyOf('BIG', 'APP', 'edge1'), keyOf('LARGE', 'APP', 'edge1')];
    const to = { cluster: null, stream: renamed };
    const { id } = await lab.start({ kind: 'convert', stream, to, storage: 'file', retention: 'limits', replicas: 1 });
    expect(await lab.rest(id)).toMatchObject({ state: 'done', tally: { verified: 3 } });
    const closed = (await home.monitor('hub', '/connz?state=closed')) as { connections: { reason: string }[] };
    expect(closed.connections.filter(({ reason }) => /payload/i.test(reason))).toEqual([]);
  },
);
