import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, it } from 'vitest';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { systemUserRecipe } from '#domain/session/access/recipes.ts';
import { userKeys } from '#domain/session/access/user-keys.ts';
import { natsHome } from '#testing/nats-home.ts';
import { app, expectAccess, expectReloadIsEnough, filledRecipe, reloadCases, token } from './cases.ts';
import { clientOf, streamOf } from './client.ts';
import { bareServers } from './servers.ts';

const run = promisify(execFile);
const nscVersion = '2.15.0';
const nscFolder = resolve('.cache/nsc', nscVersion);

beforeAll(async () => {
  if (existsSync(`${nscFolder}/nsc`)) return;
  const env = { ...process.env, GOBIN: nscFolder };
  await run('go', ['install', `github.com/nats-io/nsc/v2@v${nscVersion}`], { env });
}, 600_000);

const count = 3;

describe.each(['2.10', newestLine] as const)('on three servers of %s', (line) => {
  it.each(reloadCases)('a reload is enough for $name', (one) => expectReloadIsEnough(line, count, one));

  it.each([
    ['open', {}, []],
    ['user', app, ['--user', app.user, '--pass', app.pass]],
    ['token', { ...token, ...app }, ['--auth', token.auth_token]],
  ] as const)('a restart adds the file to flags alone: %s', async (setup, login, flags) => {
    const servers = await bareServers(line, count);
    await Promise.all(servers.map((server) => server.start(null, [...server.flags, ...flags])));
    const expectUsable = await streamOf(await clientOf(servers[0], login), count);
    for (const server of servers) {
      const others = await Promise.all(servers.filter((one) => one !== server).map((one) => clientOf(one, login)));
      await server.start(filledRecipe(setup), server.flags);
      for (const client of [await clientOf(server, login), ...others]) await expectUsable(client);
      await expectAccess(server, login);
    }
  });

  it('operator mode needs no change to the servers', async () => {
    const { dir, env } = natsHome();
    const shell = (script: string) =>
      run('sh', ['-ec', script], { cwd: dir, env: { ...env, PATH: `${nscFolder}:/usr/bin:/bin` } });
    const read = (file: string) => readFileSync(`${dir}/${file}`, 'utf8');
    const loginOf = (file: string) => {
      const { jwt, seed } = userKeys(read(file));
      return { jwt: jwt!, seed: seed! };
    };
    await shell(`nsc add operator --name OP --sys
      nsc add account --name APP
      nsc edit account --name APP --js-disk-storage 1G
      nsc add user --account APP --name app
      nsc generate creds --account APP --name app --output-file app.creds
      nsc generate config --mem-resolver --config-file operator.conf`);
    const servers = await bareServers(line, count);
    await Promise.all(servers.map((server) => server.start(server.config(read('operator.conf')))));
    const login = loginOf('app.creds');
    const client = await clientOf(servers[0], login);
    const expectUsable = await streamOf(client, count);
    await shell(systemUserRecipe('operator'));
    await expectUsable(client);
    for (const server of servers) {
      await expectUsable(await clientOf(server, login));
      await expectAccess(server, login, loginOf('conclave.creds'));
    }
  });
});
