import { beforeAll, describe, expect, it } from 'vitest';
import { credentialsFile, newUser } from '#testing/user-credentials.ts';
import { isPublicKey } from './account-route.ts';
import { maxCredentialsLength, readCredentials } from './read-credentials.ts';
import { userClaims, userKeys } from './user-keys.ts';

let ada: Awaited<ReturnType<typeof newUser>>;
beforeAll(async () => void (ada = await newUser()));

const context = (fields: object) =>
  JSON.stringify({ description: 'Production', url: 'nats://n1:4222', ...fields }, null, 2);
const embedded = (text: string) => `data:;base64,${btoa(text)}`;

describe('a user JWT and seed', () => {
  it.each<[string, (file: string) => string]>([
    ['as it was written', (file) => file],
    ['with Windows line endings', (file) => file.replaceAll('\n', '\r\n')],
    ['with a byte order mark', (file) => `\ufeff${file}`],
    [
      'from the first to the last marker, without a final newline',
      (file) => file.slice(0, file.lastIndexOf('------') + 6),
    ],
    ['without the text between the two blocks', (file) => file.replace(/\*{5}[^]*secrets\.\n/, '')],
    ['of the JWT and the seed alone', () => `${ada.jwt}\n${ada.seed}`],
    ['with other text around it', (file) => `Hello!\n\nHere you are:\n${file}\nBest regards`],
    ['indented, as in a manifest', (file) => file.replaceAll(/^/gm, '    ')],
    ['without newlines, as pasted into a single-line field', (file) => file.replaceAll('\n', '')],
  ])('are found in a credentials file %s', (_, copied) => {
    const { jwt, seed, file } = ada;
    expect(readCredentials(copied(file))).toEqual({ ok: true, value: { kind: 'creds', text: `${jwt}\n${seed}` } });
    expect(userKeys(copied(file))).toEqual({ jwt, seed });
  });

  it('yield the user, account and expiry', () => {
    expect(userClaims(ada.jwt)).toEqual({
      user: 'ada',
      account: ada.account,
      expires: null,
      issued: expect.any(Number) as number,
    });
    for (const none of ['', 'a.b', 'a.b.c', `a.${btoa('[]')}.c`]) expect(userClaims(none)).toBeNull();
  });
});

describe('credentials', () => {
  it('are read from a bare seed, with or without the public key that nk appends', () => {
    for (const text of [ada.seed, `${ada.seed}\nUABC\n`])
      expect(readCredentials(text)).toEqual({ ok: true, value: { kind: 'nkey', seed: ada.seed } });
  });

  it('are read from a nats CLI context', () => {
    const { jwt, seed, file } = ada;
    const creds = { kind: 'creds', text: `${jwt}\n${seed}` };
    for (const [fields, login] of [
      [
        { user: 'ada', password: 'p', creds: '' },
        { kind: 'password', user: 'ada', password: 'p' },
      ],
      [
        { url: 'nats://n1, nats://ada:p%40s@n2', token: 't' },
        { kind: 'password', user: 'ada', password: 'p@s' },
      ],
      [
        { creds: embedded(file), token: 't' },
        { ...creds, extra: { kind: 'token', token: 't' } },
      ],
      [{ token: 't' }, { kind: 'token', token: 't' }],
      [{ user_jwt: jwt, user_seed: seed }, creds],
      [{ user_jwt: jwt }, { kind: 'jwt', jwt }],
      [{ creds: embedded(file) }, creds],
      [{ nkey: embedded(seed) }, { kind: 'nkey', seed }],
    ] as const)
      expect(readCredentials(context(fields))).toEqual({ ok: true, value: login });
  });

  it('are rejected, with their location, when a context only references them', () => {
    for (const [fields, place] of [
      [{ creds: '/home/ada/sys.creds' }, '/home/ada/sys.creds'],
      [{ nkey: '~/ada.nk' }, '~/ada.nk'],
      [{ user: 'ada', password: 'op://vault/nats/password' }, 'op://vault/nats/password'],
      [{ user: 'ada', password: 'p', token: 'env://T' }, 'env://T'],
      [{ token: 'env://NATS_TOKEN' }, 'env://NATS_TOKEN'],
    ] as const)
      expect(readCredentials(context(fields))).toEqual({ ok: false, error: { kind: 'elsewhere', place } });
  });

  it('are not found in a JWT without a seed, unrelated text or oversized input', () => {
    for (const [text, kind] of [
      [ada.jwt, 'noSeed'],
      [ada.file.slice(0, ada.file.indexOf('BEGIN USER')), 'noSeed'],
      ['no credentials', 'none'],
      [context({}), 'none'],
      [context({ creds: 'data:;base64,§' }), 'none'],
      ['x'.repeat(maxCredentialsLength + 1), 'tooLong'],
    ] as const)
      expect(readCredentials(text)).toEqual({ ok: false, error: { kind } });
  });
});

it('reports a malformed context without revealing its contents', () => {
  expect(readCredentials('{ "user": "ada", "password": "secret", }')).toEqual({
    ok: false,
    error: { kind: 'brokenContext' },
  });
});

describe.each([
  ['PQ2', 60, 2420],
  ['PQ3', 85, 3309],
  ['PQ5', 111, 4627],
])('ML-DSA keys of the kind %s', (mark, idLength, signatureBytes) => {
  it('identify an account', () => {
    expect(isPublicKey(`A${mark}`.padEnd(idLength, 'Q'))).toBe(true);
    expect(isPublicKey(`A${mark}`.padEnd(idLength + 1, 'Q'))).toBe(false);
  });

  it('sign a JWT that is read whole', () => {
    const jwt = ada.jwt.slice(0, -86) + Buffer.alloc(signatureBytes, 7).toString('base64url');
    const file = credentialsFile(jwt, ada.seed);
    for (const text of [file, file.replaceAll('\n', '')]) expect(userKeys(text).jwt === jwt).toBe(true);
  });

  it('have a seed that is unsupported, not damaged', () => {
    const seed = `SU${mark}`.padEnd(61, 'A');
    for (const text of [seed, credentialsFile(ada.jwt, seed)])
      expect(readCredentials(text)).toEqual({ ok: false, error: { kind: 'unsupportedSeed' } });
  });
});
