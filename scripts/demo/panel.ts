/** What the demo's panel is told, and what it may ask for. */
import type { ServerInfo } from '#scripts/cluster/server.ts';
import { faultStates, type Faults, type FaultState } from './faults/faults.ts';
import { faultNames, type Command } from './options.ts';

export type PanelServer = Pick<ServerInfo, 'name' | 'state' | 'kind'>;

interface PanelState {
  servers: Pick<ServerInfo, 'name' | 'state'>[];
  /** The name of the server that can be added. */
  newServer: string | null;
  faults: FaultState[];
}

/** Every server is a process on this machine. */
const maxServers = 9;

/** The state of a server in which the panel offers each action. */
const offeredWhen = [
  ['kill', 'running'],
  ['freeze', 'running'],
  ['thaw', 'frozen'],
  ['start', 'stopped'],
  ['remove', 'stopped'],
] as const;

/** @param usedNames of servers that have been removed, which the meta group refuses for a while */
export function panelState(
  servers: readonly PanelServer[],
  faults: Faults,
  usedNames: ReadonlySet<string>,
): PanelState {
  return {
    servers: servers.map(({ name, state }) => ({ name, state })),
    newServer: servers.length < maxServers ? nextName(servers, usedNames) : null,
    faults: faultStates(faults),
  };
}

/** Counts on from a stopped server, or else from the first, so that the new one joins the same cluster. */
function nextName(servers: readonly PanelServer[], usedNames: ReadonlySet<string>) {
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
 * @returns the command, if the panel offers it now
 */
export function offeredCommand({ servers, newServer, faults }: PanelState, asked: unknown): Command | undefined {
  const offered: Command[] = [
    ...offeredWhen.flatMap(([action, when]) =>
      servers.filter(({ state }) => state === when).map(({ name }) => ({ action, server: name })),
    ),
    ...(newServer === null ? [] : [{ action: 'add' as const, server: newServer }]),
    ...faultNames
      .filter((fault) => faults.some(({ name }) => name === fault))
      .flatMap((fault) => (['cause', 'mend'] as const).map((action) => ({ action, fault }))),
  ];
  const { action, server, fault } = Object(asked) as Record<string, unknown>;
  return offered.find((one) => one.action === action && one.server === server && one.fault === fault);
}
