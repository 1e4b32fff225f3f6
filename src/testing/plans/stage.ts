/** Sets a case up, and reads what it has before its plan is made. */
import { waitFor } from '#scripts/cluster/wait.ts';
import { Application } from './application.ts';
import type { PlanCase } from './case.ts';
import type { Evidence, Reading } from './evidence.ts';
import type { Oracle } from './oracle.ts';
import type { PlanWorld } from './world.ts';

export interface Staged extends Pick<Evidence, 'case' | 'before' | 'firstOfTraffic' | 'intruded'> {
  readonly application: Application;
}

export async function stage(world: PlanWorld, oracle: Oracle, one: PlanCase): Promise<Staged> {
  const application = new Application(world, one);
  await application.setUp(oracle);
  const before = await readAtRest(oracle, one);
  return { case: one, application, before, firstOfTraffic: application.ledger.published.length };
}

export function readAtRest(oracle: Oracle, one: PlanCase): Promise<Reading> {
  // On 2.10, each replica of an interest stream removes exhausted messages in its own time.
  const exhausted = one.readers.flatMap(({ fates }) => fates).filter((fate) => fate === 'exhausted').length;
  let last = '';
  const unchanged = async () => {
    const reading = await oracle.read(one.name);
    const isSame = last === JSON.stringify(reading);
    last = JSON.stringify(reading);
    const isWhole = reading.replicas.filter(({ messages }) => messages >= reading.ids.length - exhausted).length;
    return isSame && reading.failure === undefined && isWhole === one.members.length ? reading : null;
  };
  return waitFor(unchanged, { what: `${one.name} at rest` });
}
