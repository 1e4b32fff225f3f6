import { describe, expect, it } from 'vitest';
import type { Result } from '#lib/result.ts';
import { natsHome } from '#testing/nats-home.ts';
import { tokenPrefix, tokensFile } from './access/credentials.ts';
import { readEntryFile } from './access/entry-file.ts';
import { checkPassword } from './access/password-prompt.ts';
import { serviceClient } from './api/client.ts';
import type { StartFailure } from './failure.ts';
import { readContext, selectedContext } from './nats/contexts.ts';
import { resolveTarget } from './nats/target.ts';
import { readChain, readKey } from './nats/tls-files.ts';
import { readSecretFile } from './read-secret.ts';
import { readConfigFile, readStandingCode } from './settings.ts';

type Read = (path: string, env: NodeJS.ProcessEnv) => Result<unknown, StartFailure>;

const code = 'hunter2'.repeat(6);
const littleEndian = (text: string) => Buffer.from(text, 'utf16le');
const bigEndian = (text: string) => littleEndian(text).swap16();
const refusal = (read: ReturnType<Read>) => (read.ok ? 'accepted' : `${read.error.problem} ${read.error.next}`);
const password: Read = (path, env) => resolveTarget({ server: 'n1', user: 'ada', 'password-file': path }, env);
const secret: Read = (path) => readSecretFile(path, 'admin-password-file');
const pemFiles: [string, Read][] = [
  ['a certificate', (path) => readChain(path, 'certificate')],
  ['a key', readKey],
  ['a CA', (tlsca) => serviceClient({ service: 'https://127.0.0.1', tlsca }, { CONCLAVE_TOKEN: `${tokenPrefix}a` })],
];

describe.each([
  ['little-endian', littleEndian],
  ['big-endian', bigEndian],
])('UTF-16, %s,', (_, encode) => {
  it.each<[string, string, Read]>([
    ['a secret', `${code}\r\n`, secret],
    ['a password for NATS', `${code}\r\n`, password],
    ['a code', `${code}\r\n`, (path) => readStandingCode(path)],
    ['a context', '{\r\n"url": "n1"}', (path) => readContext({ name: 'a', path })],
    ['the selected context', '\r\n', (_path, env) => selectedContext(env)],
    ['config.json', '{\r\n}', (path) => readConfigFile(path, () => undefined)],
    ['a file of tokens', '# none\r\n', (path) => readEntryFile(path, tokensFile)],
  ])('is read as %s only with a byte order mark', (_what, text, read) => {
    const { env, write } = natsHome();
    const given = (content: string) => refusal(read(write('.config/nats/context.txt', encode(content)), env));
    expect(given(`\ufeff${text}`)).toBe('accepted');
    expect(given(text)).toContain('byte order mark');
    expect(given(text)).not.toContain('hunter2');
  });

  it.each(pemFiles)('is named as the cause if %s has no byte order mark', (_what, read) => {
    const pem = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';
    const { env, write } = natsHome();
    expect(refusal(read(write('pem', encode(pem)), env))).toContain('byte order mark');
  });
});

it.each(pemFiles)('the encoding is not blamed if %s is refused for its content', (_what, read) => {
  const { env, write } = natsHome();
  const other = '-----BEGIN PUBLIC KEY-----\n';
  for (const content of ['', other, littleEndian(`\ufeff${other}`), Buffer.from([0x30, 0x82, 0, 1, 0])])
    expect(refusal(read(write('pem', content), env))).toMatch(/^(?!.*UTF).* no .*(certificate|key)/);
});

it.each<[string, Read]>([
  ['a secret', secret],
  ['a password for NATS', password],
  [
    'an embedded password',
    (_path, env) =>
      resolveTarget({ server: 'n1', user: 'ada' }, { ...env, NATS_PASSWORD: `data:;base64,${btoa('café au lait')}` }),
  ],
])('invalid bytes in %s are refused, not replaced', (_what, read) => {
  const { env, write } = natsHome();
  expect(refusal(read(write('secret', Buffer.from('café au lait', 'latin1')), env))).toContain('UTF-8');
});

it('a password that a terminal sends in Latin-1 is refused', () => {
  expect(refusal(checkPassword(Buffer.from('a very grün password', 'latin1').toString()))).toContain('not UTF-8');
});
