import { expect, it } from 'vitest';
import { valueOf } from '../testing/nats-home';
import { readCommandLine } from './command-line';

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
