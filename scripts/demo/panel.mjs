// @ts-check
/** What the demo's panel is told, and what it may ask for. */
import { faultStates } from './faults/faults.mjs';
import { faultNames } from './options.mjs';

/** @typedef {Pick<import('../cluster/server.mjs').ServerInfo, 'name' | 'state' | 'kind'>} PanelServer */

/** Every server is a process on this machine. */
const maxServers = 9;

/** The state of a server in which the panel offers each action. */
const offeredWhen = /** @type {const} */ ([
  ['kill', 'running'],
  ['freeze', 'running'],
  ['thaw', 'frozen'],
  ['start', 'stopped'],
  ['remove', 'stopped'],
]);

/**
 * @param {readonly PanelServer[]} servers
 * @param {import('./faults/faults.mjs').Faults} faults
 * @param {ReadonlySet<string>} usedNames of servers that have been removed, which the meta group refuses for a while
 */
export function panelState(servers, faults, usedNames) {
  return {
    servers: servers.map(({ name, state }) => ({ name, state })),
    newServer: servers.length < maxServers ? nextName(servers, usedNames) : null,
    faults: faultStates(faults),
  };
}

/**
 * Counts on from a stopped server, or else from the first, so that the new one joins the same cluster.
 * @param {readonly PanelServer[]} servers
 * @param {ReadonlySet<string>} usedNames
 */
function nextName(servers, usedNames) {
  const members = servers.filter(({ kind }) => kind === 'member');
  const model = (members.find(({ state }) => state === 'stopped') ?? members[0])?.name ?? '';
  const [, before = 'n', digits = '0', after = ''] =
    /^(n)(\d+)(.*)$/.exec(model) ?? /^(.*\D)(\d+)()$/.exec(model) ?? [];
  for (let number = Number(digits) + 1; ; number += 1) {
    const name = `${before}${number}${after}`;
    if (!usedNames.has(name) && !servers.some((server) => server.name === name)) return name;
  }
}

/**
 * The request only selects from a list that is made here, so nothing that a page sends reaches a process or a path.
 * @param {ReturnType<typeof panelState>} state
 * @param {unknown} asked
 * @returns {import('./options.mjs').Command | undefined} the command, if the panel offers it now
 */
export function offeredCommand({ servers, newServer, faults }, asked) {
  /** @type {import('./options.mjs').Command[]} */
  const offered = [
    ...offeredWhen.flatMap(([action, when]) =>
      servers.filter(({ state }) => state === when).map(({ name }) => ({ action, server: name })),
    ),
    ...(newServer === null ? [] : [{ action: /** @type {const} */ ('add'), server: newServer }]),
    ...faultNames
      .filter((fault) => faults.some(({ name }) => name === fault))
      .flatMap((fault) => /** @type {const} */ (['cause', 'mend']).map((action) => ({ action, fault }))),
  ];
  const { action, server, fault } = /** @type {Record<string, unknown>} */ (Object(asked));
  return offered.find((one) => one.action === action && one.server === server && one.fault === fault);
}
