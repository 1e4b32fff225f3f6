import { generateKeyPairSync, randomUUID, sign, type KeyObject } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, get } from 'node:https';
import type { AddressInfo } from 'node:net';
import Provider, { type KoaContextWithOIDC } from 'oidc-provider';
import { makeCertificates } from '#scripts/cluster/certificates.ts';
import { providerModes, type ProviderMode, type ProviderName } from './provider-modes.ts';

const form = '<title>Provider</title><form><label>Account <input name="who"></label><button>Next</button></form>';

interface TokenResponse {
  error?: string;
  id_token?: string;
  access_token: string;
  refresh_token?: string;
}

/** What a test can change while the provider runs. */
export const usualBehaviour = () => ({
  isDown: false,
  refreshes: true,
  renewsIdToken: true,
  /** Claims that replace the right ones, in the ID token with a valid signature. */
  idToken: {},
  userInfo: {},
  beforeRefreshResponse: () => Promise.resolve(),
});

/** A real provider with a private CA. As `localhost`, it is another site than a service on 127.0.0.1. */
export async function startProvider(folder: string, callback: string, like: ProviderName = 'standard') {
  const mode: ProviderMode = providerModes[like];
  const { caFile, server: files } = await makeCertificates(`${folder}/provider`);
  const server = createServer({ cert: readFileSync(files.certFile), key: readFileSync(files.keyFile) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const issuer = `https://localhost:${(server.address() as AddressInfo).port}`;
  const [secret, secretFile] = [randomUUID(), `${folder}/provider/secret`];
  writeFileSync(secretFile, secret);
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  /** The claims of each account, besides its address at example.com. */
  const people = new Map<string, object>();
  const behaviour = usualBehaviour();
  const secrets: string[] = [secret];
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: 'conclave',
        client_secret: secret,
        redirect_uris: [callback],
        grant_types: ['authorization_code', 'refresh_token'],
      },
    ],
    jwks: { keys: [privateKey.export({ format: 'jwk' })] },
    cookies: { keys: [secret] },
    routes: mode.routes ?? {},
    scopes: mode.offline === 'accessType' ? ['openid'] : ['openid', 'offline_access'],
    claims: { email: ['email', 'email_verified'], groups: ['groups'], profile: ['oid', 'roles', 'preferred_username'] },
    extraParams: ['access_type'],
    conformIdTokenClaims: like === 'standard',
    features: { devInteractions: { enabled: false }, revocation: { enabled: mode.revokes !== false } },
    ttl: { AccessToken: 3600, IdToken: 3600, Interaction: 3600, Grant: 86_400, Session: 86_400, RefreshToken: 86_400 },
    ...(mode.offline === 'always' && { issueRefreshToken: () => true }),
    ...(mode.offline === 'accessType' && { issueRefreshToken: () => isOffline }),
    rotateRefreshToken: true,
    findAccount: (_, id) =>
      people.get(id) && {
        accountId: id,
        claims: (use) => {
          const own = { sub: id, email: `${id}@example.com`, email_verified: true, ...mode.claims, ...people.get(id) };
          return use === 'userinfo' ? { ...own, ...mode.userInfo, ...behaviour.userInfo } : own;
        },
      },
  });
  /** Of the latest request to sign in. */
  let isOffline = false;
  const refreshTokens: { readonly who: string; readonly value: string }[] = [];
  const find = (value: string) => provider.RefreshToken.find(value);
  const withdrawTokens = async (who: string) => {
    for (const { value } of refreshTokens.filter((one) => one.who === who)) await (await find(value))?.destroy();
  };
  provider.use(async (context: KoaContextWithOIDC, next) => {
    await next();
    if (!Object.hasOwn(context, 'oidc')) return;
    const { route, params, entities } = context.oidc;
    const body = context.body as TokenResponse;
    if (route === 'userinfo' && context.status === 401 && mode.refusesUserInfoWith !== undefined) {
      context.remove('WWW-Authenticate');
      Object.assign(context, { body: 'Forbidden', status: mode.refusesUserInfoWith });
    }
    if (route === 'revocation' && mode.revokes === 'person') await withdrawTokens(entities.RefreshToken!.accountId);
    if (route !== 'token') return;
    if (body.error === 'invalid_client' && mode.wrongSecret !== undefined) body.error = mode.wrongSecret;
    if (body.error !== undefined) return;
    const who = entities.Account!.accountId;
    const isRefresh = params!['grant_type'] === 'refresh_token';
    if (!isRefresh && mode.hasOneTokenPerPerson) await withdrawTokens(who);
    if (isRefresh) await behaviour.beforeRefreshResponse();
    body.id_token = signedWith(body.id_token!, behaviour.idToken, privateKey);
    secrets.push(body.id_token, body.access_token, body.refresh_token ?? secret);
    if (body.refresh_token !== undefined) refreshTokens.push({ who, value: body.refresh_token });
    if (!behaviour.refreshes) delete body.refresh_token;
    if (isRefresh && !behaviour.renewsIdToken) delete body.id_token;
  });
  const handle = provider.callback();
  server.on('request', (request, response) => {
    const url = new URL(request.url!, issuer);
    if (url.searchParams.has('scope')) {
      isOffline = url.searchParams.get('access_type') === 'offline' && /consent/.test(url.searchParams.get('prompt')!);
      // The library drops offline_access unless the request asks for consent.
      if (mode.offline !== 'consent')
        url.searchParams.set('prompt', `consent ${url.searchParams.get('prompt')?.match(/login/)?.[0] ?? ''}`.trim());
      request.url = url.pathname + url.search;
    }
    if (behaviour.isDown) response.destroy();
    else if (request.url?.startsWith('/interaction/')) void askWho(provider, request, response);
    else void handle(request, response);
  });
  return {
    issuer,
    caFile,
    secretFile,
    people,
    behaviour,
    secrets,
    args: [
      `--oidc-issuer=${issuer}`,
      '--oidc-client-id=conclave',
      `--oidc-client-secret-file=${secretFile}`,
      `--oidc-ca=${caFile}`,
      ...mode.recipe,
    ],
    withdrawTokens,
    /** The refresh tokens of this person that would work now. */
    async validTokens(who: string) {
      const found = await Promise.all(refreshTokens.filter((one) => one.who === who).map(({ value }) => find(value)));
      return found.flatMap((token) => (token?.isValid ? [token] : []));
    },
    /** Does what a browser does, up to its return to the service. */
    async beginSignIn(start: string, who: string) {
      const started = await fetch(start, { redirect: 'manual' });
      const back = await walk(new URL(started.headers.get('location')!), who, caFile);
      return { back, cookie: cookiesIn(started.headers.getSetCookie()) };
    },
    close: () => server.close().closeAllConnections(),
  };
}

