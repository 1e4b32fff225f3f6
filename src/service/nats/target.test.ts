import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { newUser } from '#testing/user-credentials.ts';
import { resolveAccountTarget, resolveTarget, targetName, type TargetFlags } from './target.ts';

const admin = { url: 'nats://n1:4222', user: 'admin', password: 'hunter2' };
const utf16 = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le');
const signIn = (flags: TargetFlags, env: NodeJS.ProcessEnv) => valueOf(resolveTarget(flags, env)).signIn;

function failure(flags: TargetFlags, env: NodeJS.ProcessEnv): string {
  const resolved = resolveTarget(flags, env);
  if (resolved.ok) throw new Error('resolved');
  const text = `${resolved.error.problem} ${resolved.error.next}`;
  expect(text).not.toContain('hunter2');
  return text;
}

describe('which context counts', () => {
  it('is the flag, then NATS_CONTEXT, then the selected one', () => {
    const { env, context, write } = natsHome();
    for (const name of ['a', 'b', 'c']) context(name, admin);
    write('.config/nats/context.txt', '\uFEFFa\r\n');
    expect(valueOf(targetName({}, env))).toBe('a');
    expect(valueOf(targetName({}, { ...env, NATS_CONTEXT: 'b' }))).toBe('b');
    expect(valueOf(targetName({ context: 'c' }, { ...env, NATS_CONTEXT: 'b' }))).toBe('c');
  });

  it('is found under XDG_CONFIG_HOME or by its path, also in UTF-16', () => {
    const { dir, env, write } = natsHome();
    const path = write('xdg/nats/context/prod.json', utf16(JSON.stringify(admin)));
    expect(signIn({ context: 'prod' }, { ...env, XDG_CONFIG_HOME: join(dir, 'xdg') }).urls).toEqual([admin.url]);
    expect(valueOf(resolveTarget({ context: path }, env)).name).toBe('prod');
  });

  it('is none if only a server is given', () => {
    const { env, context, write } = natsHome();
    context('prod', admin);
    write('.config/nats/context.txt', 'prod');
    expect(signIn({ server: 'other' }, { ...env, NATS_CONTEXT: 'prod' }).credentials).toEqual({ kind: 'anonymous' });
    expect(signIn({}, { ...env, NATS_URL: 'other' }).credentials).toEqual({ kind: 'anonymous' });
    expect(signIn({ server: 'other', context: 'prod' }, env).credentials).toMatchObject({ user: 'admin' });
    expect(valueOf(targetName({ server: '[::1]:4333,n2' }, env))).toBe('--1_4333');
  });

  it('is none if none is selected, and the server is then the local one', () => {
    const { env, context } = natsHome();
    context('prod', admin);
    const name = valueOf(targetName({ server: '127.0.0.1:4222' }, env));
    expect(valueOf(targetName({}, env))).toBe(name);
    expect(valueOf(resolveTarget({}, env))).toMatchObject({
      name,
      hasContext: false,
      signIn: { urls: ['nats://127.0.0.1:4222'], credentials: { kind: 'anonymous' } },
    });
  });

  it('is explained if it does not exist', () => {
    const { env, context, write } = natsHome();
    write('.config/nats/context.txt', 'gone');
    expect(failure({}, env)).toMatch(/no nats context "gone".*nats context add/);
    for (const name of ['prod', 'dev']) context(name, admin);
    expect(failure({ context: '../prod' }, env)).toMatch(/no nats context "..\/prod".*dev, prod/);
    expect(failure({ context: 'nats://a:hunter2@n1' }, env)).toContain('Use --server');
  });
});

