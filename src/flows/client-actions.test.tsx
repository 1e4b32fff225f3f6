// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { Plan } from '#domain/actions/commands/command.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ConnectionFacts } from '#domain/replies/servers.ts';
import { aClient } from '#testing/clients.ts';
import { englishTranslator, loadEnglishMessages } from '#testing/messages.ts';
import { ClientActions } from './client-actions.tsx';
import { describeEffect } from './effect-text.ts';

const [client, leafNode] = [aClient({ name: 'shop' }), aClient({ kind: 'Leafnode', name: 'leaf1' })];
const server = serverName('n1');

beforeAll(loadEnglishMessages);
afterEach(cleanup);

it.each([
  [client, ['Ask to reconnect…', 'Kick…']],
  [leafNode, ['Kick…']],
])('a leaf node cannot be asked to reconnect, which its server does not support', (one, labels) => {
  render(<ClientActions client={one} />);
  expect(screen.getAllByRole('button').map((button) => button.getAttribute('aria-label'))).toEqual(labels);
});

it('closing a leaf node connection warns about what will be disconnected', async () => {
  const t = await englishTranslator();
  const texts = (one: ConnectionFacts) =>
    Object.values(
      describeEffect(
        t,
        {
          command: { kind: 'clientClose', server, cid: one.cid },
          effect: { kind: 'clientGoes', server, client: one },
        } as Plan,
        (account) => account,
        { copies: [], consumers: [] },
      ),
    )
      .flat()
      .join(' ');
  expect(texts(client)).toContain('Clients usually reconnect');
  expect(texts(leafNode)).toMatch(/leaf1 is a leaf node\. .* APP.* cannot reach each other/);
});