/** The rest of it. */
export async function finishSignIn({ back, cookie }: { readonly back: URL; readonly cookie: string }) {
  const { headers } = await fetch(back, { redirect: 'manual', headers: { cookie } });
  return {
    landing: headers.get('location'),
    headers: { origin: back.origin, cookie: cookiesIn(headers.getSetCookie()) },
  };
}

function signedWith(idToken: string, changes: object, key: KeyObject) {
  const [head, claims] = idToken.split('.');
  const changed = { ...(JSON.parse(Buffer.from(claims!, 'base64url').toString()) as object), ...changes };
  const signed = `${head}.${Buffer.from(JSON.stringify(changed)).toString('base64url')}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), key).toString('base64url')}`;
}

const cookiesIn = (set: readonly string[]) => set.map((one) => one.split(';')[0]).join('; ');

async function askWho(provider: Provider, request: IncomingMessage, response: ServerResponse) {
  // Someone who is signed in consents without being asked.
  const { prompt, session } = await provider.interactionDetails(request, response);
  const known = prompt.name === 'consent' ? session?.accountId : undefined;
  const accountId = known ?? new URL(request.url!, provider.issuer).searchParams.get('who');
  if (accountId === null) return void response.setHeader('Content-Type', 'text/html').end(form);
  const grant = new provider.Grant({ accountId, clientId: 'conclave' });
  grant.addOIDCScope('openid email profile groups offline_access');
  await provider.interactionFinished(request, response, {
    login: { accountId },
    consent: { grantId: await grant.save() },
  });
}

async function walk(url: URL, who: string, caFile: string, cookies: readonly string[] = []): Promise<URL> {
  if (url.hostname !== 'localhost') return url;
  url.searchParams.set('who', who);
  const request = get(url, { ca: readFileSync(caFile), agent: false, headers: { cookie: cookiesIn(cookies) } });
  const [reply] = (await once(request, 'response')) as [IncomingMessage];
  const { location, 'set-cookie': added = [] } = reply.resume().headers;
  if (location === undefined) throw new Error(`The provider stopped at ${url.pathname} with ${reply.statusCode}.`);
  return walk(new URL(location, url), who, caFile, [...added, ...cookies]);
}
