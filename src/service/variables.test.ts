import { expect, it } from 'vitest';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { readAccess } from './access/access-setup.ts';
import { readProxies } from './access/addresses.ts';
import { readClusters } from './clusters/read-clusters.ts';
import { doubtsAboutVariables, readCommandLine, withItsVariables } from './command-line.ts';
import { readMonitors } from './monitoring/read-monitors.ts';

it.each([
  ['', { CONCLAVE_LOG_FORMAT: 'json\r', CONCLAVE_URL: '' }, { 'log-format': 'json' }],
  ['', { CONCLAVE_ALLOW_HTTP: 'True', CONCLAVE_TLSFIRST: 'false' }, { 'allow-http': true }],
  ['', { CONCLAVE_MONITOR: 'a=n1,n2; b=n3\nc=n4;' }, { monitor: ['a=n1,n2', 'b=n3', 'c=n4'] }],
  ['--context c -s n2', { CONCLAVE_CONTEXT: 'a;b', CONCLAVE_SERVER: 'n1' }, { context: ['c'], server: 'n2' }],
  ['', { CONCLAVE_PORT: 'tcp://127.0.0.1:4280', CONCLAVE_VERSION: '0.2.0' }, {}],
  ['', { CONCLAVE_SERVICE: 'https://a.example', CONCLAVE_NAME: 'a', CONCLAVE_JSON: '1' }, {}],
  ['check', { CONCLAVE_SERVICE: 'a', CONCLAVE_TOKEN_FILE: 'b' }, { service: 'a', 'token-file': 'b' }],
  ['check --context b', { CONCLAVE_SERVICE: 'a' }, { context: ['b'] }],
  ['check --service a', { CONCLAVE_SERVER: 'n1', CONCLAVE_TOKEN_FILE: 'of-nats' }, { service: 'a' }],
])('"%s" with %j', (words, env, flags) => {
  expect(valueOf(readCommandLine(words.match(/\S+/g) ?? [], env)).flags).toEqual(flags);
});

it('refuses a switch that is neither on nor off', () => {
  expect(readCommandLine([], { CONCLAVE_ALLOW_HTTP: 'no' })).toHaveProperty(
    'error.problem',
    'CONCLAVE_ALLOW_HTTP must be true or false.',
  );
});

it.each([
  ['CONCLAVE_WEBHOOK', 'Did you mean CONCLAVE_WEBHOOK_URL?'],
  ['CONCLAVE_ADMIN_PASSWORD', 'Did you mean CONCLAVE_ADMIN_PASSWORD_FILE, which names a file?'],
  ['CONCLAVE_METRICS_TOKEN', 'Did you mean CONCLAVE_METRICS_TOKEN_FILE, which names a file?'],
  ['CONCLAVE_OIDC_CLIENT_SECRET', 'Did you mean CONCLAVE_OIDC_CLIENT_SECRET_FILE, which names a file?'],
  ['CONCLAVE_SERVERS', 'Did you mean CONCLAVE_SERVER?'],
  ['CONCLAVE_TLS_CA', 'Did you mean CONCLAVE_TLSCA?'],
  ['conclave_url', 'Did you mean CONCLAVE_URL?'],
  ['CONCLAVE_THEME', 'Each variable is named after an option of "conclave --help".'],
])('warns that %s is ignored, without its value', (name, advice) => {
  expect(doubtsAboutVariables({ [name]: 'hunter2' })).toEqual([
    `The variable ${name} is unknown, and is ignored. ${advice}`,
  ]);
});

it.each(['"4280"', "'/var/lib/conclave'", '“a”'])('warns of the quotes in %s', (value) => {
  expect(doubtsAboutVariables({ CONCLAVE_STATE: value })).toEqual([
    expect.stringMatching(/CONCLAVE_STATE is in quotes/),
  ]);
});

it('does not warn of its own variables, of empty ones, or of those of Kubernetes', () => {
  const own = {
    CONCLAVE_TOKEN: 'a',
    CONCLAVE_WEBHOOK_URL: 'a',
    CONCLAVE_WEBHOOK_AUTH: 'a',
    CONCLAVE_URL: 'a',
    CONCLAVE_X: '',
  };
  const links = ['SERVICE_HOST', 'SERVICE_PORT_HTTP', 'PORT', 'PORT_4280_TCP_ADDR', 'EU_SERVICE_PORT', 'EU_PORT'];
  const ofKubernetes = Object.fromEntries(links.map((name) => [`CONCLAVE_${name}`, 'tcp://10.0.0.1:4280']));
  expect(doubtsAboutVariables({ ...own, ...ofKubernetes, PATH: '"a"' })).toEqual([]);
});

function adviceFor(args: readonly string[], variables: NodeJS.ProcessEnv) {
  const env = { ...natsHome().env, ...variables };
  const quiet = { say: () => undefined, warn: () => undefined, explain: () => undefined };
  const line = readCommandLine(args, env);
  const results = line.ok
    ? [readAccess(line.value.flags, env, [], quiet), readClusters(line.value.flags, env, quiet)]
    : [line];
  return withItsVariables(results.find((result) => !result.ok)!.error, args, env).next;
}

it.each([
  ['CONCLAVE_PORT', '"4280"'],
  ['CONCLAVE_URL', 'https://wiki.example.com/conclave'],
  ['CONCLAVE_USER', 'deploy'],
  ['CONCLAVE_CREDS', '/no/such.creds'],
])('names %s if that is what stops the start', (name, value) => {
  expect(adviceFor([], { [name]: value, CONCLAVE_LOG_FORMAT: 'json' }).match(/(?<=the variable )\w+/g)).toEqual([name]);
});

it('does not blame a variable that an option replaces', () => {
  expect(adviceFor(['--port', 'x'], { CONCLAVE_PORT: '4280' })).not.toContain('CONCLAVE_PORT');
});

it('names the nearest option', () => {
  expect(readCommandLine(['--contxt', 'a'])).toHaveProperty(
    'error.next',
    expect.stringContaining('Did you mean --context?'),
  );
});

it.each(['n1:8222,n2:8222,', ',n1:8222,,n2:8222', 'n1:8222 n2:8222', 'n1:8222; n2:8222'])(
  'reads the list "%s"',
  (list) => {
    const { flags } = valueOf(
      readCommandLine(['--monitor', list, '--proxy-from', list.replaceAll(/n(\d):8222/g, '10.0.0.$1')]),
    );
    expect(valueOf(readMonitors(flags, [], null)).map(({ host }) => host)).toEqual(['n1', 'n2']);
    expect(valueOf(readProxies(flags['proxy-from']!)).rules).toHaveLength(2);
  },
);

it('refuses a list without an address', () => {
  expect([readMonitors({ monitor: [','] }, [], null).ok, readProxies([',']).ok]).toEqual([false, false]);
});
