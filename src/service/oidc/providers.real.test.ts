/** The providers of the manual, as `provider-modes.ts` imitates them. `npm run verify keycloak` runs a real Keycloak. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { systemClock } from '#engine/system-clock.ts';
import { finishSignIn, startProvider } from '#testing/identity-provider.ts';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { valueOf } from '#testing/nats-home.ts';
import { providerModes, type ProviderName } from '#testing/provider-modes.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { readCommandLine } from '#service/command-line.ts';
import { serviceLog } from '#service/log/service-log.ts';
import { readSetup } from '#service/read-setup.ts';
import { startService } from '#service/start-service.ts';
import { confirmation } from './provider-sessions.ts';

type Sent = Record<string, string>;

const patient = { timeout: 30_000 };
const login = { user: 'admin', password: 'correct horse battery' };
const hour = 3_600_000;
const { now } = Date;

const byAddress = ['--oidc-name-claim=email'];

async function serviceWith(
  like: ProviderName,
  { hasRecipe = true, roles = '@dev:viewer', args = [] as readonly string[] } = {},
) {
  const [folder, port] = [makeTemporaryFolder(), await choosePort()];
  const url = `http://127.0.0.1:${port}`;
  let skipped = 0;
  Date.now = () => now() + skipped;
  const provider = await startProvider(folder, `${url}/oidc/callback`, like);
  provider.people.set('ann', { groups: ['dev'] });
  const server = await startScriptedServer({
    cluster: generateCluster({ servers: ['n1'], streams: 0, accounts: 1 }),
    login,
  });
  const files = {
    'nats.json': JSON.stringify({ url: server.urls[0], ...login }),
    roles,
    'index.html': '<head>',
    'main.js': 'today',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o600 });
  const recipe: readonly string[] = providerModes[like].recipe;
  const line = readCommandLine([...provider.args.filter((arg) => hasRecipe || !recipe.includes(arg)), ...args], {
    CONCLAVE_CONTEXT: join(folder, 'nats.json'),
    CONCLAVE_STATE: join(folder, 'state'),
    CONCLAVE_PORT: String(port),
    CONCLAVE_URL: url,
    CONCLAVE_AUTH_ROLES: join(folder, 'roles'),
  });
  const { terminal, output } = recordingTerminal();
  const log = serviceLog('text', terminal, systemClock());
  const setup = valueOf(readSetup(valueOf(line), {}, { build: 'today', pagesFolder: folder }, log));
  const service = valueOf(await startService(setup, log));
  onTestFinished(async () => {
    await service.stop();
    await server.close();
    provider.close();
    releasePort(port);
    rmSync(folder, { recursive: true });
    Date.now = now;
  });
  const session = (headers: Sent, method = 'GET') =>
    fetch(`${url}/session`, { method, headers: { ...headers, connection: 'close' } });
  const standing = (headers: Sent) =>
    session(headers).then((reply) => reply.headers.get('Conclave-Reason') ?? reply.status);
  return {
    provider,
    output,
    standing,
    signIn: async () => (await finishSignIn(await provider.beginSignIn(`${url}/oidc/start`, 'ann'))).headers,
    signOut: (headers: Sent) => session(headers, 'DELETE'),
    /** After such a pause, the provider is asked before a session is used. */
    after: (pause: number, ...browsers: Sent[]) => {
      skipped += pause;
      return Promise.all(browsers.map(standing));
    },
  };
}

describe('a provider that keeps to the standard', patient, () => {
  it('renews a session if it is asked for consent', async () => {
    const { signIn, after } = await serviceWith('standard');
    expect(await after(2 * hour, await signIn())).toEqual([200]);
  });

  it('otherwise does not, and the log names the option', async () => {
    const { signIn, after, output } = await serviceWith('standard', { hasRecipe: false });
    expect(await after(2 * hour, await signIn())).toEqual(['providerEnded']);
    expect(output()).toMatch(/no refresh token.*--oidc-auth-params prompt=consent/);
  });

  it('is told to revoke the token of the browser that signs out, and no other', async () => {
    const { signIn, signOut, after, provider } = await serviceWith('standard');
    const [laptop, phone] = [await signIn(), await signIn()];
    await signOut(phone);
    await expect.poll(() => provider.validTokens('ann'), patient).toHaveLength(1);
    expect(await after(confirmation.lasts, laptop, phone)).toEqual([200, 401]);
  });

  it('may take six seconds for a refresh', async () => {
    const { signIn, after, provider } = await serviceWith('standard');
    provider.behaviour.beforeRefreshResponse = () => sleep(6000);
    expect(await after(confirmation.lasts, await signIn())).toEqual([200]);
  });

  it.each([
    [{}, /no claim "groups" for ann@example.com.*--oidc-groups-claim to one of these: .*email/],
    [{ groups: ['/dev'] }, /No line of the roles file is for ann@example.com .* "groups": \/dev\./],
  ])('and sends %j has the log say why there is no role', async (claims, said) => {
    const { signIn, standing, provider, output } = await serviceWith('standard');
    provider.people.set('ann', claims);
    expect(await standing(await signIn())).toBe('noRole');
    expect(output()).toMatch(said);
  });
});

