import { expect, it } from 'vitest';
import { recordingTerminal } from '#testing/monitored-cluster.ts';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { readClusters } from '#service/clusters/read-clusters.ts';
import { stateFolderOf } from '#service/open-address.ts';
import { defaultStateFolder } from '#service/state/state-folder.ts';
import { readMonitors } from './read-monitors.ts';

it.each([
  ['n1', 'http://n1:8222'],
  ['[::1]', 'http://[::1]:8222'],
  ['n1:80/nats/', 'http://n1:80/nats'],
  ['https://n1/nats/varz', 'https://n1:443/nats'],
])('reads %s as %s', (text, url) => {
  expect(valueOf(readMonitors({ monitor: [`${text}, ${text}`] }, [], null))).toMatchObject([{ url }]);
});

it.each(['ada:secret@n1:8222', 'n1:8222?secret', 'nats://n1', ',', 'secret=n1'])(
  'refuses %s without quoting it',
  (text) => {
    const read = readMonitors({ monitor: [text] }, ['prod'], 'prod');
    expect(read.ok).toBe(false);
    expect(JSON.stringify(read)).not.toContain('secret');
  },
);

it('gives each cluster its own ports', () => {
  const read = (...monitor: string[]) => readMonitors({ monitor }, ['a', 'b'], 'b');
  expect(valueOf(read('a=n1', 'b=n2', 'b=n3')).map(({ host }) => host)).toEqual(['n2', 'n3']);
  expect(read('n1').ok).toBe(false);
});

it('alone, ignores the selected context and is named after the first address', () => {
  const { env, context, write } = natsHome();
  context('prod', { url: 'other' });
  write('.config/nats/context.txt', 'prod');
  const flags = { monitor: ['n1,n2'] };
  expect(valueOf(readClusters(flags, env, recordingTerminal().terminal))).toMatchObject([
    { label: 'n1_8222', hasUser: false },
  ]);
  expect(valueOf(stateFolderOf(flags, env))).toBe(defaultStateFolder('n1_8222', env));
});
