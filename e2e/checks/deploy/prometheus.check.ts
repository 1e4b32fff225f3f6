/** Two instances on one cluster, with a real Prometheus and a real Alertmanager. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { AckPolicy } from 'nats.ws';
import { startAlertmanager } from '#scripts/alertmanager/server.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { ensureFromConda } from '#scripts/setup/conda.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { portForProgram, startProgram } from '#e2e/support/programs.ts';
import { afterServices, clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { startTwoAccounts } from '#e2e/support/two-accounts.ts';

interface Dashboard {
  readonly panels: readonly { readonly targets: readonly { readonly expr: string }[] }[];
  readonly templating: { readonly list: readonly { readonly query: string }[] };
}

const patient = { timeout: 180_000, intervals: [500] };
const token = 'token-of-this-test-run-for-metrics';

test.beforeAll(() => ensureFromConda('prometheus'));
test.afterEach(stopServices);

async function startPrometheus(folder: string, instances: readonly { readonly url: string }[]) {
  const address = `127.0.0.1:${await portForProgram()}`;
  const targets = instances.map(({ url }) => new URL(url).host);
  const config = {
    global: { scrape_interval: '2s', evaluation_interval: '2s' },
    rule_files: [resolve('deploy/prometheus/rules.yaml')],
    scrape_configs: [{ job_name: 'conclave', authorization: { credentials: token }, static_configs: [{ targets }] }],
  };
  writeFileSync(`${folder}/prometheus.yml`, JSON.stringify(config));
  startProgram('prometheus', [
    `--config.file=${folder}/prometheus.yml`,
    `--storage.tsdb.path=${folder}/series`,
    `--web.listen-address=${address}`,
  ]);
  await waitFor(async () => (await fetch(`http://${address}/-/ready`)).ok, { what: 'Prometheus' });
  const ask = async <Data>(path: string) =>
    ((await (await fetch(`http://${address}/api/v1/${path}`)).json()) as { data: Data }).data;
  return {
    rules: async () =>
      (await ask<{ groups: { rules: { query: string; health: string }[] }[] }>('rules')).groups.flatMap(
        ({ rules }) => rules,
      ),
    values: async (query: string) => {
      const { result } = await ask<{ result: { value: [number, string] }[] }>(
        `query?query=${encodeURIComponent(query)}`,
      );
      return result.map(({ value }) => Number(value[1]));
    },
  };
}

function dashboardQueries(): readonly string[] {
  const { panels, templating } = JSON.parse(readFileSync('deploy/prometheus/dashboard.json', 'utf8')) as Dashboard;
  const ofVariables = templating.list.flatMap(({ query }) => /^label_values\((.*), \w+\)$/.exec(query)?.[1] ?? []);
  const all = [...ofVariables, ...panels.flatMap(({ targets }) => targets.map(({ expr }) => expr))];
  return all.map((query) => query.replace('$__rate_interval', '1m').replaceAll(/\$\w+/g, '.*'));
}

test('every query has data, the rules fire, and one dead server gives one notification', async () => {
  const world = await startTwoAccounts(newestLine);
  afterServices(() => world.stop());
  await world.service.stop();
  const { cluster, clients } = world;
  const pager = await startReceiver();
  const alertmanager = await startAlertmanager(`${cluster.dir}/alertmanager`, pager.url);
  afterServices(() => Promise.all([alertmanager.dispose(), pager.close()]));
  writeFileSync(`${cluster.dir}/hook`, alertmanager.url);
  writeFileSync(`${cluster.dir}/token`, token);
  const args = [
    `--webhook-file=${cluster.dir}/hook`,
    '--webhook-format=alertmanager',
    `--metrics-token-file=${cluster.dir}/token`,
    '--metrics-series=1000',
  ];
  const through = (...names: string[]) =>
    startService({ urls: names.map((name) => clientUrl(cluster.server(name))), login: cluster.logins.admin, args });
  // One of them loses its own server.
  const instances = [await through('n1'), await through('n3', 'n2')];
  const { values, rules } = await startPrometheus(cluster.dir, instances);

  const manager = await clients.app.jetstreamManager();
  await manager.consumers.add('shared', { durable_name: 'sl"ow', ack_policy: AckPolicy.Explicit });
  for (let n = 0; n < 7; n += 1) await clients.app.jetstream().publish('shared.a');
  const ofConsumer = (name: string) => () => values(`conclave_consumer_${name}{consumer='sl"ow'}`);
  await expect.poll(ofConsumer('unprocessed_messages'), patient).toEqual([7, 7]);
  await expect.poll(ofConsumer('removed_unread_total'), patient).toEqual([0, 0]);
  await manager.streams.purge('shared');
  await expect.poll(ofConsumer('removed_unread_total'), patient).toEqual([7, 7]);
  await expect
    .poll(() => values(`ALERTS{alertname="NatsMessagesRemovedUnread", consumer='sl"ow'}`), patient)
    .toEqual([1]);
  for (const query of dashboardQueries())
    await expect.poll(() => values(query), { ...patient, message: query }).not.toEqual([]);

  await cluster.kill('n3');
  // The second is the repetition a minute later, by when a duplicate would have been sent.
  await expect
    .poll(() => values('count(conclave_webhook_attempts_total{result="success"} >= 2)'), patient)
    .toEqual([2]);
  expect(await alertmanager.alerts()).toHaveLength(1);
  const paged = () => pager.accepted().map(({ status }) => status);
  expect(paged()).toEqual(['firing']);
  expect(await values('ALERTS{alertname=~"Nats.*Incident", code="serverSilent"}')).toEqual([1]);
  const loaded = await rules();
  expect(new Set(loaded.map(({ health }) => health))).toEqual(new Set(['ok']));
  for (const name of loaded.flatMap(({ query }) => query.match(/conclave_\w+/g) ?? []))
    expect(await values(name), name).not.toEqual([]);

  await cluster.start('n3');
  for (const instance of instances)
    await expect.poll(() => instance.output(), patient).toContain('Resolved: n3 is not responding');
  await expect.poll(paged, patient).toEqual(['firing', 'resolved']);
});
