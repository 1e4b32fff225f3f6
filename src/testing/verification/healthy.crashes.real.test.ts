import { expect, it } from 'vitest';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { readerPrefix } from '#domain/cluster/verification/readers.ts';
import { second } from '#testing/findings/work-client.ts';
import { verificationLab } from './lab.ts';

const written = {
  AGED: { max_age: 4 * second, duplicate_window: second },
  CAPPED: { max_msgs: 500, storage: 'memory' },
  KEYS: { max_msgs_per_subject: 1 },
  QUEUE: { retention: 'workqueue' },
  INTEREST: { retention: 'interest' },
};
const worked = ['QUEUE', 'INTEREST'];
const elected = ['AGED', 'CAPPED', 'KEYS', 'MIRROR'];

it.each(testedLines('2.10'))(
  'finds nothing under writes, expiry and elections on %s',
  { timeout: 400_000 },
  async (line) => {
    const { app, create, flood, serve } = await verificationLab(line);
    await Promise.all(Object.entries(written).map(([name, config]) => create(name, config)));
    await app.stream('MIRROR', { mirror: { name: 'AGED' } });
    await flood((at) => `KEYS.${at % 7 === 0 ? at : at % 500}`, 20_000, 'value');
    for (const name of worked) {
      await app.consumer(name);
      await flood(() => `${name}.x`, 200, 'job');
    }
    let tick = 0;
    app.connection.subscribe('jobs', { callback: (_, job) => void job.respond() });
    app.every(20, () => {
      tick += 1;
      for (const name of Object.keys(written)) app.connection.publish(`${name}.${tick % 500}`, String(tick));
      for (const name of worked)
        app.connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.worker`, '', { reply: 'jobs' });
    });
    let elections = 0;
    app.every(1500, () => {
      elections += 1;
      app.connection.publish(`$JS.API.STREAM.LEADER.STEPDOWN.${elected[elections % elected.length]}`, '', {
        reply: 'x',
      });
    });

    // The system user reaches the account through imports, and hears its advisories.
    const { verify, holder } = await serve({}, 'admin');
    const verifyOften = async (name: string) => {
      for (let run = 0; run < (worked.includes(name) ? 2 : 5); run += 1) {
        const { attempt, comparison } = await verify(name, { movesLeaders: worked.includes(name), rate: 0.5 });
        expect({ attempt, faults: comparison?.faults }, name).toEqual({ attempt: null, faults: [] });
      }
    };
    await Promise.all([...elected, ...worked].map(verifyOften));
    expect(elections).toBeGreaterThan(elected.length);
    // The mirror has consumers of its own.
    const activity = [...holder.view!.rows('activity')!.values()].filter(({ subject }) => subject !== 'APP/AGED');
    const told = JSON.stringify([...activity, ...holder.view!.rows('incidents')!.values()]);
    expect(told).toContain('streamElection');
    expect(told).not.toMatch(new RegExp(`${readerPrefix}|ephemeral|replicasDiffer`));
  },
);
