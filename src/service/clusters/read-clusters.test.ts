import { describe, expect, it, vi } from 'vitest';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { readCommandLine } from '#service/command-line.ts';
import { readClusters } from './read-clusters.ts';

function aHome() {
  const home = natsHome();
  const user = (host: string, name = 'admin') => ({
    url: `nats://${host}:4222`,
    user: name,
    password: `hunter2-${host}`,
  });
  for (const name of ['eu', 'us', 'a=b']) home.context(name, user(name.replace('=', '')));
  home.context('eu-app', user('eu', 'app'));
  const files = ['one', 'two'].map((host) => home.write(`${host}/sys.json`, JSON.stringify(user(host))));
  const read = (words: string, variables: NodeJS.ProcessEnv = {}) => {
    const { flags } = valueOf(readCommandLine(words.split(' ')));
    return readClusters(flags, { ...home.env, ...variables }, { say: vi.fn(), warn: vi.fn(), explain: vi.fn() });
  };
  return { ...home, files, read };
}

describe('several contexts', () => {
  it('each get their own credentials, accounts and settings', () => {
    const { read, write } = aHome();
    const [all, own] = ['ALL', 'OWN'].map((name) =>
      write(name, JSON.stringify({ accountPrefix: `${name}.{account}` })),
    );
    const clusters = valueOf(
      read(`--context eu --context us --account-context eu=eu-app --config us=${own!} --config ${all!}`),
    );
    expect(
      clusters.map(({ id, target, accounts, settings }) => [
        id,
        target.signIn.credentials,
        accounts.map(({ name }) => name),
        settings.accountPrefix,
      ]),
    ).toEqual([
      ['eu', expect.objectContaining({ password: 'hunter2-eu' }), ['eu-app'], 'ALL.{account}'],
      ['us', expect.objectContaining({ password: 'hunter2-us' }), [], 'OWN.{account}'],
    ]);
  });

  it('need a label if their files have one name', () => {
    const { read, files } = aHome();
    expect(read(`--context ${files[0]!} --context ${files[1]!}`)).toHaveProperty(
      'error.problem',
      'Two clusters would be called "sys".',
    );
    const clusters = valueOf(read(`--context ${files[0]!} --context 東京=${files[1]!} --context a=b`));
    expect(clusters.map(({ label }) => label)).toEqual(['sys', '東京', 'a=b']);
    for (const { id } of clusters) expect(encodeURIComponent(id)).toBe(id);
  });

  it.each([
    ['--context eu', {}, 'The context "eu" is given twice.'],
    ['--context eu-app', {}, 'The contexts "eu" and "eu-app" name the same server.'],
    ['--server nats://other', {}, '--server cannot be used with several contexts'],
    ['--creds sys.creds', {}, '--creds cannot be used with several contexts'],
    ['--port 1', { NATS_TOKEN: 'hunter2' }, 'NATS_TOKEN cannot be set with several contexts'],
    ['--port 1', { NATS_URL: 'nats://other' }, 'NATS_URL cannot be set with several contexts'],
    ['--account-context eu-app', {}, 'each --account-context must say which one it belongs to'],
    ['--account-context asia=eu-app', {}, 'each --account-context must say which one it belongs to'],
    ['--account-context us=eu-app', {}, 'The account context "eu-app" of "us" names a server of "eu".'],
    ['--config asia=a.json --config b.json', {}, '--config is given twice'],
    [Array(9).fill('--context eu').join(' '), {}, 'at most 10 clusters'],
  ])('are refused with %s and %j', (words, variables, problem) => {
    const result = aHome().read(`--context eu --context us ${words}`, variables);
    expect(result).toHaveProperty('error.problem', expect.stringContaining(problem));
    expect(JSON.stringify(result)).not.toContain('hunter2');
  });
});

it('a single context still takes variables, and accounts without a label', () => {
  const [only] = valueOf(aHome().read('--context eu --account-context eu-app', { NATS_TOKEN: 'token' }));
  expect([only.target.signIn.credentials, only.accounts.length]).toEqual([
    expect.objectContaining({ extra: { kind: 'token', token: 'token' } }),
    1,
  ]);
});
