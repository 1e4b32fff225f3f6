import { cpSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { failureQuery } from '#testing/engine/failing.ts';
import { clusterWith } from '#testing/released.ts';
import {
  bodiesExcept,
  contexts,
  copyOfRelease,
  expectRows,
  login,
  proxied,
  serve,
  urlOf,
} from '#testing/released-service.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import {
  auditEntries,
  historyItems,
  releasedJson,
  releasedPath,
  releasedText,
  streamsIn,
} from '#testing/second-release.ts';
import secrets from '#testing/second-release/secrets.json';
import { startReceiver } from '#testing/webhook-receiver.ts';

const soonAfter = new Date('2026-12-30T11:05:00Z');
const orders = streamKey(domainName(''), accountId('APP'), streamName('ORDERS'));
const asAdministrator = { authorization: `Bearer ${secrets.tokens.backend}` };

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: soonAfter, shouldAdvanceTime: true }));
afterAll(() => void vi.useRealTimers());

/** Both clusters as that release left them, except that `core` is gone. */
function releasedClusters(stagingStream = 'AFTER') {
  const prod = clusterWith(4, streamsIn('state'));
  // The process that is muted for maintenance.
  nodeOf(prod, 'n1').id = 'NBU62MTEUCVLI2KGRDSKHLJVZQYJRL5UXA5EMVVZDW73744TGNVMMY2L';
  nodeOf(prod, 'n2').up = false;
  prod.streams.forEach((stream) => (stream.leader = 'n3'));
  const staging = clusterWith(
    3,
    streamsIn('state/clusters/staging').filter(({ name }) => name === stagingStream),
  );
  return { staging, prod };
}

async function serveRelease({ format = 'json', clusters = releasedClusters() } = {}) {
  const folder = copyOfRelease(releasedPath(''), soonAfter);
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  const args = [
    ...(await contexts(folder, clusters)),
    `--state=${join(folder, 'state')}`,
    `--webhook-format=${format}`,
    '--webhook-link=https://console.example.com',
  ];
  return { ...(await serve(folder, args, { CONCLAVE_WEBHOOK_URL: receiver.url })), receiver };
}

