// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { accountId, domainName, streamName } from '#domain/base/ids.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const names = [
  '100%',
  'a%20b',
  'a%2Fb',
  '%25',
  'a#b',
  'a?b=c',
  'a+b,c',
  '123',
  'true',
  '__proto__',
  '$stream',
  '订单\u3000一',
  'e\u0301\u00a0',
];
const route = (href: string) => href.replace('#/c/C1/', '');

it('the address of a stream, and of a list filtered by its name as shown, leads to that stream', async () => {
  const account = accountId('team/a%');
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: [account] });
  for (const name of names) addStream(cluster, account, name, ['n1']);
  const { goTo } = await openConsole(code, cluster, 'streams');
  for (const name of names) {
    const href = paths.stream('C1', { domain: domainName(''), account, name: streamName(name) });
    await goTo(route(href));
    await until(() => expect(document.querySelector('h1')?.textContent).toContain(literal(name)));
    expect(document.querySelector(`a[href="${href}/replicas"]`), name).not.toBeNull();
    await goTo(route(paths.streams('C1', { filter: literal(name) })));
    await until(() => expect(screen.getByTestId('stream-row').textContent).toContain(literal(name)));
  }
});
