/** Interrupts a conversion at a chosen step, and lets it go on. */
import { expect } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { Handover, HandoverChoices } from '#domain/handovers/handover.ts';
import { connectNatsJs } from '#testing/resend/applications.ts';
import { keyOf } from './conversion.ts';
import { startLab, type HandoverLab } from './lab.ts';
import { ask } from './traffic.ts';

export const three = { names: ['n1', 'n2', 'n3'] };

/** Three servers, on which a first handover has created the file that the others are watched in. */
export async function startWatchedLab(): Promise<HandoverLab> {
  const lab = await startLab(newestLine, { home: three });
  const client = await connectNatsJs(lab.clusters.home, 'n1');
  await ask(client, 'STREAM.CREATE.FIRST', { name: 'FIRST' }).finally(() => client.close());
  const to = { cluster: null, stream: keyOf('SECOND') };
  const { id } = await lab.start({
    kind: 'convert',
    stream: keyOf('FIRST'),
    to,
    storage: 'file',
    retention: 'limits',
    replicas: 1,
  });
  expect(await lab.rest(id)).toMatchObject({ state: 'done' });
  return lab;
}

export async function resumed(lab: HandoverLab, id: string) {
  const first = await lab.rest(id);
  if (first.state === 'done') return first;
  // One that keeps applications waiting goes on by itself, unless the cause lasts.
  await lab.control(id, 'resume', first.keepsWaiting);
  return lab.rest(id);
}

/** The service is killed as soon as it has saved the step. It may have got further by then, or have finished. */
export async function killServiceAt(
  lab: HandoverLab,
  step: number,
  { choices }: { readonly choices: HandoverChoices },
  meanwhile?: () => Promise<unknown>,
) {
  const plan = await lab.readyPlan(choices);
  const killed = lab.atStep(step, () => lab.service.stop('SIGKILL'));
  void lab.confirm(choices, plan);
  await killed;
  const [saved] = lab.saved();
  await meanwhile?.();
  await lab.startAgain();
  return { plan, saved: saved!, hasEnded: saved === undefined };
}

export async function untilLastStep(lab: HandoverLab, { id, steps }: Handover): Promise<void> {
  const isThere = () => {
    const { step, state, trouble } = lab.find(id)!;
    expect(step, `${state}, with the trouble ${JSON.stringify(trouble)}`).toBe(steps.length - 1);
    return true;
  };
  await waitFor(isThere, { what: 'the last step', timeoutMs: 120_000 });
}
