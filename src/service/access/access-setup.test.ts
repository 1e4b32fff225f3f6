import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '#testing/state-folder.ts';
import { readCommandLine } from '#service/command-line.ts';
import { readAccess } from './access-setup.ts';
import { siteOf } from './site.ts';

/** Only decides; nothing listens. `FILE` stands for an empty file. */
function read(words: string) {
  const file = join(temporaryFolder(), 'empty');
  writeFileSync(file, '');
  const line = readCommandLine(words === '' ? [] : words.replaceAll('FILE', file).split(' '));
  return line.ok ? readAccess(line.value.flags, {}, [], { warn: () => undefined }) : line;
}

const oidc = '--url https://a.example --auth-roles FILE --oidc-client-id a --oidc-issuer';
const proxy = '--auth-header X-User --auth-roles FILE --proxy-from';

describe('who can reach the service', () => {
  it.each([
    ['', '127.0.0.1', 'http://127.0.0.1:4280', true],
    ['--listen [::1]', '::1', 'http://[::1]:4280', true],
    ['--url http://localhost:9000/ --code-file FILE', '127.0.0.1', 'http://localhost:9000', true],
    ['--url HTTPS://A.example:443/b/ --auth-passwords FILE', '127.0.0.1', 'https://a.example/b', false],
    ['--url http://a.example --auth-tokens FILE --allow-http', '127.0.0.1', 'http://a.example', false],
    [
      `--listen 0.0.0.0 --url https://a.example ${proxy} 10.0.0.0/8 --allow-http`,
      '0.0.0.0',
      'https://a.example',
      false,
    ],
  ])('with "%s", it listens on %s and is opened as %s', (words, address, url, isLocal) => {
    const access = read(words);
    expect(access).toMatchObject({ value: { address, isLocal } });
    expect(access.ok && siteOf(access.value, 4280).url).toBe(url);
  });

  it.each([
    ['--listen 0.0.0.0', 'need a way to sign in'],
    ['--listen :: --allow-http --url http://localhost', 'need a way to sign in'],
    ['--listen ::ffff:10.0.0.1', 'need a way to sign in'],
    ['--url https://a.example --proxy-from 127.0.0.1', 'need a way to sign in'],
    ['--url https://127.0.0.1.example', 'need a way to sign in'],
    ['--listen 0.0.0.0 --auth-tokens FILE', 'must know the one address'],
    ['--url https://a.example --auth-tokens FILE --code-file FILE', '--code-file is only for this machine'],
    ['--url http://a.example --auth-passwords FILE', 'cross the network unencrypted'],
    ['--listen 10.0.0.1 --url https://a.example --auth-passwords FILE', 'reach the service unencrypted'],
    ['--url http://a.example --https-cert FILE --https-key FILE', 'needs an https:// address'],
    ['--url https://localhost --https-cert FILE --https-key FILE', 'no readable certificate'],
    ['--https-cert FILE', 'needs --https-key'],
    ['--listen 127.0.0.1:80', 'must be an IP address'],
    ['--url a.example', '--url must be'],
    ['--url https://me:s3cret@a.example', '--url must be'],
    ['--url https://a.example/#code=s3cret', '--url must be'],
    ['--url https://a.example/b;c', '--url must be'],
    ['--url http://0.0.0.0:4280', '--url must be'],
    ['--auth-header X-User --auth-roles FILE', 'needs --proxy-from'],
    ['--auth-header X-User --proxy-from ::1', 'needs --auth-roles'],
    ['--auth-header X-User: --auth-roles FILE --proxy-from ::1', "only a header's name"],
    [`${proxy} proxy.example`, 'not names'],
    [`${proxy} 10.0.0.0/33`, 'not names'],
    [`${proxy} 0.0.0.0/0`, 'includes every address'],
    [`${proxy} ::/0`, 'includes every address'],
    ['--listen 0.0.0.0 --url http://localhost --allow-http --admin-password-file FILE', 'No password'],
    ['--admin-password-file s3cret', 'does not name a readable file'],
    ['--oidc-client-id a', 'needs --oidc-issuer'],
    ['--auth-roles FILE', 'needs --auth-header or --oidc-issuer'],
    [`${oidc} http://id.example`, 'must be an https://'],
    [`${oidc} https://me:s3cret@id.example`, 'must be an https://'],
    [`${oidc} https://id.example/.well-known/openid-configuration`, 'must be an https://'],
    [`${oidc} https://id.example --oidc-ca FILE`, 'holds no certificate'],
    [`${oidc} https://id.example --oidc-client-secret-file s3cret`, 'does not name a readable file'],
    ['--auth-passwords FILE.missing', 'does not exist'],
  ])('"%s" is refused', (words, problem) => {
    const access = read(words);
    expect(access).toHaveProperty('error.problem', expect.stringContaining(problem));
    expect(JSON.stringify(access)).not.toContain('s3cret');
  });
});
