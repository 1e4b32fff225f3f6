import { expect } from 'vitest';
import type { Line } from '#scripts/nats-server/lines.ts';
import { systemUserRecipe, type Setup } from '#domain/session/access/recipes.ts';
import { hashPlaceholder } from '#domain/session/access/snippet.ts';
import { helmConfig } from '#testing/helm-config.ts';
import { askAs, clientOf, streamOf, type ClientLogin } from './client.ts';
import { bareServers, type BareServer } from './servers.ts';

export const app = { user: 'app', pass: 'of-app-in-this-test' };
export const token = { auth_token: 'token-of-this-test' };
export const system = { user: 'conclave', pass: 'of-conclave-in-this-test' };
/** From `nats server passwd --cost 4`. */
const systemHash = '$2a$04$GGvLKcKvt2s0pL18YfwHaO/nZV5b565qZQcT7c8Z0cKoWCZO5UyBK';

/** The recipe as shown, with only its passwords filled in. */
export function filledRecipe(setup: Setup): string {
  const passwords = setup === 'user' || setup === 'token' ? [app.pass, systemHash] : [systemHash];
  return systemUserRecipe(setup).replaceAll(hashPlaceholder, () => passwords.shift() ?? '');
}

export const withToken = `authorization { token: ${token.auth_token} }`;
const appUser = `{ user: ${app.user}, password: ${app.pass} }`;
const userList = `authorization { users: [${appUser}] }`;
export const withAccounts = (more = '') => `accounts {\nAPP { jetstream: enabled, users: [${appUser}] }\n${more}\n}`;
const namedSystem = (account: string) => `${withAccounts(account)}\nsystem_account: OPS`;

interface ReloadCase {
  readonly name: string;
  readonly login: ClientLogin;
  readonly before: (server: BareServer) => string;
  readonly after: (server: BareServer) => string;
}

function inFile(name: string, login: ClientLogin, before: string, after: string): ReloadCase {
  return { name, login, before: (server) => server.config(before), after: (server) => server.config(after) };
}

export const reloadCases: readonly ReloadCase[] = [
  inFile('no authentication', {}, '', filledRecipe('open')),
  inFile('one user', app, `authorization ${appUser}`, filledRecipe('user')),
  inFile('a list of users', app, userList, `${userList}\n${filledRecipe('open')}`),
  inFile('a token, sent with the user', { ...token, ...app }, withToken, filledRecipe('token')),
  inFile('accounts', app, withAccounts(), withAccounts(filledRecipe('accounts'))),
  inFile('system_account', app, namedSystem('OPS {}'), namedSystem(filledRecipe('accounts').replace('$SYS', 'OPS'))),
  {
    name: 'Helm values',
    login: {},
    before: ({ place }) => helmConfig(place),
    after: ({ place }) => helmConfig(place, filledRecipe('helm')),
  },
];

/** Reloads one server at a time, with a client on each. Then restarts one, which reads the file more strictly. */
export async function expectReloadIsEnough(line: Line, count: number, { login, before, after }: ReloadCase) {
  const servers = await bareServers(line, count);
  const [first] = servers;
  await Promise.all(servers.map((server) => server.start(before(server))));
  const clients = await Promise.all(servers.map((server) => clientOf(server, login)));
  const expectUsable = await streamOf(await clientOf(first, login), count);
  for (const server of servers) {
    await server.reload(after(server));
    for (const client of [...clients, await clientOf(server, login)]) await expectUsable(client);
    await expectAccess(server, login);
  }
  await first.start(after(first));
  await expectUsable(await clientOf(first, login));
  await expectAccess(first, login);
}

/** The system user reaches every server, and anonymous clients are admitted only if `login` is anonymous. */
export async function expectAccess(server: BareServer, login: ClientLogin, systemUser: ClientLogin = system) {
  const isClosed = (await askAs(server, {}, '$SYS.REQ.USER.INFO')) === 'closed';
  expect(isClosed).toBe(Object.keys(login).length > 0);
  const ask = await clientOf(server, systemUser);
  for (const name of server.place.routes.length === 0 ? ['n1'] : ['n1', 'n2', 'n3']) {
    await expect
      .poll(() => ask('$SYS.REQ.SERVER.PING.JSZ', { server_name: name }, 500))
      .toMatchObject({ data: { streams: 1 } });
  }
}
