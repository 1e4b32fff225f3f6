import { BlockList } from 'node:net';
import { expect, it, vi } from 'vitest';
import { err, ok } from '../../lib/result';
import { requestFrom } from '../../testing/http-request';
import { valueOf } from '../../testing/nats-home';
import { temporaryFolder } from '../../testing/state-folder';
import type { Place } from '../http/place';
import { AccessLog } from '../log/access-log';
import type { ServiceSetup } from '../read-setup';
import { BrowserSessions } from './browser-sessions';
import { Gate } from './gate';
import { rolesFile } from './roles-file';
import { browserTokens } from './secrets';
import { Site } from './site';
import { waysForPeople } from './ways-in';

const intact = ok(new Map([valueOf(rolesFile.readLine('bob:viewer'))]));

it.each([
  ['a person with a role', 'bob', intact, 'viewer'],
  ['a person without a role', 'eve', intact, 'administrator'],
  ['nobody', '', intact, 'administrator'],
  ['a person whose role cannot be read', 'bob', err({ problem: 'Broken.', next: '' }), 'administrator'],
])("with an administrator's cookie, a proxy that names %s", async (_who, name, roles, role) => {
  const proxies = new BlockList();
  proxies.addAddress('127.0.0.1');
  const identity = { userHeader: 'user', groupsHeader: undefined, roles: () => roles };
  const setup = {
    standingCode: 'code',
    access: { adminPassword: null, passwords: null, tokens: null, identity, proxies },
  } as ServiceSetup;
  const site = new Site(new URL('http://127.0.0.1:4280'));
  const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn() };
  const [folder, log] = [temporaryFolder(), new AccessLog(terminal, proxies)];
  const sessions = new BrowserSessions(site, browserTokens(folder), log);
  const gate = new Gate(site, waysForPeople(sessions, folder, setup, terminal, null), null, log);
  const place = { target: new URL('http://page/'), cluster: { labelInRoles: 'prod' } } as unknown as Place;
  const request = requestFrom('127.0.0.1', { user: [name] });
  request.headers = { host: '127.0.0.1:4280', origin: site.url };
  const cookie = valueOf(await gate.signIn({ kind: 'code', code: 'code' }, request, place));
  request.headers.cookie = cookie?.split(';')[0];
  expect(valueOf(await gate.admit(request, place)).person.role).toBe(role);
});