describe('the state folder of the second release', { timeout: 120_000 }, () => {
  it('gives back its audit log, history, expected assets and decisions', async () => {
    const { open, warnings } = await serveRelease();
    const page = await open('prod', asAdministrator);
    await expectRows(page.watch('audit'), ...auditEntries());
    await expectRows(
      page.watch('activity'),
      ...historyItems('activity').map((row) => ({ ...row, id: expect.any(String) as unknown })),
    );
    const rows = historyItems('failed').map((row) => ({ ...row, sequence: 2 }));
    await expect.poll(() => page.request('listFailures', failureQuery({}))).toMatchObject({ value: { rows } });
    await expectRows(page.watch('evacuation'), {
      server: 'n1',
      state: { kind: 'paused' },
      streams: historyItems('evacuation'),
    });
    await expectRows(
      page.watch('incidentRecords'),
      { servers: [{ name: 'n1' }], end: { at: 1_798_628_467_362 }, degraded: { count: 2 } },
      { begin: { at: 1_798_628_533_403 } },
    );
    const leaderships = page.watch('leaderships');
    await expectRows(() => leaderships().flatMap(({ spans }) => spans), { kind: 'reign', from: 1_798_628_419_103 });
    await expectRows(page.watch('lagHistory', { stream: orders }), {
      server: 'n2',
      values: expect.toSatisfy((values: Float64Array) => values.includes(5)) as unknown,
    });
    await expectRows(page.watch('trend', { trend: { kind: 'cluster', id: '', range: 'hour' } }), {
      lines: { messages: { values: expect.arrayContaining([3, 5]) as unknown } },
    });
    await expectRows(page.watch('servers'), { name: 'core' });
    await expectRows(page.watch('cluster'), {
      problems: { mutedServers: [{ server: 'n1', until: 1_798_630_343_424 }] },
    });
    const incidents = page.watch('incidents');
    await expectRows(incidents, { id: 'serverDown:n2', triage: { kind: 'acknowledged', by: 'admin' } });
    await expectRows(page.watch('expectedStatus'), { kind: 'saved', saved: { by: 'admin' } });
    await expectRows(
      page.watch('expectedAssets'),
      {
        key: '\nAPP\nJOBS',
        gone: { client: { name: 'deployer' } },
        saved: { config: { subjects: ['jobs'], replicas: 3 } },
      },
      { key: '\nAPP\nEVENTS' },
      { stream: orders, consumer: 'worker' },
    );
    await expectRows(
      incidents,
      { triage: { kind: 'muted', reason: 'Comes back with the next deployment' } },
      { triage: { kind: 'accepted', reason: 'Meant to be so' } },
    );
    expect(warnings).toEqual([]);
  });

  it.each([
    ['ORDERS', 'metaStepDown'],
    ['AFTER', 'serverReload'],
  ])('has two keys under one label, and finds that of the cluster with %s', async (stagingStream, kind) => {
    const page = await (
      await serveRelease({ clusters: releasedClusters(stagingStream) })
    ).open('staging', asAdministrator);
    await expectRows(page.watch('audit'), { command: { kind }, actor: { person: 'admin' } });
  });

  it('lets in its people and walls, with the same rights', async () => {
    const { ask, signIn, withPassword, cookie, who } = await serveRelease();
    const { passwords, tokens, cookies, walls, unusedCode } = secrets;
    const password = (name: keyof typeof passwords) => withPassword(name, passwords[name]);

    expect(await who(await password('admin'))).toBe('admin administrator');
    expect(await who(await password('tenant'))).toBe('tenant operator APP');
    expect(await who(asAdministrator)).toBe('backend administrator');
    expect(await who({ authorization: `Bearer ${tokens.ci}` })).toBe('ci viewer APP');
    expect(await who(cookie(cookies.admin))).toBe('admin administrator');
    expect(await who(cookie(cookies.ci))).toBe('ci viewer APP');
    expect(await who(cookie(cookies.guest))).toBe('guest viewer');
    expect(await who(await signIn(unusedCode))).toBe('on-call operator');
    expect(await who(proxied('auditor@example.com', 'sre'))).toBe('auditor@example.com viewer');
    expect(await who(proxied('other', 'sre'))).toBe('other administrator');
    expect(await who(proxied('other', 'app-team'))).toBe('other operator APP');
    expect(await who(proxied('other', 'sales'))).toBe('other viewer');

    const { lobby, kiosk, revoked } = walls;
    expect(await who(cookie(lobby.cookie, `-wall-${lobby.id}`), `&wall=${lobby.id}`)).toBe(`wall:${lobby.id} wall`);
    const ofKiosk = await signIn(kiosk.token, 'text/plain', `?wall=${kiosk.id}`);
    expect(await who(ofKiosk, `&wall=${kiosk.id}`)).toBe(`wall:${kiosk.id} wall`);
    expect((await ask('GET', `/session?wall=${revoked.id}`, {})).status).toBe(410);
    expect(await (await ask('GET', '/walls', asAdministrator)).json()).toContainEqual(
      expect.objectContaining({ name: 'Lobby', query: 'pages=verdict&theme=dark' }),
    );
  });

  it.each(['json', 'alertmanager', 'slack'])(
    'delivers its waiting messages with all their fields: %s',
    async (format) => {
      const { receiver, ask } = await serveRelease({ format });
      const bodies = releasedText(`webhook/${format}.json`);
      const received = () => receiver.accepted().flat();
      await expectRows(received, ...bodiesExcept(bodies, 'endsAt').slice(0, 3));
      await ask('POST', '/webhook', asAdministrator);
      await expectRows(received, ...bodiesExcept(bodies, 'endsAt', 'id', 'incident', 'start', 'startsAt').slice(3));
    },
  );

  it('keeps the address of a cluster without a context', async () => {
    const folder = copyOfRelease(releasedPath(''), soonAfter);
    const state = join(folder, 'bare');
    for (const file of ['state/conclave-state.json', 'other-folders/cluster-id.json'])
      cpSync(releasedPath(file), join(state, basename(file)));
    const args = [`--state=${state}`, `--server=${await urlOf(clusterWith(3, []))}`];
    const { open } = await serve(folder, args, { NATS_USER: login.user, NATS_PASSWORD: login.password });
    const { id } = releasedJson('other-folders/cluster-id.json') as { id: string };
    await expectRows((await open(id, asAdministrator)).watch('cluster'), { name: 'C1' });
  });

  it('keeps its people in the same default folder, whichever cluster is named first', async () => {
    const folder = copyOfRelease(releasedPath(''), soonAfter);
    const home = join(folder, 'conclave', 'prod');
    cpSync(releasedPath('state/conclave-state.json'), join(home, 'conclave-state.json'));
    writeFileSync(join(home, 'home.json'), releasedText('other-folders/home.json').replace('/state', folder));
    const { stateFolder } = await serve(folder, await contexts(folder, releasedClusters()), { XDG_STATE_HOME: folder });
    expect(stateFolder).toBe(home);
  });
});
