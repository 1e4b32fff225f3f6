import { randomId } from '#lib/random-id.ts';
import type { EmbedConfig, EmbedError, FramePayloads } from '#sdk/protocol.ts';
import { readConfig, readHostMessage, readInit, type HostMessage } from './host-messages.ts';
import type { ProblemCode } from './problems.ts';

export const protocolVersions = [1] as const;
/** Between two hellos (ms). */
const helloInterval = 500;
const maxHellos = 20;

/** What the link needs of the frame's window. */
export interface FrameWindow {
  readonly parent: { postMessage(message: unknown, targetOrigin: string): void };
  addEventListener(type: 'message', listener: (event: WindowMessage) => void): void;
}

export interface WindowMessage {
  readonly source: unknown;
  readonly origin: string;
  readonly data: unknown;
  readonly ports: readonly HostPort[];
}

export interface HostPort {
  postMessage(message: unknown): void;
  addEventListener(type: 'message' | 'messageerror', listener: (event: { readonly data: unknown }) => void): void;
  start(): void;
}

export interface HostGreeting {
  readonly build: string;
  /** The origins that may be hosts. */
  readonly origins: readonly string[];
  /** The origins of the pages around the host, or `null` if there are some and the browser does not name them. */
  readonly outerOrigins: readonly string[] | null;
  /** Called at most once. Messages from the port follow. */
  readonly onInit: (config: EmbedConfig, id: string) => void;
  readonly onMessage: (message: HostMessage) => void;
  /** After `host-silent`, a late `init` is still accepted. `detail`: the origin or the version concerned. */
  readonly onFailure: (code: ProblemCode, detail: string) => void;
  /** Called with the number of messages that were ignored so far. */
  readonly onIgnored: (count: number) => void;
}

/** The frame's end of the protocol: the handshake, and then the port. */
export class HostLink {
  readonly #window: FrameWindow;
  readonly #nonce = randomId();
  #port: HostPort | null = null;
  #sent = 0;
  #ignored = 0;

  constructor(window: FrameWindow) {
    this.#window = window;
  }

  greet(greeting: HostGreeting): void {
    const ignore = () => greeting.onIgnored((this.#ignored += 1));
    let hellos = 0;
    const hello = () => {
      hellos += 1;
      const { build } = greeting;
      if (hellos <= maxHellos) this.#toParent('hello', { versions: protocolVersions, nonce: this.#nonce, build });
      else {
        clearInterval(timer);
        greeting.onFailure('host-silent', '');
      }
    };
    const timer = setInterval(hello, helloInterval);
    this.#window.addEventListener('message', ({ source, origin, data, ports: [port] }) => {
      const init = this.#port === null && source === this.#window.parent ? readInit(data) : null;
      if (init?.p.nonce !== this.#nonce || port === undefined) {
        ignore();
        return;
      }
      clearInterval(timer);
      // Also for a host that is refused, so that it learns why. Nothing is read from its port.
      this.#port = port;
      const refusal = refusalOf(greeting, origin, init.p.version);
      if (refusal !== null) {
        greeting.onFailure(...refusal);
        return;
      }
      const config = readConfig(init.p.config);
      if (config === null) {
        greeting.onFailure('bad-config', '');
        return;
      }
      greeting.onInit(config, init.id);
      port.addEventListener('messageerror', ignore);
      port.addEventListener('message', (event) => {
        const message = readHostMessage(event.data);
        if (message === null) ignore();
        else greeting.onMessage(message);
      });
      port.start();
    });
    hello();
  }

  /** Does nothing before there is a port. */
  send<Type extends keyof FramePayloads>(type: Type, payload: FramePayloads[Type], re?: string): void {
    this.#port?.postMessage(this.#envelope(type, payload, re));
  }

  /** Errors contain no secrets, so without a port they go to whichever page is around the frame. */
  sendError(error: EmbedError): void {
    if (this.#port === null) this.#toParent('error', error);
    else this.send('error', error);
  }

  #toParent(type: 'hello' | 'error', payload: object): void {
    this.#window.parent.postMessage(this.#envelope(type, payload), '*');
  }

  #envelope(type: string, p: object, re?: string) {
    this.#sent += 1;
    return { conclave: 1, type, id: `f${String(this.#sent)}`, ...(re === undefined ? {} : { re }), p };
  }
}

export type Send = HostLink['send'];

function refusalOf(
  { origins, outerOrigins }: HostGreeting,
  origin: string,
  version: number,
): [ProblemCode, string] | null {
  if (!origins.includes(origin)) return ['foreign-origin', origin];
  if (outerOrigins?.every((outer) => origins.includes(outer)) !== true) return ['nested-frame', ''];
  if (protocolVersions.some((known) => known === version)) return null;
  return [version < protocolVersions[0] ? 'host-too-old' : 'host-too-new', String(version)];
}