describe('Keycloak', patient, () => {
  it('is not asked for an offline token', async () => {
    const { signIn, provider } = await serviceWith('keycloak');
    await signIn();
    expect((await provider.validTokens('ann')).map(({ scope }) => scope)).toEqual(['openid email profile groups']);
  });

  it('ends no session while the client secret is wrong', async () => {
    const { signIn, after, provider, output } = await serviceWith('keycloak');
    const [browser, secret] = [await signIn(), readFileSync(provider.secretFile)];
    writeFileSync(provider.secretFile, 'the earlier secret');
    expect(await after(confirmation.lasts, browser)).toEqual(['providerDown']);
    expect(output()).toMatch(/"unauthorized_client".*--oidc-client-secret-file/);
    writeFileSync(provider.secretFile, secret);
    expect(await after(confirmation.retryAfter, browser)).toEqual([200]);
  });
});

describe('Dex', patient, () => {
  it('keeps two browsers signed in with its one token, also when one signs out', async () => {
    const { signIn, signOut, after, provider } = await serviceWith('dex');
    const [laptop, phone] = [await signIn(), await signIn()];
    expect(await provider.validTokens('ann')).toHaveLength(1);
    expect(await after(confirmation.lasts, laptop, phone)).toEqual([200, 200]);
    expect(await after(confirmation.lasts, phone, laptop)).toEqual([200, 200]);
    await signOut(phone);
    expect(await after(confirmation.lasts, laptop)).toEqual([200]);
  });

  it('ends every session with that token, and a later sign-in revives none', async () => {
    const { signIn, after, provider } = await serviceWith('dex');
    const [laptop, phone] = [await signIn(), await signIn()];
    await provider.withdrawTokens('ann');
    expect(await after(confirmation.lasts, phone)).toEqual(['providerEnded']);
    const again = await signIn();
    expect(await after(confirmation.lasts, laptop, again)).toEqual(['providerEnded', 200]);
  });

  it('is not taken to be down when it refuses an expired access token', async () => {
    const { signIn, after, provider } = await serviceWith('dex');
    provider.behaviour.refreshes = false;
    expect(await after(2 * hour, await signIn())).toEqual(['providerEnded']);
  });
});

describe('authentik', patient, () => {
  it('is refused without its recipe, and the log says what to set', async () => {
    const { signIn, standing, output } = await serviceWith('authentik', { hasRecipe: false });
    expect(await standing(await signIn())).toBe('providerRefused');
    expect(output()).toMatch(/"email_verified" is false.*--oidc-name-claim.*authentik/);
  });

  it('works with it', async () => {
    const { signIn, after, provider } = await serviceWith('authentik');
    provider.people.set('ann', { preferred_username: 'ann', groups: ['dev'] });
    expect(await after(2 * hour, await signIn())).toEqual([200]);
  });
});

describe('Entra ID', patient, () => {
  it('works with its recipe, without a warning, and follows a role that is taken away', async () => {
    const { signIn, after, provider, output } = await serviceWith('entra');
    provider.people.set('ann', { oid: '7f3a', roles: ['dev'] });
    const browser = await signIn();
    expect(await after(2 * hour, browser)).toEqual([200]);
    expect(output()).not.toMatch(/WARN.*identity provider/);
    provider.people.set('ann', { oid: '7f3a' });
    expect(await after(confirmation.lasts, browser)).toEqual(['noRole']);
  });

  it('is refused without it, because it does not vouch for an address, and the log says what to set', async () => {
    const { signIn, standing, output } = await serviceWith('entra', { hasRecipe: false });
    expect(await standing(await signIn())).toBe('providerRefused');
    expect(output()).toMatch(/no claim "email_verified".*oid.*--oidc-name-claim email/);
  });

  it('has the log explain too many groups', async () => {
    const { signIn, standing, provider, output } = await serviceWith('entra', { hasRecipe: false, args: byAddress });
    provider.behaviour.idToken = { groups: undefined, _claim_names: { groups: 'src1' } };
    expect(await standing(await signIn())).toBe('noRole');
    expect(output()).toMatch(/"_claim_names".*--oidc-groups-claim roles/);
  });

  it.each(['refreshes', 'renewsIdToken'])(
    'keeps the groups of an ID token until it expires (%s: false)',
    async (what) => {
      const { signIn, after, provider } = await serviceWith('entra', { hasRecipe: false, args: byAddress });
      Object.assign(provider.behaviour, { [what]: false });
      const browser = await signIn();
      expect(await after(confirmation.lasts, browser)).toEqual([200]);
      expect(await after(confirmation.lasts, browser)).toEqual([200]);
      expect(await after(hour, browser)).toEqual(['providerEnded']);
    },
  );
});

it('takes groups that UserInfo has stopped sending to be gone, although the ID token is valid', patient, async () => {
  const { signIn, after, provider } = await serviceWith('keycloak');
  provider.behaviour.renewsIdToken = false;
  const browser = await signIn();
  expect(await after(confirmation.lasts, browser)).toEqual([200]);
  provider.people.set('ann', {});
  expect(await after(confirmation.lasts, browser)).toEqual(['noRole']);
});

describe('Google', patient, () => {
  it.each([
    [true, 200],
    [false, 'providerEnded'],
  ])('renews a session only with its recipe (%s)', async (hasRecipe, expected) => {
    const { signIn, after, provider } = await serviceWith('google', { hasRecipe, roles: 'ann@example.com:viewer' });
    provider.people.set('ann', {});
    expect(await after(2 * hour, await signIn())).toEqual([expected]);
  });

  it('ends the sessions of all browsers at a sign-out', async () => {
    const { signIn, signOut, after, provider } = await serviceWith('google');
    const [laptop, phone] = [await signIn(), await signIn()];
    await signOut(phone);
    await expect.poll(() => provider.validTokens('ann'), patient).toEqual([]);
    expect(await after(confirmation.lasts, laptop)).toEqual(['providerEnded']);
  });
});
