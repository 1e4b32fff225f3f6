import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse } from 'yaml';
import schema from '../../deploy/helm/conclave/values.schema.json';
import { scripts } from '../../package.json';
import { JsonWriter } from '#domain/messages/reading/json-writer.ts';
import { summaryLine, writeMessageLine } from '#domain/messages/reading/message-lines.ts';
import { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import { conclaveCodes } from '#domain/cluster/diagnosis/conclave/codes.ts';
import { expectedCodes } from '#domain/cluster/diagnosis/expected/codes.ts';
import { metaCodes } from '#domain/cluster/diagnosis/meta/codes.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { serverCodes } from '#domain/cluster/diagnosis/servers/codes.ts';
import { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import { kubernetesConsumer } from '#domain/config/consumer/kubernetes.ts';
import { natsConsumerAdd } from '#domain/config/consumer/nats-command.ts';
import { terraformConsumer } from '#domain/config/consumer/terraform.ts';
import { importConfig } from '#domain/config/form/import-config.ts';
import { kubernetesStream } from '#domain/config/stream/kubernetes.ts';
import { natsStreamAdd } from '#domain/config/stream/nats-command.ts';
import { terraformStream } from '#domain/config/stream/terraform.ts';
import { readConfig } from '#domain/session/installation/config.ts';
import { thresholdTable } from '#domain/session/installation/thresholds.ts';
import { ok } from '#lib/result.ts';
import { readGrant } from '#service/access/grant.ts';
import { browserTokens } from '#service/access/secrets.ts';
import { openApiDocument } from '#service/api/openapi.ts';
import { runCheckCommand } from '#service/check/check-command.ts';
import { readCommandLine } from '#service/command-line.ts';
import { runMaintenanceCommand } from '#service/maintenance/maintenance-command.ts';
import type { IdentityProvider } from '#service/oidc/provider.ts';
import { ProviderSessions } from '#service/oidc/provider-sessions.ts';
import { brokenFields, brokenStatements } from './compatibility.ts';
import { recordingTerminal } from './monitored-cluster.ts';
import { valueOf } from './nats-home.ts';
import { copyOfRelease } from './released-service.ts';
import { releasedJson, releasedPath, releasedText, soonAfter } from './third-release.ts';
import commands from './third-release/commands.json';
import names from './third-release/names.json';
import secrets from './third-release/secrets.json';

const root = join(import.meta.dirname, '../..');
const missing = (released: readonly string[], today: readonly string[]) =>
  released.filter((name) => !today.includes(name));

describe('every name from the third release still exists', () => {
  const codes = [accountCodes, conclaveCodes, expectedCodes, metaCodes, replicaCodes, serverCodes, workCodes];
  it.each([
    ['findingCodes', codes.flat()],
    ['thresholds', Object.keys(thresholdTable)],
  ] as const)('%s', (kind, today) => {
    expect(missing(names[kind], today)).toEqual([]);
  });

  it('scripts, except for the aliases that `npm run verify` has replaced', () => {
    expect(missing(names.scripts, Object.keys(scripts)).filter((name) => !name.startsWith('check:'))).toEqual([]);
  });

  it('commands', () => {
    const lines = [...names.commands.map((line) => line.split(' ')), ...commands.map(({ args }) => args)];
    expect(lines.filter((args) => !readCommandLine(args).ok)).toEqual([]);
  });

  it('options, with their letters and their variables', () => {
    for (const { name, command, value, short, variable } of names.options) {
      const read = { value: { flags: { [name]: value } } };
      const given = (option: string) =>
        value === true ? [option] : [value].flat().flatMap((one) => [option, `${one}`]);
      expect(readCommandLine([...command, ...given(`--${name}`)]), name).toMatchObject(read);
      if (short !== null) expect(readCommandLine([...command, ...given(`-${short}`)]), short).toMatchObject(read);
      if (variable !== null)
        expect(readCommandLine(command, { [variable]: [value].flat().join(';') }), variable).toMatchObject(read);
    }
  });

  it('variables that stand for no option', () => {
    const source = readdirSync(join(root, 'src/service'), { recursive: true, encoding: 'utf8' })
      .filter((file) => /(?<!\.test)\.ts$/.test(file))
      .map((file) => readFileSync(join(root, 'src/service', file), 'utf8'))
      .join('\n');
    // As a key of the environment, and not merely in a message.
    const isRead = (name: string) => new RegExp(`'${name}'|env\\.${name}\\b|[{,] ${name}: `).test(source);
    expect(names.otherVariables.filter((name) => !isRead(name))).toEqual([]);
  });
});

describe('what was written against the third release still fits', () => {
  it('the OpenAPI document', () => {
    // A client can neither send more than it did, nor read a field of another type.
    const forbidden = /requestBody.*\.required = |\.parameters\.\w+\.required = true|responses.*\.type = /;
    expect(brokenStatements(releasedJson('api/openapi.json'), openApiDocument(), forbidden)).toEqual([]);
  });

  it('the values of the chart', () => {
    const forbidden = /\.(required|pattern|minLength|minItems) = |\.additionalProperties = false/;
    expect(brokenStatements(releasedJson('chart/values.schema.json'), schema, forbidden)).toEqual([]);
    const values = readFileSync(join(root, 'deploy/helm/conclave/values.yaml'), 'utf8');
    expect(brokenFields(parse(releasedText('chart/values.yaml')), parse(values))).toEqual([]);
  });

  it('a config.json with every setting', () => {
    const config = { ...(releasedJson('config.json') as object), thresholds: { 'storage-warn': 0.7 } };
    expect(readConfig(readFileSync(releasedPath('config.json')))).toMatchObject({ config, faults: [] });
  });
});

it('a single sign-on of the third release is confirmed with its stored tokens', async () => {
  const folder = copyOfRelease(releasedPath(''), soonAfter);
  // By now the provider's last word is too old, so the person is let in only after it has been asked.
  vi.useFakeTimers({ toFake: ['Date'], now: soonAfter.getTime() + 3_600_000 });
  onTestFinished(() => void vi.useRealTimers());
  const { issuer, clientId, accessToken, refreshToken } = secrets.provider;
  const person = { name: 'developer@example.com', groups: ['dev'] };
  const refresh = vi.fn((tokens: object) => Promise.resolve(ok({ tokens })));
  const provider = { refresh, identify: () => Promise.resolve(ok({ person })) } as unknown as IdentityProvider;
  const cookies = browserTokens(join(folder, 'state'));
  const sessions = new ProviderSessions(`${issuer}/ ${clientId}`, provider, cookies, recordingTerminal().terminal);

  const cookie = secrets.cookies.singleSignOn;
  expect(readGrant((await cookies.noteOf(cookie))!)).toEqual({ by: 'oidc', name: person.name, subject: 'developer' });
  expect(await sessions.personOf(cookie)).toEqual(ok(person));
  expect(refresh.mock.calls).toEqual([[{ subject: 'developer', accessToken, refreshToken }, expect.any(Number)]]);
});

describe('a script of the third release gets the same from', () => {
  const released = (command: string) => commands.filter(({ args }) => args[0] === command);

  /** A service that has one body for each last part of a path, and what a command needs to ask it. */
  async function serviceWith(bodies: Record<string, object>, status = 200) {
    const server = createServer(({ url = '' }, response) => {
      const body = bodies[/(\w+)(\?.*)?$/.exec(url)![1]!];
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => server.close().closeAllConnections());
    const { terminal, output } = recordingTerminal();
    return {
      service: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      context: { env: { CONCLAVE_TOKEN: secrets.tokens.deploy }, terminal, signal: new AbortController().signal },
      output,
    };
  }

  const reports = released('check')
    .filter(({ args }) => args.includes('--json'))
    .map(({ stdout }) => JSON.parse(stdout) as { status: string; incidents: object[] });

  async function check(status: string, json: boolean) {
    const { incidents: items, ...verdict } = reports.find((one) => one.status === status) ?? reports[0]!;
    const incidents = { items, total: items.length, complete: true, next: null };
    const { service, context, output } = await serviceWith({ verdict: { ...verdict, status }, incidents });
    return { code: await runCheckCommand({ service, json }, context), output: output() };
  }

  it.each([
    ['OK', 'good'],
    ['WARNING', 'warning'],
    ['CRITICAL', 'critical'],
    ['UNKNOWN', 'unknown'],
  ])('conclave check: %s', async (word, status) => {
    const { code } = released('check').find(({ stdout }) => stdout.startsWith(word))!;
    expect(await check(status, false)).toEqual({ code, output: expect.stringMatching(`^${word}[ :]`) as unknown });
  });

  it.each(reports)('conclave check --json: $status', async (report) => {
    expect(JSON.parse((await check(report.status, true)).output)).toMatchObject(report);
  });

  it.each([
    ['done', 200, 'Safe to stop'],
    ['refused', 409, 'To stop it anyway'],
    ['waiting', 503, 'Timed out'],
  ])('conclave maintenance: %s', async (state, status, said) => {
    const { code } = released('maintenance').find(({ stdout, stderr }) => (stdout + stderr).includes(said))!;
    const body = { state, reasons: [], grant: null };
    const { service, context } = await serviceWith({ begin: body, cancel: { ...body, state: 'done' } }, status);
    const flags = { service, ...(state === 'waiting' && { timeout: '1s' }) };
    const command = { kind: 'maintenance', step: 'begin', server: 'n2' } as const;
    expect(valueOf(await runMaintenanceCommand(command, flags, context))).toBe(code);
  });
});

describe("a wizard's JSON export from the third release is imported, and gives the same for other tools", () => {
  const linesOf = (text: string) => text.split('\n').map((line) => line.replaceAll(/\s+/g, ' ').replace(/ \\$/, ''));
  const expectExports = (kind: string, today: Record<string, { readonly text: string }>) => {
    for (const [ending, { text }] of Object.entries(today))
      expect(missing(linesOf(releasedText(`exports/${kind}.${ending}`).trimEnd()), linesOf(text)), ending).toEqual([]);
  };

  it('stream', () => {
    const { config } = valueOf(importConfig(releasedText('exports/stream.json'), 'stream'));
    expectExports('stream', { sh: natsStreamAdd(config), yaml: kubernetesStream(config), tf: terraformStream(config) });
  });

  it('consumer', () => {
    const { config } = valueOf(importConfig(releasedText('exports/consumer.json'), 'consumer'));
    expectExports('consumer', {
      sh: natsConsumerAdd('ORDERS', config),
      yaml: kubernetesConsumer('ORDERS', config),
      tf: terraformConsumer('ORDERS', config),
    });
  });
});

it('messages are saved with all the fields that the third release gave them', () => {
  const lines = releasedText('exports/messages.jsonl').trimEnd().split('\n');
  const first = JSON.parse(lines[0]!) as { time: string; subject: string; body: string };
  const message = {
    ...{ seq: 1, timeText: first.time, subject: first.subject, body: new TextEncoder().encode(first.body) },
    ...{ headers: { kind: 'read', fields: [] }, headerBlock: new Uint8Array() },
  };
  const written = new JsonWriter();
  writeMessageLine(written, message as never);
  expect(JSON.parse(Buffer.concat(written.pieces()).toString())).toMatchObject(first);
  const selection = { stream: 'ORDERS', filter: '', from: 1, to: 5, search: null };
  const summary = summaryLine(selection, { next: 6, messages: 5, expired: 0 } as never);
  expect(JSON.parse(summary)).toMatchObject(JSON.parse(lines.at(-1)!) as object);
});
