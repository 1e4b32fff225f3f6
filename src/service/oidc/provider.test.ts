import { expect, it } from 'vitest';
import { ok } from '#lib/result.ts';
import { valueOf } from '#testing/nats-home.ts';
import { readOidcSetup } from './oidc-setup.ts';
import { IdentityProvider } from './provider.ts';

const entra = 'https://login.microsoftonline.com';

/** No request leaves this process. Under the names for several tenants, Entra ID leaves the tenant open. */
function fetchDiscovery(address: string) {
  const issuer = address.replace(/\/\.well-known.*/, '').replace(/common|organizations/, '{tenantid}');
  return Promise.resolve(Response.json({ issuer, authorization_endpoint: `${issuer}/authorize` }));
}

const setupWith = (flags: object) =>
  readOidcSetup(() => ok(new Map()), { 'oidc-issuer': `${entra}/7f3a/v2.0`, 'oidc-client-id': 'c', ...flags }, {});
const signInUrl = (flags: object, isAfresh = false) =>
  new IdentityProvider(
    valueOf(setupWith(flags)),
    'https://console.example.com/oidc/callback',
    fetchDiscovery,
  ).signInUrl({ state: 's', nonce: 'n', verifier: 'v' }, isAfresh);

it.each(['common', 'organizations'])('refuses the issuer "%s", which stands for every tenant', async (name) => {
  expect(await signInUrl({ 'oidc-issuer': `${entra}/${name}/v2.0` })).toMatchObject({
    error: { text: expect.stringContaining('ID of your tenant into --oidc-issuer') as unknown },
  });
});

it('adds the further parameters to a sign-in, and joins their prompt with its own', async () => {
  const { searchParams } = valueOf(await signInUrl({ 'oidc-auth-params': 'hd=example.com&prompt=consent' }, true));
  expect([searchParams.get('hd'), searchParams.get('prompt')]).toEqual(['example.com', 'login consent']);
});

it.each([
  ['consent', 'of the form'],
  ['access_type=offline,prompt=consent', 'of the form'],
  ['access_type=offline prompt=consent', 'of the form'],
  ['prompt=consent&redirect_uri=https://other.example', 'cannot set redirect_uri'],
  ['scope=openid', 'cannot set scope'],
])('refuses the parameters %s', (query, problem) => {
  expect(setupWith({ 'oidc-auth-params': query })).toHaveProperty('error.problem', expect.stringContaining(problem));
});
