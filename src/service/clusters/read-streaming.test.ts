import { expect, it, vi } from 'vitest';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { readCommandLine } from '#service/command-line.ts';
import { readClusters } from './read-clusters.ts';

function read(words: string) {
  const home = natsHome();
  for (const name of ['eu', 'us', 'old', 'shop']) home.context(name, { url: `nats://${name}:4222`, token: name });
  const { flags } = valueOf(readCommandLine(`--context eu ${words}`.split(' ')));
  return readClusters(flags, home.env, { say: vi.fn(), warn: vi.fn(), explain: vi.fn() });
}

const systemsOf = (words: string) => valueOf(read(words)).map(({ streaming }) => streaming.map(({ signIn }) => signIn));

it('needs no name for the options of a single system', () => {
  const monitors = '--streaming-monitor http://a:8222/,https://B:443 --streaming-monitor old=http://a:8222';
  expect(systemsOf(`--streaming-context old ${monitors} --streaming-cluster stan`)).toEqual([
    [
      {
        name: 'old',
        clusterId: 'stan',
        urls: ['nats://old:4222'],
        monitors: ['http://a:8222', 'https://b'],
        credentials: { kind: 'token', token: 'old' },
        inboxPrefix: null,
        jetStream: { domain: null, apiPrefix: null, eventPrefix: null },
      },
    ],
  ]);
});

it('gives each system to its own cluster, with its own options', () => {
  const contexts = '--context us --streaming-context us=old --streaming-context eu=shop';
  expect(systemsOf(`${contexts} --streaming-monitor old=http://a:8222 --streaming-cluster shop=s`)).toMatchObject([
    [{ name: 'shop', clusterId: 's', monitors: [] }],
    [{ name: 'old', clusterId: null, monitors: ['http://a:8222'] }],
  ]);
});

it.each([
  ['--streaming-monitor http://a:8222', '--streaming-monitor needs --streaming-context'],
  ['--streaming-cluster stan', '--streaming-cluster needs --streaming-context'],
  ['--streaming-context gone', 'There is no nats context "gone"'],
  ['--streaming-context nats://me:hunter2@old', 'takes a nats context, not a URL'],
  ['--streaming-context old --streaming-context old', 'would be called "old"'],
  ['--context us --streaming-context old', 'must say which one it belongs to'],
  ['--streaming-context old --streaming-context shop --streaming-cluster stan', 'does not name one of'],
  ['--streaming-context old --streaming-monitor odl=http://a:8222', 'does not name one of'],
  ['--streaming-context old --streaming-monitor a:8222', 'not the address of a monitoring port'],
  ['--streaming-context old --streaming-monitor http://a:8222/streaming', 'not the address of a monitoring port'],
  ['--streaming-context old --streaming-monitor http://me:hunter2@a:8222', 'not the address of a monitoring port'],
  ['--streaming-context old --streaming-cluster a.>', 'one cluster ID'],
  ['--streaming-context old --streaming-cluster a --streaming-cluster b', 'one cluster ID'],
])('refuses %s', (words, problem) => {
  const result = read(words);
  expect(result).toHaveProperty('error.problem', expect.stringContaining(problem));
  expect(JSON.stringify(result)).not.toContain('hunter2');
});
