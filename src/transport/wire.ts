import type { Credentials } from '#domain/session/access/credentials.ts';
import { ok, type Result } from '#lib/result.ts';
import { checkUrl, dialEnvironment } from './address.ts';
import type { LinkProblem } from './transport.ts';

/** How a transport reaches servers. This is all that differs between a browser and the service. */
export interface Wire {
  /** Validates and normalises a configured URL. */
  readonly checkUrl: (text: string) => Result<string, LinkProblem>;
  /** Called before each dial, with the credentials that the transport was opened with. */
  readonly prepare: (url: string, credentials: Credentials) => Result<PreparedDial, LinkProblem>;
  /** More URLs, tried after the configured ones. They may change at any time. */
  readonly fallbacks?: () => readonly string[];
  /** Keep dialling after the credentials were rejected, because `prepare` may come up with new ones. */
  readonly persistent?: boolean;
}

export interface PreparedDial {
  readonly credentials: Credentials;
  /** Called at most once. */
  readonly open: () => WireSocket;
  /** Adds what the wire knows about why the dial failed or the link ended. */
  readonly refine?: (problem: LinkProblem) => LinkProblem;
}

/** The part of a WebSocket that the dial uses. The client library also uses `send` and the `on…` handlers. */
export interface WireSocket {
  addEventListener(type: 'open' | 'message' | 'close', listener: (event: WireEvent) => void): void;
  close(): void;
}

export interface WireEvent {
  readonly type: string;
  /** Of a message. */
  readonly data?: unknown;
  /** Of a close. */
  readonly reason?: string;
}

export const webSocketWire: Wire = {
  checkUrl: (text) => checkUrl(text, dialEnvironment()),
  prepare: (url, credentials) => ok({ credentials, open: () => new WebSocket(url) }),
};
