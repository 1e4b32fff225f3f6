import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildGoWorker } from '#testing/resend/applications.ts';
import { Conversion, type ConversionCase } from './conversion.ts';
import { startLab, type HandoverLab } from './lab.ts';

/** With the oldest release line that offers it. */
const conversions: readonly (readonly [string, number, ConversionCase])[] = [
  ['from file to memory', 12, { to: { storage: 'memory' } }],
  ['from memory to file', 12, { from: { storage: 'memory' }, to: { storage: 'file' } }],
  ['to another name', 12, { to: { renamed: true } }],
  ['to a work queue', 12, { to: { retention: 'workqueue' } }],
  ['to Interest in memory', 12, { to: { retention: 'interest', storage: 'memory' } }],
  ['from a work queue to Limits', 15, { from: { retention: 'workqueue' }, to: { retention: 'limits' } }],
  ['a work queue to another name', 15, { from: { retention: 'workqueue' }, to: { renamed: true } }],
  ['an interest stream to memory', 15, { from: { retention: 'interest' }, to: { storage: 'memory' } }],
  ['a stream in memory to another account', 15, { from: { storage: 'memory' }, to: { login: 'orders' } }],
  ['to another account', 11, { to: { login: 'orders' } }],
  [
    'a work queue to Limits in another account',
    11,
    { from: { retention: 'workqueue' }, to: { retention: 'limits', login: 'orders' } },
  ],
  ['to a work queue in another account', 11, { to: { retention: 'workqueue', login: 'orders' } }],
  ['an interest stream to another cluster', 11, { from: { retention: 'interest' }, to: { cluster: 'other' } }],
  ['to another cluster', 11, { to: { cluster: 'other' } }],
];

const three = { names: ['n1', 'n2', 'n3'] };

beforeAll(buildGoWorker, 600_000);

describe.each([15, 12, 11] as const)('on 2.%i, under traffic', { timeout: 240_000 }, (minor) => {
  let lab: HandoverLab;
  beforeAll(async () => {
    lab = await startLab(`2.${minor}`, { home: three, other: { ...three, clusterName: 'C2' } });
  });
  afterAll(() => lab.dispose());

  it.for(conversions.filter(([, since]) => since <= minor))('converts %s', async ([title, , one]) => {
    const conversion = await new Conversion(lab, one).prepare();
    const { id, plan } = await lab.start(conversion.choices);
    const ended = await lab.rest(id);
    await conversion.judge(ended, plan);
    const { traffic } = conversion;
    console.log(
      `2.${minor} ${title}: ${traffic.acknowledged.size} messages, ${traffic.repeats} repeated, pauses of ${ended.tally.pauses.map(Math.round).join(' and ')} ms`,
    );
    expect(plan.notes.find(({ code }) => code === 'restarts')?.names.join()).toContain('(go)');
  });

  it.for(conversions.filter(([, since]) => since > minor))('refuses to convert %s', async ([, , one]) => {
    const { choices } = await new Conversion(lab, one).prepare();
    await expect.poll(async () => (await lab.plan(choices)).obstacles.map(({ code }) => code)).toEqual(['needsNewer']);
  });
});

it.for([15, 12, 11] as const)(
  'moves a stream from a single server of 2.%i into a cluster',
  { timeout: 240_000 },
  async (minor, { onTestFinished }) => {
    const lab = await startLab(`2.${minor}`, { home: { topology: 'single', names: ['hub'] }, other: three });
    onTestFinished(() => lab.dispose());
    const conversion = await new Conversion(lab, { to: { cluster: 'other' } }).prepare();
    const { id, plan } = await lab.start(conversion.choices);
    await conversion.judge(await lab.rest(id), plan);
  },
);
