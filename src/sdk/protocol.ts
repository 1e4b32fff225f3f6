/** `conclave-embed/1`, as it is on the wire. See docs/embed/protocol.md. */

/** `id` is unique for its sender. `re` is the `id` of the message that this one answers. */
export interface Envelope<Type extends string, Payload> {
  readonly conclave: 1;
  readonly type: Type;
  readonly id: string;
  readonly re?: string;
  readonly p: Payload;
}

/** One envelope for each entry of a table of payloads. */
export type Message<Payloads> = {
  [Type in keyof Payloads & string]: Envelope<Type, Payloads[Type]>;
}[keyof Payloads & string];

/** A group of operations. A frame offers those that both its host and its token allow. */
export type EmbedScope =
  | 'read'
  | 'messages'
  | 'publish'
  | 'subscribe'
  | 'request'
  | 'stepdown'
  | 'peer-remove'
  | 'stream-create'
  | 'stream-edit'
  | 'stream-delete';

export interface EmbedTheme {
  readonly mode: 'light' | 'dark' | 'system';
  /** A CSS colour, such as `#7c3aed`. */
  readonly accent?: string | undefined;
  readonly density?: 'comfortable' | 'compact' | undefined;
  readonly contrast?: 'more' | undefined;
}

export interface Locale {
  /** A BCP 47 tag. A language that Conclave lacks is shown in English. */
  readonly lang: string;
  /** An IANA name. Omitted: the browser's. */
  readonly timeZone?: string | undefined;
  readonly hour12?: boolean | undefined;
}

export interface EmbedConfig {
  readonly scopes: readonly EmbedScope[];
  readonly route?: string | undefined;
  readonly chrome: 'full' | 'none';
  readonly autoHeight?: boolean | undefined;
  readonly theme?: EmbedTheme | undefined;
  readonly locale?: Locale | undefined;
  /** WebSocket addresses, each listed in Conclave's `config.json`. Empty: the first one there. The service ignores them. */
  readonly servers: readonly string[];
  /** The host answers `confirm-request`. */
  readonly confirm?: boolean | undefined;
}

export interface Token {
  readonly kind: 'service' | 'nats-jwt' | 'nats-jwt-bearer' | 'auth-token';
  readonly value: string;
  /** Milliseconds since 1970. */
  readonly expiresAt: number;
}

export interface TokenError {
  readonly reason: 'denied' | 'unavailable' | 'login-required';
  readonly retryAfterMs?: number | undefined;
}

export interface TokenRequest {
  /** The key to which a `nats-jwt` must be bound. The service has none. */
  readonly userPublicKey?: string;
  readonly reason: 'start' | 'expiring' | 'expired' | 'refused';
  readonly scopes: readonly EmbedScope[];
}

export interface Navigated {
  /** Relative to the cluster, such as `/streams/ORDERS/ORDERS_NEW?tab=config`. */
  readonly route: string;
  readonly title: string;
  /** A host that mirrors routes should replace its history entry instead of adding one. */
  readonly replace: boolean;
}

export type EmbedSeverity = 'ok' | 'busy' | 'warn' | 'crit' | 'unknown';

export interface Status {
  readonly state: 'connecting' | 'live' | 'stale' | 'offline' | 'auth';
  /** When this state began, in milliseconds since 1970. */
  readonly sinceMs: number;
  readonly cluster?: string;
  readonly worst?: EmbedSeverity;
}

export interface ConfirmRequest {
  /** Stable, such as `streamDelete`. */
  readonly action: string;
  /** One sentence of plain text, in the frame's language. */
  readonly summary: string;
  readonly nonce: string;
}

/** An action that was run in this frame. Its `intent` and its `result` have the same `id`. */
export interface AuditEvent {
  readonly v: 1;
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly ts: number;
  readonly actor: string;
  readonly cluster: string;
  readonly action: string;
  readonly target: string;
  readonly phase: 'intent' | 'result' | 'aborted';
  readonly outcome?: string;
}

/** The first two are the SDK's. The frame sends the others. */
export type ErrorCode =
  | 'bad-src'
  | 'no-hello'
  | 'no-host'
  | 'host-silent'
  | 'foreign-origin'
  | 'nested-frame'
  | 'sandboxed'
  | 'host-too-old'
  | 'host-too-new'
  | 'bad-config'
  | 'server-not-listed'
  | 'no-servers'
  | 'load-failed'
  | 'token-timeout'
  | 'token-denied'
  | 'token-unavailable'
  | 'login-required'
  | 'token-expired'
  | 'token-revoked'
  | 'token-refused'
  | 'token-wrong-key'
  | 'token-wrong-kind'
  | 'token-other-holder'
  | 'permissions-missing'
  | 'websocket-failed'
  | 'websocket-blocked'
  | 'connection-limit'
  | 'unreachable'
  | 'signed-out'
  | 'storage-blocked'
  | 'too-narrow'
  | 'bad-route'
  | 'new-build';

export interface EmbedError {
  readonly code: ErrorCode;
  /** Plain text, in the frame's language. */
  readonly message: string;
  /** The frame will not recover until it is loaded again. */
  readonly fatal: boolean;
}

export type Edge = 'first' | 'last';

/** Sent with `window.postMessage`, as is an `error` before there is a port. */
export interface Handshake {
  readonly hello: { readonly versions: readonly number[]; readonly nonce: string; readonly build: string };
  readonly init: { readonly version: number; readonly nonce: string; readonly config: EmbedConfig };
}

/** What a host sends over the port. */
export interface HostPayloads {
  readonly token: Token;
  readonly 'token-error': TokenError;
  readonly navigate: { readonly route: string };
  readonly theme: EmbedTheme;
  readonly locale: Locale;
  readonly visibility: { readonly visible: boolean };
  readonly focus: { readonly edge: Edge };
  readonly revoke: object;
  readonly 'confirm-result': { readonly nonce: string; readonly ok: boolean };
}

/** What a frame sends over the port. */
export interface FramePayloads {
  readonly ready: { readonly version: number; readonly capabilities: readonly string[] };
  readonly 'token-request': TokenRequest;
  readonly navigated: Navigated;
  readonly height: { readonly px: number };
  readonly status: Status;
  readonly 'focus-exit': { readonly edge: Edge };
  readonly 'confirm-request': ConfirmRequest;
  /** The question is no longer open, so the host can close its dialog. */
  readonly 'confirm-cancel': { readonly nonce: string };
  readonly audit: { readonly event: AuditEvent };
  readonly error: EmbedError;
}
