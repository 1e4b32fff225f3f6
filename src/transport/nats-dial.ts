import type * as Nats from './nats-library';
import type { Msg, MsgHdrs, NatsConnection } from 'nats.ws';
import type { Clock } from '../domain/base/clock';
import { conclaveClientName } from '../domain/cluster/model/client-list';
import type { Credentials } from '../domain/session/access/credentials';
import { err, ok } from '../lib/result';
import { sleep, withTimeout } from '../lib/waiting';
import { classifyProblem, type LinkEnding } from './connection-problem';
import { prepareCredentials } from './credentials';
import type { Dial, LinkHandler, LinkMessage, Outgoing, ServerLink } from './link';
import { Listeners, onAbort } from './listeners';
import { watchPolicy } from './policy-watch';
import type { Subject } from './subject';
import type { LinkProblem, Unsubscribe } from './transport';
import type { Wire, WireSocket } from './wire';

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
}

/**
 * Dials with nats.ws, configured with one URL and no reconnects, so it keeps no server list, ignores gossip and resends
 * nothing. The socket is opened here, because the library neither closes one that it abandoned nor reports why.
 */
export function natsDial({ nats, wire, credentials, clock, inboxPrefix }: DialContext): Dial {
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
      name: conclaveClientName,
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
    const connecting = nats.connect(options).then(
      (connection) => ({ connection }),
      (error: unknown) => ({ error: describe(error) }),
    );
    let forgetAbort: Unsubscribe = () => undefined;
    const aborted = new Promise<'aborted'>((resolve) => (forgetAbort = onAbort(signal, () => resolve('aborted'))));
    const first = Promise.race([connecting, aborted, socket.closed]);
    const outcome = (await withTimeout(clock, first, timeoutMs)) ?? 'timeout';
    forgetAbort();
    if (typeof outcome === 'object' && 'connection' in outcome) {
      policy.stop();
      const dialled = { url, ...(prepared.value.credentials.kind === 'token' && { gotToken: true as const }) };
      return ok(new NatsLink(dialled, outcome.connection, socket, acceptGzip(nats), classify));
    }
    // The CSP violation event, and the close event with its reason, may arrive just after the failure.
    const late = typeof outcome === 'string' ? null : await withTimeout(clock, connecting, 20);
    await sleep(clock, 20);
    const failure = typeof outcome === 'object' && 'error' in outcome ? outcome : late;
    socket.end();
    void connecting.then((result) => ('connection' in result ? result.connection.close() : undefined));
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

function describe(error: unknown): NonNullable<LinkEnding['error']> {
  if (!(error instanceof Error)) return { code: '', text: '' };
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  // The library turns an event without a message into the text "undefined".
  return { code, text: error.message === 'undefined' ? '' : error.message };
}

/** A socket that we own. The library sees only its messages. */
class DialledSocket {
  readonly closed: Promise<{ readonly closed: true }>;
  reason = '';
  opened = false;
  messages = 0;
  /** Text of the last message, if it was an `-ERR`. */
  #lastError = '';
  #socket: WireSocket | null = null;
  #resolve: () => void = () => undefined;

  constructor(readonly url: string) {
    this.closed = new Promise((resolve) => (this.#resolve = () => resolve({ closed: true })));
  }

  watch(socket: WireSocket): WireSocket {
    this.#socket = socket;
    socket.addEventListener('open', () => (this.opened = true));
    socket.addEventListener('message', (event) => {
      this.messages += 1;
      this.#lastError = errorIn(event.data);
    });
    socket.addEventListener('close', (event) => {
      // A server that closes with unread input resets the connection (RST). Its -ERR arrives, but the close reason
      // often does not.
      this.reason = event.reason || this.#lastError;
      this.#resolve();
    });
    return socket;
  }

  /** Does not wait for the other side, which may be frozen. */
  end(): void {
    this.#socket?.close();
    this.#resolve();
  }
}

/** The text of an `-ERR`, including quotes. Over WebSocket, servers send each one as a separate message. */
function errorIn(data: unknown): string {
  if (!(data instanceof ArrayBuffer) || data.byteLength < 5 || data.byteLength > 512) return '';
  const text = new TextDecoder().decode(data);
  return text.startsWith('-ERR') ? text.slice(4).trim() : '';
}

/**
 * The default payload limit. It applies over WebSocket when the server sets or reports no limit.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/websocket.go#L262-L266
 */
const defaultPayload = 1_048_576;

class NatsLink implements ServerLink {
  readonly server;
  readonly maxPayload: number;
  readonly #native: NatsConnection;
  readonly #denied = new Listeners<[subject: string]>();
  readonly onDenied = this.#denied.on;
  readonly #endListeners = new Set<(problem: LinkProblem | null) => void>();
  #ended: { readonly problem: LinkProblem | null } | null = null;

  constructor(
    dialled: Pick<ServerLink['server'], 'url' | 'gotToken'>,
    native: NatsConnection,
    private readonly socket: DialledSocket,
    private readonly acceptGzip: MsgHdrs,
    private readonly name: (ending: LinkEnding) => LinkProblem,
  ) {
    this.#native = native;
    const { info } = this.native;
    this.server = {
      ...dialled,
      name: info?.server_name ?? '',
      id: info?.server_id ?? '',
      version: info?.version ?? '',
      ...(info === undefined ? {} : { clientId: info.client_id }),
      ...(info?.cluster ? { cluster: info.cluster } : {}),
      ...(info?.jetstream === true && { domain: 'domain' in info ? String(info.domain) : '' }),
    };
    this.maxPayload = info?.max_payload ?? defaultPayload;
    void this.#watchStatus();
    void native.closed().then((error) => this.#end(error ? describe(error) : null));
    void socket.closed.then(() => this.#end(null));
  }

  /** nats.ws 1.30.3 sends nothing at all if the server reports "no limit" (-1), which any INFO may do again. */
  get native(): NatsConnection {
    const { info } = this.#native;
    if (info !== undefined && info.max_payload < 0) info.max_payload = defaultPayload;
    return this.#native;
  }

  publish({ subject, body, reply, gzip }: Outgoing): void {
    this.native.publish(subject, body, { reply, ...(gzip ? { headers: this.acceptGzip } : {}) });
  }

  subscribe(subject: Subject, handler: LinkHandler): Unsubscribe {
    const subscription = this.native.subscribe(subject, {
      callback: (error, message) => (error ? handler.denied() : handler.message(read(message))),
    });
    return () => {
      if (!this.native.isClosed() && !subscription.isClosed()) subscription.unsubscribe();
    };
  }

  ping(): Promise<void> {
    return this.native.flush();
  }

  receivedCount(): number {
    return this.socket.messages;
  }

  onEnd(listener: (problem: LinkProblem | null) => void): Unsubscribe {
    if (this.#ended) listener(this.#ended.problem);
    else this.#endListeners.add(listener);
    return () => this.#endListeners.delete(listener);
  }

  drop(): void {
    this.#end(null);
  }

  #end(error: LinkEnding['error']): void {
    if (this.#ended) return;
    const { reason, url } = this.socket;
    const hasReason = error !== null || reason !== '';
    const ending = { url, error, reason, opened: true, timedOut: false, blockedByPolicy: false };
    this.#ended = { problem: hasReason ? this.name(ending) : null };
    this.socket.end();
    // Rejects if the library has already closed by itself.
    this.native.close().catch(() => undefined);
    this.#endListeners.forEach((listener) => listener(this.#ended?.problem ?? null));
    this.#endListeners.clear();
    this.#denied.clear();
  }

  /** The library reports denied publishes only here. Its iterator never ends, even when the connection does. */
  async #watchStatus(): Promise<void> {
    for await (const { permissionContext } of this.native.status()) {
      if (permissionContext?.operation === 'publish') this.#denied.emit(permissionContext.subject);
    }
  }
}

function read(message: Msg): LinkMessage {
  const { subject, data: payload } = message;
  const found = headersOf(message);
  if (found === undefined) return { subject, payload, headers: new Map(), noResponders: false };
  const headers = new Map<string, string>();
  const added = new Map<string, string>();
  const earlier: (readonly [string, string])[] = [];
  for (const key of found.keys()) {
    for (const value of found.values(key).slice(0, -1)) earlier.push([key, value]);
    headers.set(key.toLowerCase(), found.get(key));
    added.set(key, found.last(key));
  }
  const noResponders = found.code === 503 && payload.byteLength === 0;
  return {
    subject,
    payload,
    headers,
    noResponders,
    added,
    ...(earlier.length === 0 ? {} : { earlier }),
    ...(found.code === 0 ? {} : { status: found.code }),
  };
}

/**
 * A stored message may have headers that the library would not send itself. It throws on those, which would end its
 * reader.
 */
function headersOf(message: Msg): MsgHdrs | undefined {
  try {
    return message.headers;
  } catch {
    return undefined;
  }
}
