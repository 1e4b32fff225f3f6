import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId } from '#domain/base/ids.ts';
import { monitoringRecipe, systemUserRecipe } from '#domain/session/access/recipes.ts';
import { accessSnippet, hashPlaceholder } from '#domain/session/access/snippet.ts';
import { problemConfig } from '#pages/connect/problem-config.ts';
import { app, filledRecipe, system, token, withAccounts, withToken } from './cases.ts';
import { askAs, clientOf, streamOf, type ClientLogin } from './client.ts';
import { bareServers } from './servers.ts';

const page = { origin: 'http://localhost', secure: false, inboxPrefix: null, url: '', signed: false };
const example = readFileSync('docs/operate/examples/accounts.conf', 'utf8').replace(/\$\w+_PASSWORD/g, app.pass);

describe.each(['2.10', newestLine] as const)('what the advice warns of, on %s', (line) => {
  async function running(text: string, login: ClientLogin) {
    const [server] = await bareServers(line, 1);
    await server.start(server.config(text));
    const client = await clientOf(server, login);
    const reload = (next: string) => server.reload(server.config(next));
    const restart = (next: string) => server.start(server.config(next));
    return { server, client, reload, restart, expectUsable: await streamOf(client) };
  }

  it('no password matches the placeholder', async () => {
    const { server } = await running(systemUserRecipe('open'), {});
    for (const pass of [hashPlaceholder, '...', '']) expect(await askAs(server, { ...system, pass })).toBe('closed');
  });

  it('a token cannot stay', async () => {
    const { server, client, reload, restart, expectUsable } = await running(withToken, token);
    const both = `${withToken}\n${filledRecipe('open')}`;
    await expect(reload(both)).rejects.toThrow('Can not have a token');
    await reload(filledRecipe('token'));
    expect(await client('S')).toBe('closed');
    await expectUsable(await clientOf(server, app));
    await expect(restart(both)).rejects.toThrow('Can not have a token');
  });

  it('credentials that were ignored are rejected, and so is everyone with an authorization block', async () => {
    const { server, reload, restart } = await running('', app);
    await reload(filledRecipe('open'));
    expect(await askAs(server, app)).toBe('closed');
    await restart(`authorization { timeout: 3 }\n${filledRecipe('open')}`);
    expect(await askAs(server, {})).toBe('closed');
  });

  it('the flag --name makes a reload fail', async () => {
    const [server] = await bareServers(line, 1);
    await server.start('max_payload: 1MB', server.flags);
    await expect(server.reload(filledRecipe('open'))).rejects.toThrow('not supported for ServerName');
  });

  it('a second accounts block replaces the first', async () => {
    const { client, reload } = await running(withAccounts(), app);
    const facts = { account: accountId('APP'), name: 'APP', pattern: '{account}.$JS.API', system: '$SYS' };
    await reload(`${withAccounts()}\n${accessSnippet({ ...facts, parts: ['api'] })!.text}`);
    expect(await client('$JS.API.STREAM.INFO.S')).not.toHaveProperty('state');
  });

  it.each([
    ['monitoring', monitoringRecipe.server],
    ['WebSocket', problemConfig('unreachable', page)!.replace('port:', 'host: 127.0.0.1, port:')],
  ])('the %s port needs a restart', async (_, recipe) => {
    const { server, client, reload, restart, expectUsable } = await running(withToken, token);
    const port = String(server.place.ports.monitor);
    const text = `${withToken}\n${recipe.replace(/8222|8443/, port)}`;
    await expect(reload(text)).rejects.toThrow('reload not supported');
    await expectUsable(client);
    await restart(text);
    await expectUsable(await clientOf(server, token));
    expect((await fetch(`http://127.0.0.1:${port}/jsz`)).ok).toBe(recipe === monitoringRecipe.server);
  });

  it('the example with imports and observers can be reloaded where there are accounts', async () => {
    const before = `accounts { ORDERS { jetstream: enabled, users: [{ user: orders, password: ${app.pass} }] } }`;
    const { server, client, reload, expectUsable } = await running(before, { ...app, user: 'orders' });
    await reload(example);
    await expectUsable(client);
    const admin = await clientOf(server, { ...app, user: 'admin' });
    expect(await admin('ORDERS.$JS.API.STREAM.INFO.S')).toHaveProperty('state');
    expect(await admin('$SYS.REQ.SERVER.PING.JSZ')).toHaveProperty('data');
  });

  it('the example takes the streams from the default account', async () => {
    const { server, restart } = await running('', {});
    await restart(example);
    expect(await askAs(server, {})).toBe('closed');
    await restart(`authorization { users: [{ user: app, password: ${app.pass} }] }\n${example}`);
    expect(await askAs(server, app)).toMatchObject({ error: { description: 'JetStream not enabled for account' } });
  });
});

it('an old server admits anonymous clients next to a list of users', async () => {
  const [server] = await bareServers('2.9', 1);
  await server.start(server.config(filledRecipe('user')));
  expect(await askAs(server, {}, '$JS.API.INFO')).toMatchObject({ streams: 0 });
});
