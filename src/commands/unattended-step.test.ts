import { expect, it } from 'vitest';
import type { Plan } from '#domain/actions/commands/command.ts';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { withStepChecks } from './unattended-step.ts';

const servers = aCluster().withServers('n1', 'n2', 'n3', 'n4');
const on = (...names: string[]) => servers.withStream('BIG', names, { config: true });
const seen = (cluster: typeof servers) => modelOf(cluster.poll(0), 200);
const [stream] = seen(on('n1')).streams.keys();
const plan = {
  command: { kind: 'streamMove', stream, from: 'n3' },
  permit: { kind: 'allowed' },
  effect: { kind: 'copyGoes' },
  madeAt: at(0),
} as Plan;

it('a run moves no replica of a stream that lacks another', () => {
  const permitIn = (cluster: typeof servers) => withStepChecks({ model: () => seen(cluster) }, plan).permit.kind;
  expect([on('n1', 'n2', 'n3'), on('n1', 'n2', 'n3').kill('n2')].map(permitIn)).toEqual(['allowed', 'refused']);
});

it('a run makes no change that needs a backup', () => {
  const { permit } = withStepChecks({ model: () => seen(on('n3')) }, { ...plan, backsUp: true });
  expect(permit).toEqual({ kind: 'refused', reason: 'needsBackup' });
});

it('a run makes no step-down that a damaged replica could win', () => {
  const permitWith = (why: string) => {
    const effect = { kind: 'leaderChanges', candidates: ['n3'], mayElect: [{ server: 'n2', why }] };
    const stepDown = {
      ...plan,
      command: { kind: 'streamStepDown', stream, preferred: null },
      effect,
    } as unknown as Plan;
    return withStepChecks({ model: () => seen(on('n1', 'n2', 'n3')) }, stepDown).permit;
  };
  expect(['damaged', 'behind'].map(permitWith)).toEqual([
    { kind: 'refused', reason: 'successorDamaged' },
    { kind: 'allowed' },
  ]);
});
