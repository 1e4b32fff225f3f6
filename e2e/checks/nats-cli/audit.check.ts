import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import * as v from 'valibot';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { request } from '#scripts/cluster/request.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { runConclave } from '#scripts/service/process.ts';
import { prepareBareServers } from '#testing/bare-server.ts';
import { reportDocument } from '#text/report/report-document.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';

/** For each check of the CLI that fails here: the finding that says the same, or the reason that the report gives. */
const counterparts: Readonly<Record<string, string>> = {
  CLUSTER_001: 'Uneven memory use',
  JETSTREAM_003: '"streamNearlyFull"',
  JETSTREAM_004: '"streamThreshold"',
  JETSTREAM_005: '"consumerThreshold"',
  META_001: '"metaOneShort"',
  SERVER_002: '"versionsDiffer"',
  SERVER_004: 'Slow consumers from before',
  SERVER_005: '"memoryStoreFull"',
  SERVER_008: '"certificateExpiring"',
};

const secret = `secret${randomBytes(8).toString('hex')}`;
const admin = { user: 'admin', password: secret };
const markup = `acme<img&src=x&onerror="alert('1')"<script`;

/** Four servers of two versions, one of them dead: open to anyone, nearly full, and with a certificate that expires. */
async function startBadCluster() {
  const [first, ...others] = await prepareBareServers('2.15', 4, afterServices);
  const servers = [first, ...others];
  const certificates = await makeCertificates(test.info().outputPath('tls'));
  const { certFile, keyFile } = await certificates.issue('soon', {
    notAfterDate: new Date(Date.now() + 2 * 86_400_000),
  });
  for (const server of servers) {
    if (server === others[0]) server.binary = (await ensureNatsServer({ line: '2.14' })).path;
    const text = server.config(`
      server_tags: ["acme:${server.place.name}", "<script>alert('acme')</script>"]
      server_metadata { registry: "https://deploy:${secret}@acme.example" }
      websocket { listen: "127.0.0.1:-1", tls { cert_file: "${certFile}", key_file: "${keyFile}" } }
      accounts { "$SYS" { users: [${JSON.stringify(admin)}] }, ACME { jetstream: enabled, users: [{ user: acme, password: ${secret} }] } }
      no_auth_user: acme`);
    await server.start(
      text
        .replace('server_name: ', '$&acme-')
        .replace('name: C', 'name: acme')
        .replace('store_dir', 'max_memory_store: 1000000, $&'),
    );
  }
  const ask = (subject: string, body: object) =>
    request(first.place.ports.client, { user: 'acme', password: secret }, subject, body);
  const create = (name: string, config: object) =>
    expect(async () => {
      const stream = { name, description: secret, placement: { tags: ['acme:n1'] }, ...config };
      expect(JSON.stringify(await ask(`$JS.API.STREAM.CREATE.${name}`, stream))).not.toContain('err_code');
    }).toPass();
  const monitored = (name: string, value: string) => ({
    'io.nats.monitor.enabled': 'true',
    [`io.nats.monitor.${name}`]: value,
    token: secret,
  });
  await create('ACME_FULL', { max_msgs: 20, discard: 'new' });
  await create('ACME_RING', { max_msgs: 10 });
  await create('ACME_MEMORY', { storage: 'memory' });
  await create(markup, { metadata: monitored('msgs-critical', '5') });
  await create('ACME_WIDE', { num_replicas: 4, placement: null });
  const config = {
    durable_name: 'acme-worker',
    ack_policy: 'explicit',
    metadata: monitored('unprocessed-critical', '5'),
  };
  await ask('$JS.API.CONSUMER.CREATE.ACME_FULL.acme-worker', { stream_name: 'ACME_FULL', config });
  for (let sent = 0; sent < 19; sent += 1)
    for (const stream of ['ACME_FULL', 'ACME_RING', 'ACME_MEMORY']) await ask(stream, { body: secret.padEnd(50_000) });
  const last = others.at(-1)?.process;
  if (last?.kill('SIGTERM')) await once(last, 'close');
  return `nats://127.0.0.1:${first.place.ports.client}`;
}

async function natsAudit(url: string) {
  const { path } = await ensureNatsCli();
  const { outputDir } = test.info();
  const options = {
    cwd: outputDir,
    env: { HOME: outputDir, NATS_URL: url, NATS_USER: admin.user, NATS_PASSWORD: admin.password },
  };
  const nats = (...args: string[]) => new Promise((resolve) => execFile(path, ['audit', ...args], options, resolve));
  await nats('gather', '--output=audit.zip', '--no-server-profiles');
  await nats('analyze', 'audit.zip', '--save=audit.json');
  const result = v.looseObject({ check: v.object({ code: v.string() }), outcome_string: v.string() });
  const { checks } = v.parse(
    v.object({ checks: v.array(result) }),
    JSON.parse(readFileSync(join(outputDir, 'audit.json'), 'utf8')),
  );
  return checks.filter(({ outcome_string: outcome }) => outcome === 'FAIL' || outcome === 'WARN');
}

test.afterEach(() => stopServices());

test('the report has what nats audit finds or says why not, and no secret, name or markup', async ({ page }) => {
  const url = await startBadCluster();
  const context = test.info().outputPath('context.json');
  writeFileSync(context, JSON.stringify({ url, ...admin }));
  const report = async (name: string, ...args: string[]) => {
    const file = test.info().outputPath(name);
    expect(await runConclave(['report', '--context', context, '--for', '3m', '-o', file, ...args])).toMatchObject({
      code: 0,
    });
    return readFileSync(file, 'utf8');
  };
  const [json, html, ...replaced] = await Promise.all([
    report('report.json'),
    report('report.html'),
    report('replaced.json', '--replace-names'),
    report('replaced.html', '--replace-names'),
  ]);

  const theirs = await natsAudit(url);
  for (const one of theirs) console.log(JSON.stringify(one));
  for (const { state, id, problems } of v.parse(reportDocument, JSON.parse(json)).items)
    console.log(state, id, problems.map(({ code }) => code).join(' '));
  expect(theirs.length).toBeGreaterThanOrEqual(6);
  expect(theirs.map(({ check }) => check.code).filter((code) => !json.includes(counterparts[code] ?? code))).toEqual(
    [],
  );
  for (const code of ['anonymousAccepted', 'noTls']) expect(json).toContain(code);

  expect([json, html, ...replaced].some((text) => text.includes(secret))).toBe(false);
  for (const text of replaced) expect(text).not.toMatch(/acme|127\.0\.0\.1/i);
  await page.goto(pathToFileURL(test.info().outputPath('report.html')).href);
  await expect(page.locator('script, img, a')).toHaveCount(0);
  for (const text of [markup, "<script>alert('acme')</script>"]) await expect(page.locator('body')).toContainText(text);
});
