import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { buildGoWorker } from '#testing/resend/applications.ts';
import { Conversion, type ConversionCase } from './conversion.ts';
import { startLab, type HandoverLab } from './lab.ts';

/** The judge of plans has the conversions within an account. With the release lines that each runs on. */
const conversions: readonly (readonly [string, readonly Line[], ConversionCase])[] = [
  ['from file to memory', ['2.12'], { to: { storage: 'memory' }, isForMirror: true }],
  ['to a work queue', [newestLine], { to: { retention: 'workqueue' } }],
  ['a stream in memory to another account', [newestLine], { from: { storage: 'memory' }, to: { login: 'orders' } }],
  [
    'a work queue to Limits in another account',
    [newestLine, '2.11'],
    { from: { retention: 'workqueue' }, to: { retention: 'limits', login: 'orders' } },
  ],
  ['to a work queue in another account', [newestLine, '2.12'], { to: { retention: 'workqueue', login: 'orders' } }],
  [
    'an interest stream to another cluster',
    [newestLine],
    { from: { retention: 'interest' }, to: { cluster: 'other' } },
  ],
  ['to another cluster', ['2.11'], { to: { cluster: 'other' } }],
];

const three = { names: ['n1', 'n2', 'n3'] };

beforeAll(buildGoWorker, 600_000);

describe.each([newestLine, '2.12', '2.11'] as const)('on %s, under traffic', { timeout: 240_000 }, (line) => {
  let lab: HandoverLab;
  beforeAll(async () => {
    lab = await startLab(line, { home: three, other: { ...three, clusterName: 'C2' } });
  });
  afterAll(() => lab.dispose());

  it.for(conversions.filter(([, lines]) => lines.includes(line)))('converts %s', async ([, , one]) => {
    const conversion = await new Conversion(lab, one).prepare();
    const { id, plan } = await lab.start(conversion.choices);
    await conversion.judge(await lab.rest(id), plan);
    expect(plan.notes.find(({ code }) => code === 'restarts')?.names.length).toBeGreaterThan(0);
  });
});

it('moves a stream from a single server into a cluster', { timeout: 240_000 }, async ({ onTestFinished }) => {
  const lab = await startLab(newestLine, { home: { topology: 'single', names: ['hub'] }, other: three });
  onTestFinished(() => lab.dispose());
  const conversion = await new Conversion(lab, { to: { cluster: 'other' } }).prepare();
  const { id, plan } = await lab.start(conversion.choices);
  await conversion.judge(await lab.rest(id), plan);
});
