import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, get } from 'node:https';
import type { AddressInfo } from 'node:net';
import Provider from 'oidc-provider';
import { makeCertificates } from '../../scripts/cluster/certificates.mjs';

const form = '<title>Provider</title><form><label>Account <input name="who"></label><button>Next</button></form>';

/** A real provider with a private CA. As `localhost`, it is another site than a service on 127.0.0.1. */
export async function startProvider(folder: string, callback: string) {
  const { caFile, server: files } = await makeCertificates(`${folder}/provider`);
  const server = createServer({ cert: readFileSync(files.certFile), key: readFileSync(files.keyFile) });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const issuer = `https://localhost:${(server.address() as AddressInfo).port}`;
  const [secret, secretFile] = [randomUUID(), `${folder}/provider/secret`];
  writeFileSync(secretFile, secret);
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  /** The claims of each account, besides its address at example.com. */
  const people = new Map<string, object>();
  /** `idToken`: claims that replace the right ones, with a valid signature. */
  const behaviour = { isDown: false, refreshes: true, idToken: {} };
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
    claims: { email: ['email', 'email_verified'], groups: ['groups'] },
    features: { devInteractions: { enabled: false } },
    ttl: { AccessToken: 3600, IdToken: 3600, Interaction: 3600, Grant: 86_400, Session: 86_400, RefreshToken: 86_400 },
    issueRefreshToken: () => behaviour.refreshes,
    rotateRefreshToken: true,
    findAccount: (_, id) =>
      people.get(id) && {
        accountId: id,
        claims: () => ({ sub: id, email: `${id}@example.com`, email_verified: true, ...people.get(id) }),
      },
  });
  provider.on('grant.success', (context) => {
    const body = context.body as { id_token: string; access_token: string; refresh_token?: string };
    const [head, claims] = body.id_token.split('.');
    const changed = { ...(JSON.parse(Buffer.from(claims!, 'base64url').toString()) as object), ...behaviour.idToken };
    const signed = `${head}.${Buffer.from(JSON.stringify(changed)).toString('base64url')}`;
    body.id_token = `${signed}.${sign('sha256', Buffer.from(signed), privateKey).toString('base64url')}`;
    secrets.push(body.id_token, body.access_token, body.refresh_token ?? secret);
  });
  const handle = provider.callback();
  server.on('request', (request, response) => {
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
    ],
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

const cookiesIn = (set: readonly string[]) => set.map((one) => one.split(';')[0]).join('; ');

async function askWho(provider: Provider, request: IncomingMessage, response: ServerResponse) {
  const accountId = new URL(request.url!, provider.issuer).searchParams.get('who');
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
