import { expect, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { testedLines } from '#scripts/nats-server/tested-lines.ts';
import { requestOwnUser } from '#collect/access/own-user.ts';
import { setupOf } from '#domain/session/access/recipes.ts';
import { dialTarget, natsHome, valueOf } from '#testing/nats-home.ts';
import { app, expectReloadIsEnough, filledRecipe, reloadCases, token, withAccounts, withToken } from './cases.ts';
import { bareServers } from './servers.ts';

it.each(reloadCases)('a reload adds a system user to $name', (one) => expectReloadIsEnough(newestLine, 1, one));

it.each(testedLines('2.10', '2.11', '2.12', '2.14'))('%s reveals its set-up, but never the token', async (line) => {
  const [server] = await bareServers(line, 1);
  const user = { user: app.user, password: app.pass };
  for (const [setup, text, context] of [
    ['open', '', {}],
    ['open', filledRecipe('open'), {}],
    ['token', withToken, { token: token.auth_token }],
    ['user', filledRecipe('user'), user],
    ['accounts', withAccounts(), user],
  ] as const) {
    await server.start(server.config(text));
    const url = `127.0.0.1:${server.place.ports.client}`;
    const transport = valueOf(await dialTarget(natsHome().target({ url, ...context })));
    const own = valueOf(await requestOwnUser(transport, new AbortController().signal));
    transport.close();
    expect(JSON.stringify(own).includes(token.auth_token)).toBe(false);
    expect(setupOf(own.user)).toBe(setup);
  }
});
