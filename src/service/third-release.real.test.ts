import { join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { FindingSpell } from '#domain/cluster/diagnosis/finding-log.ts';
import { systemClock } from '#engine/system-clock.ts';
import { brokenFields } from '#testing/compatibility.ts';
import { clusterWith } from '#testing/released.ts';
import { bodiesExcept, contexts, copyOfRelease, expectRows, proxied, serve } from '#testing/released-service.ts';
import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import {
  auditEntries,
  documentOf,
  grantedProcess,
  historyItems,
  releasedJson,
  releasedPath,
  releasedText,
  soonAfter,
  streamsIn,
  textsIn,
} from '#testing/third-release.ts';
import secrets from '#testing/third-release/secrets.json';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { logFormats, type LogFormat } from './log/log-line.ts';
import { serviceLog } from './log/service-log.ts';
import { processTerminal, type Terminal } from './terminal.ts';

const staging = 'state/clusters/staging';
const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const asAdministrator = { authorization: `Bearer ${secrets.tokens.deploy}` };
const asTenant = { authorization: `Bearer ${secrets.tokens.ci}` };

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'], now: soonAfter, shouldAdvanceTime: true }));
afterAll(() => void vi.useRealTimers());

/** Both clusters as that release left them: `SCRATCH` and `SAMPLES` have come back empty. */
function releasedClusters() {
  const clusters = { prod: clusterWith(4, streamsIn('state')), staging: clusterWith(3, streamsIn(staging)) };
  const streamOf = (label: keyof typeof clusters, name: string) => clusters[label].streams.get(streamId('APP', name))!;
  nodeOf(clusters.prod, 'n1').id = grantedProcess;
  streamOf('prod', 'ORDERS').consumers = ['worker'];
  for (const emptied of [streamOf('prod', 'SCRATCH'), streamOf('staging', 'SAMPLES')]) emptied.lastSeq = 0;
  return clusters;
}

async function serveRelease({ format = 'json', log }: { format?: string; log?: Terminal } = {}) {
  const folder = copyOfRelease(releasedPath(''), soonAfter);
  const receiver = await startReceiver();
  onTestFinished(receiver.close);
  const args = [
    ...(await contexts(folder, releasedClusters())),
    `--state=${join(folder, 'state')}`,
    `--config=${join(folder, 'config.json')}`,
    `--webhook-format=${format}`,
    '--webhook-link=https://console.example.com',
    '--metrics-series=1000',
  ];
  return { ...(await serve(folder, args, { CONCLAVE_WEBHOOK_URL: receiver.url }, log)), receiver };
}

describe('the state folder of the third release', { timeout: 180_000 }, () => {
  it('gives back its runs, grant, losses, verifications, decisions and history', async () => {
    const { open, warnings } = await serveRelease();
    const page = await open('prod', asAdministrator);

    const runs = historyItems('runs') as readonly { id: string; task: { kind: string }; steps: [string, string][] }[];
    // An evacuation is listed anew, with the progress that the cluster shows.
    const anew = { id: expect.any(String) as unknown, progress: expect.anything() as unknown };
    await expectRows(
      page.watch('runs'),
      ...runs.map(({ steps: _steps, ...run }) => (run.task.kind === 'evacuation' ? { ...run, ...anew } : run)),
    );
    const stateOf = (kind: string) =>
      kind === 'unknown' ? { kind: 'stopped', why: { kind: 'interrupted' } } : { kind };
    for (const { id, steps } of runs.filter((run) => run.steps.length > 0))
      await expectRows(
        page.watch('runSteps', { run: id }),
        ...steps.map(([stream, kind]) => ({ command: { stream }, state: stateOf(kind) })),
      );
    await expectRows(page.watch('evacuation'), { server: 'n3', streams: historyItems('evacuation') });

    await expectRows(page.watch('stopGrant'), documentOf('maintenance'));
    await expectRows(page.watch('losses'), ...(documentOf('losses') as { open: object[] }).open);
    await expectRows(
      page.watch('verifications'),
      ...(documentOf('verifications') as [string, object][]).map(([stream, comparison]) => ({ stream, comparison })),
    );
    const decisions = new Map(documentOf('triage') as [string, object][]);
    await expectRows(page.watch('intents'), decisions.get(`intended:streamFull:${keyOf('QUEUE')}`)!);
    await expectRows(page.watch('incidents'), { id: 'replicasDiffer::n2', triage: { kind: 'acknowledged' } });
    await expectRows(page.watch('cluster'), { problems: { mutedServers: [{ server: 'n1' }] } });
    await expectRows(page.watch('expectedAssets'), { key: keyOf('INVOICES') }, { consumer: 'worker' });
    await expect.poll(() => page.request('accountAccess', null)).toMatchObject({ value: { remembered: ['APP'] } });

    await expectRows(page.watch('audit'), ...auditEntries());
    await expectRows(page.watch('activity'), ...historyItems('activity'));
    await expectRows(
      page.watch('findingRecords'),
      ...(historyItems('findings') as readonly FindingSpell[]).map(({ code, severity, subject, from, to }) => ({
        ...{ code, severity, subjects: [subject], begin: { at: from } },
        ...(to !== null && { end: { at: to } }),
      })),
    );
    const { head } = JSON.parse(textsIn('state/history', '.incidents.json')[0]!) as { head: { ended: object[] } };
    await expectRows(page.watch('incidentRecords'), ...head.ended);
    // Its config.json has every setting, also one that the service ignores.
    expect(warnings.filter((text) => !String(text).includes('"streaming"'))).toEqual([]);
  });

  it('gives back its archived events, and reports the loss that it had begun to suspect', async () => {
    const page = await (await serveRelease()).open('staging', asAdministrator);
    const period = { from: localMs(1_799_039_651_000), to: localMs(1_799_039_651_400) };
    await expectRows(
      page.watch('activity', { history: { period } }),
      { kind: 'consumerCreated', subject: 'APP/TRIAL/c0', at: 1_799_039_651_098, client: { user: 'app' } },
      { kind: 'consumerDeleted', subject: 'APP/TRIAL/c0', at: 1_799_039_651_224 },
      { kind: 'consumerCreated', place: { consumer: `${keyOf('TRIAL')}\nc1` }, at: 1_799_039_651_344 },
    );
    const [held] = documentOf('loss-doubts', staging) as object[];
    await expectRows(page.watch('losses'), { code: 'streamRewound', messages: 9, held });
  });

  it('still has its charts a week later, when only the file of the 14 days holds them', async () => {
    vi.setSystemTime(soonAfter.getTime() + 7 * 86_400_000);
    const page = await (await serveRelease()).open('prod', asAdministrator);
    // Neither value occurs in the simulated cluster.
    for (const [kind, id, metric, value] of [
      ['cluster', '', 'messages', 130],
      ['stream', keyOf('INVOICES'), 'storage', 104_400],
    ] as const)
      await expectRows(page.watch('trend', { trend: { kind, id, range: 'weeks' } }), {
        lines: { [metric]: { values: expect.arrayContaining([expect.closeTo(value, 0)]) as unknown } },
      });
  });

  it('lets in its people, with the same rights in each cluster', async () => {
    const { who, withPassword, cookie } = await serveRelease();
    const { passwords, cookies } = secrets;
    const inBoth = async (headers: Record<string, string>) => [
      await who(headers),
      await who(headers, '', 'staging').catch((error: unknown) => /\b403\b/.exec(String(error))?.[0]),
    ];
    const developer = ['developer viewer', 'developer administrator'];
    expect(await inBoth(cookie(cookies.admin))).toEqual(['admin administrator', 'admin administrator']);
    expect(await inBoth(cookie(cookies.developer))).toEqual(developer);
    expect(await inBoth(await withPassword('developer', passwords.developer))).toEqual(developer);
    expect(await inBoth(asTenant)).toEqual(['ci operator APP', '403']);
    expect(await inBoth(proxied('other', 'dev'))).toEqual(['other viewer', 'other administrator']);
    expect(await inBoth(proxied('other', 'support'))).toEqual(['other viewer', 'other operator']);
    expect(await inBoth(proxied('other', 'app-team'))).toEqual(['other operator APP', '403']);
    expect(await who(proxied('auditor@example.com', 'dev'), '', 'staging')).toBe('auditor@example.com viewer');
  });

  it.each(['json', 'alertmanager', 'slack'])(
    'delivers its waiting messages with all their fields: %s',
    async (format) => {
      const { receiver, ask } = await serveRelease({ format });
      const bodies = releasedText(`webhook/${format}.json`);
      const received = () => receiver.accepted().flat();
      await expectRows(received, ...bodiesExcept(bodies, 'endsAt').slice(0, 4));
      await ask('POST', '/webhook', asAdministrator);
      await expectRows(received, bodiesExcept(bodies, 'endsAt', 'id', 'incident', 'start', 'startsAt').at(-1)!);
    },
  );
});

interface ReleasedResponse {
  readonly method: string;
  readonly path: string;
  readonly request?: object;
  readonly status: number;
  readonly type: string;
  readonly body: unknown;
}

/** Each type of metric, and each metric with the names of its labels. */
function seriesIn(text: string): readonly string[] {
  const lines = text.trimEnd().split('\n');
  return lines.flatMap((line) => (line.startsWith('# HELP') ? [] : line.replaceAll(/="[^"]*"|(?<=\}) .*/g, '')));
}

/** What a script can rely on in each line: its level and the names of its fields, and the values that are codes. */
function entriesIn(format: LogFormat, lines: readonly string[]): readonly object[] {
  const fieldsOf = (line: string): object => {
    if (format === 'json') return JSON.parse(line) as object;
    const [, time, level, context, message] = /^(?:(\S+Z) ([A-Z]+) )?(?:\[(\w+)\] )?(.*)$/.exec(line)!;
    const pairs = [...line.matchAll(/ (\w+)=(\S+)/g)].map(([, name, value]) => [name, value]);
    return { time, level, context, message, ...Object.fromEntries(pairs) } as object;
  };
  const varying = ['time', 'message', 'id', 'reason'];
  const typeIfVarying = ([name, value]: [string, unknown]) => [name, varying.includes(name) ? typeof value : value];
  return lines.map((line) => Object.fromEntries(Object.entries(fieldsOf(line)).map(typeIfVarying)) as object);
}

describe('what the service of the third release served', { timeout: 180_000 }, () => {
  it('is still served over HTTP, with the same statuses, fields, metrics and labels', async () => {
    const { ask, open } = await serveRelease();
    const page = await open('prod', asAdministrator);
    await expectRows(page.watch('incidents'), { id: 'replicasDiffer::n2' }, { id: 'streamRewound:' });
    await expectRows(page.watch('stopGrant'), { server: 'n1' });
    const missingSeries = async () => {
      const today = seriesIn(await (await ask('GET', '/metrics', asAdministrator)).text());
      return [...new Set(seriesIn(releasedText('metrics.txt')))].filter((series) => !today.includes(series));
    };
    await expect.poll(missingSeries, { interval: 250, timeout: 60_000 }).toEqual([]);

    for (const { method, path, request, status, type, body } of releasedJson(
      'api/responses.json',
    ) as ReleasedResponse[]) {
      const response = await ask(method, path, asAdministrator, request ? JSON.stringify(request) : null);
      expect([response.status, response.headers.get('content-type')], path).toEqual([status, type]);
      expect(brokenFields(body, await response.json()), path).toEqual([]);
    }
    for (const path of ['/livez', '/readyz', '/api/v1/openapi.json'])
      expect((await ask('GET', path, {})).status, path).toBe(200);
  });

  it('is still logged with the same fields, as text and as JSON', async () => {
    const lines: string[] = [];
    for (const output of ['log', 'error'] as const) {
      const spy = vi.spyOn(console, output).mockImplementation((line) => void lines.push(String(line)));
      onTestFinished(() => spy.mockRestore());
    }
    const logs = logFormats.map((format) => serviceLog(format, processTerminal, systemClock()));
    const log: Terminal = {
      say: (...entry) => logs.forEach((one) => one.say(...entry)),
      warn: (...entry) => logs.forEach((one) => one.warn(...entry)),
      explain: (...entry) => logs.forEach((one) => one.explain(...entry)),
    };
    const { ask, open, withPassword } = await serveRelease({ log });
    const [page, tenant] = [await open('prod', asAdministrator), await open('prod', asTenant)];
    await expectRows(page.watch('expectedStatus'), { kind: 'saved' });
    await expectRows(tenant.watch('streams'), { name: 'ORDERS', health: 'healthy' });

    await ask('POST', '/webhook', asAdministrator);
    await withPassword('admin', 'not the password');
    await ask('DELETE', '/session', await withPassword('developer', secrets.passwords.developer));
    await ask('GET', '/walls', asTenant);
    const token = { name: 'customer', role: 'viewer', account: 'APP', scopes: ['read'], expiresIn: 60 };
    await ask('POST', '/frame-tokens', asAdministrator, JSON.stringify(token));
    const command = { kind: 'streamStepDown', stream: keyOf('ORDERS'), preferred: null };
    await tenant.request('runCommand', { command, basis: { leader: null, members: [] } });
    await tenant.request('editExpected', { kind: 'save' });

    for (const format of logFormats) {
      // The lines of the start and the stop are the program's own. Here the list is not saved, and no stream is full.
      const released = releasedText(`logs/${format}.txt`)
        .split('\n')
        .filter(
          (line) => /event(=|":")(?!start)|Frame token issued/.test(line) && !/expectedSave|streamFull/.test(line),
        );
      const today = () => lines.filter((line) => line.startsWith('{') === (format === 'json'));
      await expectRows(() => entriesIn(format, today()), ...entriesIn(format, released));
    }
  });
});
