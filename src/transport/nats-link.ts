import type { MsgHdrs, NatsConnection } from 'nats.ws';
import { isRecord } from '#lib/is-record.ts';
import type { LinkEnding } from './connection-problem.ts';
import type { DialledSocket } from './dialled-socket.ts';
import type { LinkHandler, Outgoing, ServerLink } from './link.ts';
import { Listeners } from './listeners.ts';
import { messageReader } from './message-reader.ts';
import { SharedInbox } from './shared-inbox.ts';
import type { Subject } from './subject.ts';
import type { LinkProblem, Unsubscribe } from './transport.ts';

/**
 * The default payload limit. It applies over WebSocket when the server sets or reports no limit.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/websocket.go#L262-L266
 */
const defaultPayload = 1_048_576;

/** The server then keeps the connection, and so does the library. */
const limitError = /maximum subscriptions exceeded/i;

export class NatsLink implements ServerLink {
  readonly server;
  readonly maxPayload: number;
  readonly sharedInbox: SharedInbox;
  isLimited = false;
  readonly #limited = new Listeners<[]>();
  readonly onLimit = this.#limited.on;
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
    inboxPrefix: readonly string[],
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
    this.sharedInbox = new SharedInbox(this, inboxPrefix);
    void this.#watchStatus();
    // The library gives its latest error as the reason, however long ago that was.
    void native.closed().then((error) => this.#end(error && !limitError.test(error.message) ? describe(error) : null));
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
    if (this.native.isClosed()) return () => undefined;
    const read = messageReader();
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
    this.#limited.clear();
  }

  /** The library reports denied publishes only here. Its iterator never ends, even when the connection does. */
  async #watchStatus(): Promise<void> {
    for await (const { permissionContext, data } of this.native.status()) {
      if (permissionContext?.operation === 'publish') this.#denied.emit(permissionContext.subject);
      if (data !== 'NATS_PROTOCOL_ERR' || limitErrorOf(this.#native) === null) continue;
      this.isLimited = true;
      this.#limited.emit();
    }
  }
}

/** The status of nats.ws 1.30.3 has only the code of an `-ERR`. Its text is in a field that is not public. */
export function limitErrorOf(native: NatsConnection): LinkEnding['error'] {
  const protocol: unknown = 'protocol' in native ? native.protocol : null;
  const latest = describe(isRecord(protocol) ? protocol['lastError'] : null);
  return limitError.test(latest.text) ? latest : null;
}

export function describe(error: unknown): NonNullable<LinkEnding['error']> {
  if (!(error instanceof Error)) return { code: '', text: '' };
  const code = 'code' in error && typeof error.code === 'string' ? error.code : '';
  // The library turns an event without a message into the text "undefined".
  return { code, text: error.message === 'undefined' ? '' : error.message };
}
