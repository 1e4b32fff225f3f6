import { BlockList } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { err, ok } from '#lib/result.ts';
import { browserKeyHeader } from '#domain/session/access/sign-in.ts';
import { requestFrom } from '#testing/http-request.ts';
import { valueOf } from '#testing/nats-home.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import type { Place } from '#service/http/place.ts';
import { AccessLog } from '#service/log/access-log.ts';
import type { ServiceSetup } from '#service/read-setup.ts';
import type { AccessSetup } from './access-setup.ts';
import type { Proof } from './admission.ts';
import { BrowserSessions } from './browser-sessions.ts';
import { hashToken, newToken, tokensFile, type CredentialFile } from './credentials.ts';
import { Gate } from './gate.ts';
import { rolesFile } from './roles-file.ts';
import { browserTokens } from './secrets.ts';
import { Site } from './site.ts';
import { waysForPeople } from './ways-in.ts';

const intact = ok(new Map([valueOf(rolesFile.readLine('bob:viewer'))]));
const withKey = { [browserKeyHeader]: 'a'.repeat(32) };

function gateWith(access: Partial<AccessSetup>, folder = temporaryFolder()) {
  const proxies = new BlockList();
  proxies.addAddress('127.0.0.1');
  const setup = {
    standingCode: 'code',
    access: { adminPassword: null, passwords: null, tokens: null, identity: null, proxies, ...access },
  } as ServiceSetup;
  const site = new Site(new URL('http://127.0.0.1:4280'));
  const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn() };
  const log = new AccessLog(terminal, proxies);
  const sessions = new BrowserSessions(site, browserTokens(folder), log);
  onTestFinished(() => sessions.close());
  const gate = new Gate(site, waysForPeople(sessions, folder, setup, terminal, null), null, log);
  const place = { target: new URL('http://page/'), cluster: { labelInRoles: 'prod' } } as unknown as Place;
  const requestWith = (headers: Record<string, string>, user = '') => {
    const request = requestFrom('127.0.0.1', { user: [user] });
    request.headers = { host: '127.0.0.1:4280', origin: site.url, ...headers };
    return request;
  };
  return {
    folder,
    admit: (headers: Record<string, string>, user?: string) => gate.admit(requestWith(headers, user), place),
    signIn: async (proof: Proof, headers = {}) =>
      valueOf(await gate.signIn(proof, requestWith(headers), place))?.split(';')[0] ?? '',
  };
}

it.each([
  ['a person with a role', 'bob', intact, 'viewer'],
  ['a person without a role', 'eve', intact, 'administrator'],
  ['nobody', '', intact, 'administrator'],
  ['a person whose role cannot be read', 'bob', err({ problem: 'Broken.', next: '' }), 'administrator'],
])("with an administrator's cookie, a proxy that names %s", async (_who, name, roles, role) => {
  const identity = { userHeader: 'user', groupsHeader: undefined, groupsSeparator: ',', roles: () => roles };
  const { signIn, admit } = gateWith({ identity });
  const cookie = await signIn({ kind: 'code', code: 'code' });
  expect(valueOf(await admit({ cookie }, name)).person.role).toBe(role);
});

it('a cookie that was set for a browser with a key is worthless without that key', async () => {
  const { signIn, admit } = gateWith({});
  const cookie = await signIn({ kind: 'code', code: 'code' }, withKey);
  const senders = [withKey, {}, { [browserKeyHeader]: 'b'.repeat(32) }];
  const decisions = await Promise.all(senders.map((headers) => admit({ ...headers, cookie })));
  expect(decisions.map((decision) => decision.ok)).toEqual([true, false, false]);
});

it('a cookie that was set without a key is replaced once a page shows its key', async () => {
  const { signIn, admit } = gateWith({});
  const earlier = await signIn({ kind: 'code', code: 'code' });
  const cookie = valueOf(await admit({ ...withKey, cookie: earlier })).renewal?.split(';')[0] ?? '';
  expect(valueOf(await admit({ ...withKey, cookie })).renewal).toBeUndefined();
  expect((await admit({ cookie })).ok).toBe(false);
});

it.each(['a request', 'time alone', 'a start'])(
  'a sign-in stays ended when its line is put back, after %s has shown that it was gone',
  async (witness) => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    const tokens = { ann: newToken(), bob: newToken() };
    const fileOf = (...names: readonly (keyof typeof tokens)[]) =>
      ok(new Map(names.map((name) => valueOf(tokensFile.readLine(`${name}:viewer:${hashToken(tokens[name])}`)))));
    let file: ReturnType<CredentialFile> = fileOf('ann', 'bob');
    const { signIn, admit, folder } = gateWith({ tokens: () => file });
    const ann = { cookie: await signIn({ kind: 'token', token: tokens.ann }) };
    const bob = { cookie: await signIn({ kind: 'token', token: tokens.bob }) };
    file = err({ problem: 'Broken.', next: '' });
    await admit(bob);

    file = fileOf('bob');
    if (witness === 'a request') await admit(bob);
    if (witness === 'time alone') vi.advanceTimersByTime(1000);
    const service = witness === 'a start' ? gateWith({ tokens: () => file }, folder) : { admit };
    file = fileOf('ann', 'bob');
    expect(await service.admit(ann)).toMatchObject(err({ status: 401 }));
    expect((await service.admit(bob)).ok).toBe(true);
    expect((await admit({ cookie: await signIn({ kind: 'token', token: tokens.ann }) })).ok).toBe(true);
  },
);
