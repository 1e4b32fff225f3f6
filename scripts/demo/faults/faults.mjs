// @ts-check
/** The faults of a demo beyond those of its servers' processes. The panel and `npm run cluster` both come here. */

/**
 * @typedef {object} Fault
 * @property {() => boolean} isActive
 * @property {() => unknown} cause
 * @property {() => unknown} mend
 */

/** @typedef {import('../options.mjs').FaultName} FaultName */
/** @typedef {Partial<Record<FaultName, Fault>>} Faults those that a demo has */

/**
 * Causing an active fault, or mending one that is not active, changes nothing.
 * @param {Faults} faults
 * @param {'cause' | 'mend'} action
 * @param {FaultName} name
 */
export async function switchFault(faults, action, name) {
  const fault = faults[name];
  if (fault === undefined) throw new Error(`this demo does not have ${name}; the plain npm start has all faults`);
  if (fault.isActive() !== (action === 'cause')) await fault[action]();
}

/** @param {Faults} faults */
export const faultStates = (faults) =>
  Object.entries(faults).map(([name, fault]) => ({ name, isActive: fault.isActive() }));

/** @param {Faults} faults @returns {string} a line for each */
export function describeFaults(faults) {
  const lines = faultStates(faults).map(({ name, isActive }) => `${name} is ${isActive ? 'active' : 'not active'}`);
  return lines.join('\n') || 'this demo has only the faults of its servers, such as: npm run cluster -- kill n3';
}
