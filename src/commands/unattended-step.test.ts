import { expect, it, vi } from 'vitest';
import type { Plan } from '../domain/actions/commands/command';
import { aCluster, at } from '../testing/builders';
import { fakeClock } from '../testing/fakes/fake-clock';
import { modelOf } from '../testing/replay';
import type { PipelineDeps } from './deps';
import { finishStep, withStepChecks } from './unattended-step';

const servers = aCluster().withServers('n1', 'n2', 'n3', 'n4');
const on = (...names: string[]) => servers.withStream('BIG', names, { config: true });
const seen = (cluster: typeof servers) => modelOf(cluster.poll(0), 200);
const [stream] = seen(on('n1')).streams.keys();
const plan = {
  command: { kind: 'streamMove', stream, from: 'n3' },
  permit: { kind: 'allowed' },
  madeAt: at(0),
} as Plan;
const running = { kind: 'notVerified', reason: 'running' } as const;

function copying(isCalledOff: () => boolean) {
  const clock = fakeClock(at(0));
  const model = vi.fn().mockReturnValue(seen(on('n1', 'n2', 'n4').kill('n4')));
  const ended = vi.fn();
  void finishStep({ clock, model } as unknown as PipelineDeps, plan, running, isCalledOff).then(ended);
  return { clock, model, ended };
}

it('a run waits for a copy that takes ten minutes', async () => {
  const { clock, model, ended } = copying(() => false);
  await clock.advance(600_000);
  expect(ended).not.toHaveBeenCalled();
  model.mockReturnValue(seen(on('n1', 'n2', 'n4')));
  await clock.advance(1000);
  expect(ended).toHaveBeenCalledWith(expect.objectContaining({ kind: 'verified' }));
});

it('a run that is cancelled does not claim the copy', async () => {
  const { clock, ended } = copying(vi.fn().mockReturnValueOnce(false).mockReturnValue(true));
  await clock.advance(1000);
  expect(ended).toHaveBeenCalledWith(running);
});

it('a run moves no replica of a stream that lacks another', () => {
  const permitIn = (cluster: typeof servers) => withStepChecks({ model: () => seen(cluster) }, plan).permit.kind;
  expect([on('n1', 'n2', 'n3'), on('n1', 'n2', 'n3').kill('n2')].map(permitIn)).toEqual(['allowed', 'refused']);
});

it('a run takes no risk that a person would have to accept', () => {
  const { permit } = withStepChecks({ model: () => seen(on('n3')) }, { ...plan, risk: 'crashDuringMove' });
  expect(permit).toEqual({ kind: 'refused', reason: 'crashDuringMove' });
});