describe('the settings', () => {
  it('normalise the URLs and move the credentials out of them', () => {
    const url = 'N1, tls://ada:p%40s:s@n2:5222/,::1,wss://n3/nats';
    expect(natsHome().target({ url, inbox_prefix: '_INBOX_ada', jetstream_domain: 'hub' })).toMatchObject({
      domain: 'hub',
      signIn: {
        urls: ['nats://n1:4222', 'tls://n2:5222', 'nats://[::1]:4222', 'wss://n3:443/nats'],
        credentials: { kind: 'password', user: 'ada', password: 'p@s:s' },
        inboxPrefix: '_INBOX_ada',
      },
    });
  });

  it('take flags over variables over the context, but for an account only the context', async () => {
    const { env: home, context, write } = natsHome();
    context('prod', admin);
    const env = { ...home, NATS_CONTEXT: 'prod', NATS_PASSWORD: 'variable' };
    expect(signIn({}, env).credentials).toMatchObject({ user: 'admin', password: 'variable' });
    const file = write('password', utf16(' filé \r\n'));
    expect(signIn({ 'password-file': file }, env).credentials).toMatchObject({ password: ' filé ' });
    expect(signIn({ creds: write('creds', (await newUser()).file) }, env).credentials.kind).toBe('creds');
    expect(signIn({}, { ...home, NATS_URL: 'n1', NATS_USER: 't' }).credentials).toEqual({ kind: 'token', token: 't' });
    expect(valueOf(resolveAccountTarget('prod', env)).signIn.credentials).toMatchObject({ password: 'hunter2' });
  });

  it('follow paths and references', async () => {
    const { env, context, write } = natsHome();
    const { file, jwt, seed } = await newUser();
    write('keys/sys.creds', utf16(file.replaceAll('\n', '\r\n')));
    const credentials = (fields: object) => {
      context('prod', fields);
      return signIn({ context: 'prod' }, { ...env, FOLDER: 'keys', SEED: seed }).credentials;
    };
    for (const fields of [
      { creds: '~/${FOLDER}/sys.creds' },
      { creds: 'file://$HOME/keys/sys.creds' },
      { creds: `data:;base64,${btoa(file)}` },
      { user_jwt: jwt, user_seed: 'env://SEED' },
    ]) {
      expect(credentials(fields)).toEqual({ kind: 'creds', text: `${jwt}\n${seed}` });
    }
    expect(credentials({ nkey: 'env://SEED' })).toEqual({ kind: 'nkey', seed });
    expect(credentials({ user_jwt: write('jwt', `${jwt}\n`) })).toEqual({ kind: 'jwt', jwt });
  });

  it('send a token beside any other way to sign in', async () => {
    const { env, target, write } = natsHome();
    const { file, seed } = await newUser();
    const extra = { kind: 'token', token: 't' };
    for (const fields of [admin, { creds: write('creds', file) }, { nkey: write('nkey', seed) }]) {
      expect(target({ ...fields, token: 'saved' }).notes).toEqual([]);
      expect(signIn({ context: 'prod', 'token-file': write('token', 't') }, env).credentials).toMatchObject({ extra });
    }
  });

  it.each([
    ['jetstream_api_prefix', 'js-api-prefix', 'a.*', 'API prefix "a.*" is not a subject'],
    ['jetstream_event_prefix', 'js-event-prefix', 'a b', 'event prefix "a b" is not a subject'],
    ['jetstream_domain', 'js-domain', 'a.b', '"a.b" is not the name of a JetStream domain'],
  ])('warn of a malformed %s in a context, and refuse it as --%s', (field, flag, value, message) => {
    const { env, target } = natsHome();
    const { notes, signIn: read } = target({ ...admin, [field]: value });
    expect(notes).toEqual([expect.stringContaining(message)]);
    expect(read.jetStream).toEqual({ domain: null, apiPrefix: null, eventPrefix: null });
    expect(failure({ server: 'n1', [flag]: value }, env)).toContain(message);
  });

  it('say where JetStream is, and prefer a domain to an API prefix', () => {
    const { env, target } = natsHome();
    expect(target(admin).signIn.jetStream).toEqual({ domain: null, apiPrefix: null, eventPrefix: null });
    const saved = target({ jetstream_api_prefix: 'JS.a.API.', jetstream_event_prefix: 'JS.a.EVENT' });
    expect(saved.signIn.jetStream).toEqual({ domain: null, apiPrefix: 'JS.a.API', eventPrefix: 'JS.a.EVENT' });
    expect(saved.notes).toEqual([]);
    const flags = { context: 'prod', 'js-api-prefix': 'b', 'js-event-prefix': 'c' };
    expect(signIn(flags, env).jetStream).toEqual({ domain: null, apiPrefix: 'b', eventPrefix: 'c' });
    expect(valueOf(resolveTarget({ ...flags, 'js-domain': 'hub' }, env))).toMatchObject({
      domain: 'hub',
      signIn: { jetStream: { domain: 'hub', apiPrefix: null, eventPrefix: 'c' } },
      notes: [expect.stringContaining('API prefix is ignored')],
    });
  });

  it('say what is ignored', () => {
    const { env, target } = natsHome();
    expect(target({ ...admin, creds: 'x', windows_cert_store: 'user' }).notes.join()).toMatch(
      /creds is ignored.*Windows/,
    );
    const inUrl = target({ url: 'ada:@n1', nkey: 'x', token: 't' });
    expect(inUrl.signIn.credentials).toEqual({ kind: 'password', user: 'ada', password: '' });
    expect(inUrl.notes.join()).toMatch(/nkey is ignored, because the URL.*token is ignored/);
    const overridden = valueOf(resolveTarget({ user: 'bo' }, { ...env, NATS_URL: 'a:b@n1', NATS_PASSWORD: 'p' }));
    expect(overridden.signIn.credentials).toEqual({ kind: 'password', user: 'bo', password: 'p' });
    expect(overridden.notes.join()).toContain('user in the URL is ignored');
  });

  it.each([
    ['\n{\n"password": "hunter2",\n}', 'has a trailing comma in line 3'],
    ['{\n"url": "nats://n1"\n// hunter2\n}', 'has a comment in line 3'],
    ['{\n\n# hunter2\n}', 'has a comment in line 3'],
    ['{\n"password": hunter2}', 'has a syntax error in line 2, column 13'],
    ['["hunter2"]', 'is not a JSON object'],
    [' \n', 'is empty'],
  ])('say where a context is broken, without quoting it (case %#)', (text, message) => {
    const { env, write } = natsHome();
    expect(failure({ context: write('a.json', text) }, env)).toContain(message);
  });

  it.each([
    [{ nsc: 'nsc://op/SYS/sys' }, 'from nsc'],
    [{ socks_proxy: 'socks5://a:hunter2@proxy' }, 'SOCKS'],
    [{ user: 'a', password: 'op://vault/item' }, 'refers to op://'],
    [{ token: 'env://MISSING' }, 'MISSING is not set'],
    [{ creds: '$MISSING/x' }, '$MISSING/x does not exist'],
    [{ creds: '~' }, 'is a folder'],
    [{ creds: '~/huge' }, 'larger than 1 MiB'],
    [{ creds: '~/text' }, 'contains no credentials'],
    [{ token: 'file://~/empty' }, 'is empty'],
    [{ nkey: `hunter2SU${'A'.repeat(56)}` }, 'a key instead of the path'],
    [{ url: 'n1,http://a:hunter2@n2' }, 'URL 2 of the context "prod"'],
    [{ url: 'nats://a:hunter2' }, 'URL 1'],
    [{ url: 'a:hunter2@n1,b:c@n2' }, 'different credentials'],
    [{ inbox_prefix: '_INBOX_a.>' }, 'not a subject'],
    [{ nkey: `data:;base64,${btoa('SUPQ2'.padEnd(61, 'A'))}` }, 'ML-DSA'],
    [{ password: ['hunter2'] }, 'wrong type in "password"'],
    [{ cert: '~/text' }, 'without its key'],
    [{ ca: '~/text' }, 'no readable certificate'],
  ])('cannot be %j', (fields, message) => {
    const { env, context, write } = natsHome();
    context('prod', fields);
    write('huge', Buffer.alloc(1024 * 1024 + 1));
    write('text', 'hunter2');
    write('empty', '\n');
    expect(failure({ context: 'prod' }, env)).toContain(message);
  });

  it('take no secrets from arguments', () => {
    const { env } = natsHome();
    expect(failure({ server: 'nats://hunter2@n1' }, env)).toContain('--password-file');
    expect(failure({ server: 'n1', user: 'hunter2' }, env)).toContain('without a password');
  });

  it('are read again, unless the context has moved to other servers', () => {
    const { context, target } = natsHome();
    const { read } = target(admin);
    context('prod', { ...admin, password: 'new' });
    expect(valueOf(read()).credentials).toMatchObject({ password: 'new' });
    context('prod', { ...admin, url: 'elsewhere' });
    expect(read()).toMatchObject({ error: { problem: 'The context "prod" now names other servers.' } });
  });
});

it('reads certificates and keys as people have them', async () => {
  const { dir, env, write } = natsHome();
  const { client, server } = await makeCertificates(dir);
  const [cert, pem] = [readFileSync(client.certFile, 'utf8'), readFileSync(client.keyFile, 'utf8')];
  const key = createPrivateKey(pem);
  const flags = (tlscert: string, tlskey: string) => ({ server: 'n1', tlscert, tlskey });
  const both = write('both', utf16(`${pem}\n${cert}`.replaceAll('\n', '\r\n')));
  const der = flags(
    write('c.der', new X509Certificate(cert).raw),
    write('k.der', key.export({ type: 'sec1', format: 'der' })),
  );
  for (const given of [flags(both, both), der]) {
    expect(valueOf(valueOf(resolveTarget(given, env)).read()).tls.certificate?.subject).toBe('CN=client');
  }
  const encrypted = write(
    'encrypted',
    key.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'x' }),
  );
  expect(failure(flags(client.certFile, encrypted), env)).toContain('is encrypted');
  expect(failure(flags(client.certFile, server.keyFile), env)).toContain('does not belong');
  expect(failure(flags(client.certFile, client.certFile), env)).toContain('no readable private key');
});
