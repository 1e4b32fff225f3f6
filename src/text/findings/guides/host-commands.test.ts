import { expect, test } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { hostCommand, hostKinds } from './host-commands.ts';

test('a host command names the container or pod of the server', () => {
  expect(hostKinds.map((kind) => hostCommand(kind, 'restart', serverName('nats-2')))).toEqual([
    'systemctl restart nats-server',
    'docker restart nats-2',
    'kubectl delete pod nats-2',
    null,
  ]);
});

test.each(['--all', '-lapp=nats', 'a; reboot', '$(id)', 'deploy/nats', 'n1\n'])(
  'the server name %j does not reach a host command',
  (name) => expect(hostCommand('kubernetes', 'restart', serverName(name))).toBe(`kubectl delete pod '<name>'`),
);
