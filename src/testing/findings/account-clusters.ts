import '#testing/engine/websocket.ts';
import {
  decode,
  encodeAccount,
  encodeAuthorizationResponse,
  encodeOperator,
  encodeUser,
  fmtCreds,
  type AuthorizationRequest,
} from '@nats-io/jwt';
import { createAccount, createOperator, createUser, fromPublic } from '@nats-io/nkeys';
import { connect, credsAuthenticator, type ConnectionOptions, type NatsConnection } from 'nats.ws';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';

export const passwordOf = (user: string) => ({ user, password: `of-${user}-in-this-test` });

/** Three servers, and clients that end with them. */
export async function startWith(text: string) {
  const [admin, none] = [passwordOf('admin'), passwordOf('none')];
  const accounts: Accounts = { text, logins: { admin, observer: none, orders: none, app: none } };
  const { path } = await ensureNatsServer({ line: newestLine });
  const cluster: Cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], accounts });
  await cluster.waitUntilHealthy();
  const clients: NatsConnection[] = [];
  const client = async (options: ConnectionOptions) => {
    const servers = cluster.server('n1').wsUrl;
    const connection = await connect({ servers, reconnect: false, ignoreClusterUpdates: true, ...options });
    clients.push(connection);
    return connection;
  };
  return {
    cluster,
    client,
    as: (user: string) => client({ user, pass: passwordOf(user).password }),
    withCreds: (creds: string) => client({ authenticator: credsAuthenticator(new TextEncoder().encode(creds)) }),
    async dispose() {
      await Promise.all(clients.map((one) => one.close()));
      await cluster.dispose();
    },
  };
}

const calloutIssuer = createAccount();

/**
 * An account for each entry of `limits`, whose user has its name. An auth callout checks all other users. `monitor`
 * imports what Conclave needs, and `restricted` may not request HEALTHZ.
 */
export function limitedAccounts(limits: Readonly<Record<string, string>>, health: 'stream' | 'singleton'): string {
  const names = Object.keys(limits);
  const user = (name: string, more = '') => `{ user: ${name}, password: "${passwordOf(name).password}" ${more} }`;
  const ofServers = ['JSZ', 'STATSZ', 'IDZ', 'HEALTHZ'].map((what) => `$SYS.REQ.SERVER.*.${what}`);
  const requests = [...ofServers, '$SYS.REQ.ACCOUNT.*.JSZ'];
  const each = (items: readonly string[], line: (item: string) => string) => items.map(line).join('\n');
  return `accounts {
  "$SYS" {
    users: [ ${user('admin')}, ${user('restricted', ', permissions: { publish: { deny: "$SYS.REQ.SERVER.*.HEALTHZ" } }')} ]
    imports: [ ${each(names, (name) => `{ service: { account: ${name}, subject: "$JS.API.>" }, to: "${name}.$JS.API.>" }`)} ]
    exports: [ ${each(requests, (one) => `{ service: "${one}", response_type: ${one.endsWith('HEALTHZ') ? health : 'stream'} }`)} ]
  }
  MON {
    users: [ ${user('monitor')} ]
    imports: [ ${each(requests, (one) => `{ service: { account: "$SYS", subject: "${one}" } }`)} ]
  }
  AUTH { users: [ ${user('callout')} ] }
  ${each(
    names,
    (name) => `${name} {
    jetstream: ${limits[name] ?? ''}, users: [ ${user(name)} ]
    exports: [ { service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] } ]
  }`,
  )}
}
system_account: "$SYS"
authorization {
  auth_callout {
    issuer: ${calloutIssuer.getPublicKey()}, account: AUTH
    auth_users: [ admin, restricted, monitor, callout, ${names.join(', ')} ]
  }
}
`;
}

/** An auth callout service that knows no user. */
export async function refuseAll(connection: NatsConnection): Promise<NatsConnection> {
  connection.subscribe('$SYS.REQ.USER.AUTH', {
    callback(_error, request) {
      const { user_nkey: user = '', server_id: server } = decode<AuthorizationRequest>(request.string()).nats;
      const keys = [fromPublic(user), fromPublic(server?.id ?? '')] as const;
      void encodeAuthorizationResponse(...keys, calloutIssuer, { error: 'unknown user' }, {}).then((response) =>
        request.respond(response),
      );
    },
  });
  await connection.flush();
  return connection;
}

const expiring = (seconds?: number) => (seconds === undefined ? {} : { exp: Math.round(Date.now() / 1000) + seconds });

/** Operator mode. `seconds`: until a JWT expires. */
export function anOperator() {
  const operator = createOperator();
  const account = (name: string) => {
    const key = createAccount();
    const unlimited = {
      subs: -1,
      data: -1,
      payload: -1,
      imports: -1,
      exports: -1,
      wildcards: true,
      conn: -1,
      leaf: -1,
    };
    return {
      id: key.getPublicKey(),
      jwt: (limits: object = {}, seconds?: number) =>
        encodeAccount(name, key, { limits: { ...unlimited, ...limits } }, { signer: operator, ...expiring(seconds) }),
      async creds(user: string, seconds?: number) {
        const own = createUser();
        return new TextDecoder().decode(fmtCreds(await encodeUser(user, own, key, {}, expiring(seconds)), own));
      },
    };
  };
  const system = account('SYS');
  const config = async (jwts: Readonly<Record<string, string>>, seconds?: number) => {
    const all = Object.entries({ ...jwts, [system.id]: await system.jwt() });
    return `operator: ${await encodeOperator('OP', operator, { system_account: system.id }, expiring(seconds))}
system_account: ${system.id}
# Clients that connect together sign in one thread, which can take longer than the default of 2 s.
authorization { timeout: 30 }
resolver: MEMORY
resolver_preload: { ${all.map((entry) => entry.join(': ')).join(', ')} }
`;
  };
  return { account, system, config };
}
