import { decode, encodeAccount, encodeAuthorizationResponse, encodeOperator, encodeUser } from '@nats-io/jwt';
import { createAccount, createOperator, createUser } from '@nats-io/nkeys';
import { connect, credsAuthenticator, type Msg } from 'nats.ws';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { readCredentials } from '#domain/session/access/read-credentials.ts';
import { dialFailure, dialTarget, hastyClock, natsHome, valueOf } from '#testing/nats-home.ts';
import { credentialsFile } from '#testing/user-credentials.ts';
import { connectTransport } from '#transport/connect.ts';
import { resolveTarget } from './target.ts';

const { path: binary } = await ensureNatsServer({ line: newestLine });
vi.stubGlobal('WebSocket', WebSocket);

interface CalloutRequest {
  readonly user_nkey: string;
  readonly server_id: { readonly id: string };
  readonly connect_opts: { readonly user?: string; readonly pass?: string; readonly auth_token?: string };
}

/** A server in operator mode. Its callout lets in the token `open`, and `ada` with the password `p@ss`, but not both. */
async function startCallout() {
  const [operator, system, account, service] = [createOperator(), createAccount(), createAccount(), createUser()];
  const limits = { conn: -1, subs: -1, data: -1, payload: -1 };
  const authorization = { auth_users: [service.getPublicKey()] };
  const text = `operator: ${await encodeOperator('OP', operator, { system_account: system.getPublicKey() })}
    resolver: MEMORY
    resolver_preload: {
      ${system.getPublicKey()}: ${await encodeAccount('SYS', system, { limits }, { signer: operator })}
      ${account.getPublicKey()}: ${await encodeAccount('APP', account, { limits, authorization }, { signer: operator })}
    }`;
  const cluster = await startCluster({ binary, names: ['n1'], accounts: { text, logins: {} as Cluster['logins'] } });
  onTestFinished(() => cluster.dispose());
  const { wsUrl, clientPort } = cluster.server('n1');
  const fileOf = async (user: typeof service) =>
    credentialsFile(await encodeUser('user', user, account), new TextDecoder().decode(user.getSeed()));
  const decide = async (request: Msg) => {
    const { user_nkey, server_id, connect_opts } = decode(request.string()).nats as CalloutRequest;
    const sent = [connect_opts.user, connect_opts.pass, connect_opts.auth_token].join();
    const isKnown = sent === ',,open' || sent === 'ada,p@ss,';
    const verdict = isKnown ? { jwt: await encodeUser('ada', user_nkey, account) } : { error: 'unknown' };
    request.respond(await encodeAuthorizationResponse(user_nkey, server_id.id, account, verdict, {}));
  };
  const client = await connect({
    servers: wsUrl,
    authenticator: credsAuthenticator(Buffer.from(await fileOf(service))),
  });
  onTestFinished(() => client.close());
  client.subscribe('$SYS.REQ.USER.AUTH', { callback: (_error, request) => void decide(request) });
  await client.flush();
  const bearer = await encodeUser('user', createUser(), account, { bearer_token: true });
  return { wsUrl, listener: `127.0.0.1:${clientPort}`, sentinel: await fileOf(createUser()), bearer };
}

it('signs in through an auth callout with sentinel credentials', async () => {
  const { wsUrl, listener, sentinel, bearer } = await startCallout();
  const { env, context, target, write } = natsHome();
  const [url, withUser] = [`nats://${listener}`, `nats://ada:p%40ss@${listener}`];
  const creds = `data:;base64,${btoa(sentinel)}`;
  for (const fields of [
    { url, creds, token: 'open' },
    { url, user_jwt: bearer, token: 'open' },
    { url: `nats://open@${listener}`, creds },
    { url: withUser, creds, token: 'unused' },
  ]) {
    valueOf(await dialTarget(target(fields)));
    const dropped = { urls: [wsUrl], inboxPrefix: null, credentials: valueOf(readCredentials(JSON.stringify(fields))) };
    valueOf(await connectTransport(dropped, hastyClock, new AbortController().signal)).close();
  }
  const NATS_CREDS = write('sentinel.creds', sentinel);
  for (const [fields, variables] of [
    [{ url, creds }, { NATS_TOKEN: 'open' }],
    [{ url, creds }, { NATS_USER: 'open' }],
    [{ url, token: 'open' }, { NATS_CREDS }],
    [{ url }, { NATS_CREDS, NATS_URL: withUser }],
  ] as const) {
    context('prod', fields);
    valueOf(await dialTarget(valueOf(resolveTarget({ context: 'prod' }, { ...env, ...variables }))));
  }
  expect(await dialFailure(target({ url, creds, token: 'wrong' }))).toMatch(/token was sent too.*auth callout/);
});
