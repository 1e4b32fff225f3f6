// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it, onTestFinished } from 'vitest';
import { shardName } from '#scripts/demo/realistic.ts';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { realisticCluster } from '#testing/scripted-server/realistic-cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const stream = `streams/%24G/${shardName('ORDER_FULFILLMENT', 0)}`;

/** The texts on the page that say that there is nothing. */
function denials(): readonly string[] {
  const texts = [...document.querySelectorAll('main :is(p, span, h1, h2, h3, td, div):not(:has(*))')];
  return texts
    .map((one) => one.textContent)
    .filter((text) => /^(No(?! response)|Nothing|None|There (is|are) no)\b|^0 [a-z]{4}|not found/.test(text));
}

it.each([
  'overview',
  'servers',
  'servers/nats-production-eu-central-1-0',
  'streams?filter=DLQ',
  stream,
  `${stream}/consumers`,
  `${stream}/replicas?lag=shown`,
  `${stream}/consumers/commerce-analytics-warehouse-exporter`,
  'consumers?filter=exporter',
  'kv',
  'clients',
  'accounts',
  'accounts/%24G',
  'access',
  'placement?view=table&filter=DLQ',
  'placement?view=zones',
  'lag',
  'meta',
  'topology',
  'topology?view=flows',
  'what-if',
  'what-if?servers=nats-production-eu-central-1-0',
  'activity',
])('%s never says that there is nothing while it is loading', async (path) => {
  const said = new Set<string>();
  const observer = new MutationObserver(() => denials().forEach((text) => said.add(text)));
  observer.observe(document.body, { childList: true, subtree: true, characterData: true });
  onTestFinished(() => observer.disconnect());
  const cluster = realisticCluster();
  for (const id of cluster.streams.keys()) if (!/ORDER.*(_00|DLQ)$|sessions/.test(id)) cluster.streams.delete(id);
  const [copied, copier] = cluster.streams.values();
  copier!.sources = [{ name: copied!.name, active: 1e8 }];
  let isSlow = true;
  const { delayLink } = await openConsole(code, cluster, path, (subject, json) =>
    isSlow && subject.endsWith('JSZ') && JSON.stringify(json).includes('stream_detail') ? null : json,
  );
  delayLink(100);
  for (let step = 0; step < 10; step += 1) await pass(100);
  isSlow = false;
  for (let step = 0; step < 110; step += 1) await pass(100);
  const lasting = denials();
  expect([...said].filter((text) => !lasting.includes(text))).toEqual([]);
});

it.each(['streams', 'kv', 'consumers'])('the count of %s is marked until all accounts are read', async (path) => {
  // With this many replicas, the accounts are read one by one.
  const cluster = generateCluster({
    servers: 3,
    streams: 1010,
    r3Share: 1,
    consumersPerStream: 0,
    accounts: ['LARGE'],
  });
  Object.assign(cluster, { accounts: ['APP', 'LARGE'] });
  addStream(cluster, 'APP', 'KV_settings', ['n1']).consumers = ['watcher'];
  let isSlow = true;
  await openConsole(code, cluster, path, (_, json) =>
    isSlow && JSON.stringify(json).includes('stream-00') ? null : json,
  );
  await until(() => screen.getByText('More are loading'));
  isSlow = false;
  await until(() => expect(screen.queryByText('More are loading')).toBeNull());
});
