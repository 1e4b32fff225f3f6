import type * as Nats from './nats-library.ts';
import type { MsgHdrs } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import { conclaveClientName } from '#domain/cluster/model/client-list.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { err, ok } from '#lib/result.ts';
import { sleep, withTimeout } from '#lib/waiting.ts';
import { classifyProblem, type LinkEnding } from './connection-problem.ts';
import { prepareCredentials } from './credentials.ts';
import { DialledSocket } from './dialled-socket.ts';
import type { Dial } from './link.ts';
import { onAbort } from './listeners.ts';
import { describe, limitErrorOf, NatsLink } from './nats-link.ts';
import { watchPolicy } from './policy-watch.ts';
import type { Unsubscribe } from './transport.ts';
import type { Wire } from './wire.ts';

/** Disables the client library's own PINGs, which end the link without warning. The heartbeat sends them instead. */
const never = 24 * 3_600_000;
/** The library gives up this much later than we do (ms). Until then, its timer holds all of an abandoned dial. */
const libraryGrace = 30_000;

export interface DialContext {
  readonly nats: typeof Nats;
  readonly wire: Wire;
  readonly credentials: Credentials;
  readonly clock: Clock;
  /** Prefix of the client library's reply inboxes. `null`: `_INBOX`. */
  readonly inboxPrefix: string | null;
  readonly clientName?: string | undefined;
}

/**
 * Dials with nats.ws, configured with one URL and no reconnects, so it keeps no server list, ignores gossip and resends
 * nothing. The socket is opened here, because the library neither closes one that it abandoned nor reports why.
 */
export function natsDial({ nats, wire, credentials, clock, inboxPrefix, clientName }: DialContext): Dial {
  return async (url, { timeoutMs, signal }) => {
    const prepared = wire.prepare(url, credentials);
    if (!prepared.ok) return prepared;
    const { open, refine = (problem) => problem } = prepared.value;
    const login = prepareCredentials(nats, prepared.value.credentials);
    if (!login.ok) return login;
    const classify = (ending: LinkEnding) => refine(classifyProblem(ending, login.value, clock.now()));
    const policy = watchPolicy(url);
    const socket = new DialledSocket(url);
    const options = {
      servers: [url],
      name: clientName ?? conclaveClientName,
      reconnect: false,
      ignoreClusterUpdates: true,
      noAsyncTraces: true,
      resolve: false,
      timeout: timeoutMs + libraryGrace,
      pingInterval: never,
      ...(inboxPrefix === null ? {} : { inboxPrefix }),
      authenticator: [...login.value.authenticators],
      wsFactory: () => Promise.resolve({ socket: socket.watch(open()), encrypted: url.startsWith('wss:') }),
    };
    const dialled = { url, ...(prepared.value.credentials.kind === 'token' && { gotToken: true as const }) };
    const prefix = (inboxPrefix ?? '_INBOX').split('.');
    const connecting = nats.connect(options).then(
      async (connection) => {
        const link = new NatsLink(dialled, connection, socket, acceptGzip(nats), classify, prefix);
        // By the PONG, a denial or a refusal of the shared inbox has arrived, so that no request relies on it.
        const problem = await Promise.race([
          link.ping().then(() => limitErrorOf(connection), describe),
          connection.closed().then(describe),
        ]);
        return problem === null ? { link } : { error: problem };
      },
      (error: unknown) => ({ error: describe(error) }),
    );
    let forgetAbort: Unsubscribe = () => undefined;
    const aborted = new Promise<'aborted'>((resolve) => (forgetAbort = onAbort(signal, () => resolve('aborted'))));
    const first = Promise.race([connecting, aborted, socket.closed]);
    const outcome = (await withTimeout(clock, first, timeoutMs)) ?? 'timeout';
    forgetAbort();
    if (typeof outcome === 'object' && 'link' in outcome) {
      policy.stop();
      return ok(outcome.link);
    }
    // The CSP violation event, and the close event with its reason, may arrive just after the failure.
    const late = typeof outcome === 'string' ? null : await withTimeout(clock, connecting, 20);
    await sleep(clock, 20);
    const failure = typeof outcome === 'object' && 'error' in outcome ? outcome : late;
    socket.end();
    void connecting.then((result) => ('link' in result ? result.link.drop() : undefined));
    policy.stop();
    const ending: LinkEnding = {
      url,
      error: failure && 'error' in failure ? failure.error : null,
      reason: socket.reason,
      opened: socket.opened,
      timedOut: outcome === 'timeout',
      blockedByPolicy: policy.blocked,
    };
    return err(classify(ending));
  };
}

function acceptGzip(nats: typeof Nats): MsgHdrs {
  const headers = nats.headers();
  headers.set('Accept-Encoding', 'gzip');
  return headers;
}
