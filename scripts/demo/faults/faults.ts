/** The faults of a demo beyond those of its servers' processes. The panel and `npm run cluster` both come here. */

import type { FaultName } from '#scripts/demo/options.ts';

export interface Fault {
  isActive: () => boolean;
  cause: () => unknown;
  mend: () => unknown;
}

export interface FaultState {
  name: string;
  isActive: boolean;
}

/** Those that a demo has. */
export type Faults = Partial<Record<FaultName, Fault>>;

/** Causing an active fault, or mending one that is not active, changes nothing. */
export async function switchFault(faults: Faults, action: 'cause' | 'mend', name: FaultName): Promise<void> {
  const fault = faults[name];
  if (fault === undefined) throw new Error(`this demo does not have ${name}; the plain npm start has all faults`);
  if (fault.isActive() !== (action === 'cause')) await fault[action]();
}

export const faultStates = (faults: Faults): FaultState[] =>
  Object.entries(faults).map(([name, fault]) => ({ name, isActive: fault.isActive() }));

/** @returns a line for each */
export function describeFaults(faults: Faults): string {
  const lines = faultStates(faults).map(({ name, isActive }) => `${name} is ${isActive ? 'active' : 'not active'}`);
  return lines.join('\n') || 'this demo has only the faults of its servers, such as: npm run cluster -- kill n3';
}
