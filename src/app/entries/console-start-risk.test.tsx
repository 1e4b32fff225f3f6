// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, until } from '#testing/console.tsx';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

it('a server whose operator JWT has expired is not called safe to stop', async () => {
  const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
  await openConsole(code, cluster, 'servers/n3/maintenance', (subject, json) => {
    if (!subject.endsWith('.VARZ')) return json;
    const reply = json as { data: object };
    return { ...reply, data: { ...reply.data, trusted_operators_claim: [{ name: 'OP', exp: 1 }] } };
  });
  const verdict = within(await until(() => screen.getByTestId('maintenance-verdict')));
  await until(() => verdict.getByText('The JWT of operator OP has expired'));
  fireEvent.click(await until(() => verdict.getByRole('button', { name: /^(Prepare|Continue)/ })));
  await until(() => expect(verdict.getByRole('heading').textContent).toBe('Renew the operator JWT before you stop n3'));
});
