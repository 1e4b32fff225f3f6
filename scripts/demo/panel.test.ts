import { describe, expect, test, vi } from 'vitest';
import { switchFault } from './faults/faults.ts';
import { offeredCommand, panelState, type PanelServer } from './panel.ts';

/** @param names a stopped server's ends in `!` */
const servers = (names: string): PanelServer[] =>
  names.split(' ').map((name) => ({
    name: name.replace('!', ''),
    state: name.endsWith('!') ? 'stopped' : 'running',
    kind: name.startsWith('leaf') ? 'leaf' : 'member',
  }));

const fault = (isActive: boolean) => ({ isActive: () => isActive, cause: vi.fn(), mend: vi.fn() });

test.each([
  ['n1 n2 n3 n4 n5', [], 'n6'],
  ['n1 n2 n4 n5', ['n3', 'n6'], 'n7'],
  ['leaf1 n1-c1 n2-c1 n3-c1 n1-c2 n2-c2! n3-c2', [], 'n4-c2'],
  ['nats-eu-1-0 nats-eu-1-1 nats-eu-1-2', [], 'nats-eu-1-3'],
  ['n1 n2 n3 n4 n5 n6 n7 n8 n9', [], null],
])('beside %s, after removing %j, the new server is %s', (names, removed, expected) => {
  expect(panelState(servers(names), {}, new Set(removed)).newServer).toBe(expected);
});

describe('the commands of the panel', () => {
  const state = panelState(servers('n1 n2 n3!'), { 'slow-worker': fault(false) }, new Set());

  test.each([
    { action: 'kill', server: 'n1' },
    { action: 'remove', server: 'n3' },
    { action: 'add', server: 'n4' },
    { action: 'cause', fault: 'slow-worker' },
  ])('include %j, without anything else that was sent', (command) => {
    expect(offeredCommand(state, { ...command, more: true })).toEqual(command);
  });

  test.each([
    { action: 'reset' },
    { action: 'remove', server: 'n1' },
    { action: 'kill', server: 'n3' },
    { action: 'kill', server: 'n9' },
    { action: 'add', server: 'other' },
    { action: 'cause', fault: 'damaged-replica' },
    'kill n1',
    null,
  ])('do not include %j', (command) => {
    expect(offeredCommand(state, command)).toBeUndefined();
  });
});

test('a fault is caused only while it is not active, and mended only while it is', async () => {
  const faults = { 'slow-worker': fault(true), 'failing-message': fault(false) };
  for (const action of ['cause', 'mend'] as const)
    for (const name of ['slow-worker', 'failing-message'] as const) await switchFault(faults, action, name);
  const calls = Object.values(faults).map(({ cause, mend }) => [cause.mock.calls.length, mend.mock.calls.length]);
  expect(calls).toEqual([
    [0, 1],
    [1, 0],
  ]);
  await expect(switchFault(faults, 'cause', 'damaged-replica')).rejects.toThrow('does not have damaged-replica');
});
