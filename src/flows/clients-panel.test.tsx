// @vitest-environment jsdom
import { cleanup, render, screen, within } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { Plan } from '../domain/actions/commands/command';
import { accountId, serverId, serverName } from '../domain/base/ids';
import type { ServerModel } from '../domain/cluster/model/cluster-model';
import type { ConnectionFacts } from '../domain/replies/servers';
import { EngineClient } from '../state/engine-client';
import { EngineProvider } from '../state/engine-context';
import { englishTranslator, loadEnglishMessages } from '../testing/messages';
import { stubWindowSize } from '../testing/window-size';
import { ClientsPanel } from './clients-panel';
import { describeEffect } from './command-text';

const connection = (cid: number, kind: string, name: string) =>
  ({ cid, kind, name, account: accountId('APP'), user: 'app', pendingBytes: 0, rtt: null }) as ConnectionFacts;
const [client, leafNode] = [connection(1, 'Client', 'shop'), connection(2, 'Leafnode', 'leaf1')];
const server = serverName('n1');

beforeAll(async () => {
  await loadEnglishMessages();
  stubWindowSize();
});
afterEach(cleanup);

it('a leaf node is labelled as such and cannot be asked to reconnect, which its server does not support', async () => {
  const engine = new EngineClient(
    (engineSide) => ({
      post(message) {
        if (message.type !== 'req') return;
        const value = { total: 2, clients: [client, leafNode], own: [] };
        queueMicrotask(() => engineSide.message({ type: 'res', id: message.id, ok: true, value }));
      },
      close: () => undefined,
    }),
    'b',
  );
  render(
    <EngineProvider client={engine}>
      <ClientsPanel server={{ id: serverId('N1'), name: server } as ServerModel} />
    </EngineProvider>,
  );
  const buttonsOf = async (name: string) => {
    const row = (await screen.findByText(name)).closest<HTMLElement>('[data-testid="client-row"]');
    if (row === null) throw new Error(`no row of ${name}`);
    return {
      text: row.textContent,
      buttons: within(row)
        .queryAllByRole('button')
        .map((button) => button.textContent),
    };
  };
  expect(await buttonsOf('shop')).toMatchObject({ buttons: ['Ask to reconnect…', 'Kick…'] });
  expect(await buttonsOf('leaf1')).toMatchObject({
    text: expect.stringContaining('leaf node') as string,
    buttons: ['Kick…'],
  });
});

it('closing a leaf node connection warns about what will be disconnected', async () => {
  const t = await englishTranslator();
  const texts = (one: ConnectionFacts) =>
    describeEffect(
      t,
      {
        command: { kind: 'clientClose', server, cid: one.cid },
        effect: { kind: 'clientGoes', server, client: one },
      } as Plan,
      (account) => account,
    ).join(' ');
  expect(texts(client)).toContain('Clients usually reconnect');
  expect(texts(leafNode)).toMatch(/leaf1 is a leaf node\. .* APP.* cannot reach each other/);
});
