import { ServerResponse } from 'node:http';
import { BlockList } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '#engine/system-clock.ts';
import { ok } from '#lib/result.ts';
import { requestFrom } from '#testing/http-request.ts';
import type { Admission } from '#service/access/admission.ts';
import { proxyWay } from '#service/access/proxy-way.ts';
import { rolesFile } from '#service/access/roles-file.ts';
import type { Place } from '#service/http/place.ts';
import { serviceLog } from '#service/log/service-log.ts';
import type { ServedCluster } from '#service/served-cluster.ts';
import { processTerminal } from '#service/terminal.ts';
import { FrameTokens, type IssuedToken } from './frame-tokens.ts';
import { serveFrameTokens } from './tokens-route.ts';

const backEnd: Admission = {
  person: { name: 'backend', role: 'administrator' },
  session: 'secret',
  isStillValid: () => Promise.resolve(true),
};
const dana = { name: 'dana', role: 'operator', account: 'ORDERS', scopes: ['read', 'publish'] };

function setUp(label: string | null = null) {
  const lines: string[] = [];
  const printing = vi.spyOn(console, 'log').mockImplementation((line: string) => void lines.push(line));
  onTestFinished(() => printing.mockRestore());
  const terminal = serviceLog('text', processTerminal, systemClock());
  const deps = { frameTokens: new FrameTokens(() => 0), terminal };
  const cluster = { id: 'eu', label, hasSharedPrefix: false } as unknown as ServedCluster;
  const ask = async (method: string, rest: string, body: object = {}, issuer = backEnd) => {
    const request = Object.assign(requestFrom('127.0.0.1'), { method, headers: { 'content-length': '100' } });
    request.push(JSON.stringify(body));
    request.push(null);
    const response = new ServerResponse(request);
    const end = vi.spyOn(response, 'end');
    const target = new URL(`http://service/frame-tokens${rest}`);
    await serveFrameTokens(deps, { request, response, target, cluster }, issuer);
    return { status: response.statusCode, text: String(end.mock.calls[0]?.[0]) };
  };
  const issue = async (body: object) => JSON.parse((await ask('POST', '', body)).text) as IssuedToken;
  return { lines, ask, issue };
}

it('refuses to issue for an administrator whom a proxy admitted, who may still revoke', async () => {
  const proxies = new BlockList();
  proxies.addAddress('127.0.0.1');
  const line = rolesFile.readLine('bob:administrator');
  const roles = () => ok(new Map(line.ok ? [line.value] : []));
  const way = proxyWay({ userHeader: 'user', groupsHeader: undefined, groupsSeparator: ',', roles }, proxies, {
    warn: vi.fn(),
  });
  const place = { target: new URL('http://service/'), cluster: { labelInRoles: 'prod' } } as unknown as Place;
  const decision = await way.admit(requestFrom('127.0.0.1', { user: ['bob'] }), place);
  const bob = decision?.ok === true ? decision.value : expect.unreachable();
  const { ask, issue } = setUp();
  const { status, text } = await ask('POST', '', dana, bob);
  expect([status, text]).toEqual([403, expect.stringContaining('--auth-tokens')]);
  await issue(dana);
  expect(await ask('DELETE', '?name=dana', {}, bob)).toEqual({ status: 200, text: '{"revoked":1}' });
});

it('logs one line for each token that is issued or revoked, and none for a request that changes nothing', async () => {
  const { lines, ask, issue } = setUp('eu');
  const first = await issue(dana);
  const second = await issue({ name: 'dana', role: 'viewer', account: null, scopes: ['read'], expiresIn: 60 });
  await ask('POST', '', { ...dana, role: 'king' });
  await ask('DELETE', '?name=dana', {}, { ...backEnd, person: { name: 'eve', role: 'administrator' } });
  await ask('DELETE', `/${first.id}`);
  const ofFirst = 'for="dana" account="ORDERS" role=operator scopes=read,publish life=600s';
  const ofSecond = 'for="dana" account=* role=viewer scopes=read life=60s';
  expect(lines).toEqual([
    `[eu] Frame token issued: id=${first.id} by="backend" ${ofFirst}`,
    `[eu] Frame token issued: id=${second.id} by="backend" ${ofSecond}`,
    `[eu] Frame token revoked: id=${first.id} by="eve" ${ofFirst}`,
    `[eu] Frame token revoked: id=${second.id} by="eve" ${ofSecond}`,
  ]);
});

it('logs a name so that it cannot pass for another field or line', async () => {
  const { lines, issue } = setUp();
  await issue({ ...dana, name: '张伟" role=viewer\u2028x' });
  expect(lines).toEqual([expect.stringContaining(String.raw` for="张伟\" role=viewer\u2028x" account=`)]);
});
