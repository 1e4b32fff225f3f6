import type { Clock } from '#domain/base/clock.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { onAbort } from './listeners.ts';
import { natsDial } from './nats-dial.ts';
import { ReconnectingTransport } from './reconnecting-transport.ts';
import { Reconnector } from './reconnector.ts';
import { isToken } from './subject.ts';
import type { ConnectOptions, LinkProblem, Transport } from './transport.ts';
import { webSocketWire, type Wire } from './wire.ts';

/**
 * Connects to the first URL that responds and authenticates. After that, the transport reconnects by itself
 * indefinitely. An initial failure is returned, so that the operator sees it. The first call loads the client library.
 */
export async function connectTransport(
  options: ConnectOptions,
  clock: Clock,
  signal: AbortSignal,
  wire: Wire = webSocketWire,
): Promise<Result<Transport, LinkProblem>> {
  const urls = checkUrls(options.urls, wire);
  if (!urls.ok) return urls;
  const inboxPrefix = (options.inboxPrefix ?? '_INBOX').split('.');
  if (!inboxPrefix.every(isToken)) return err({ code: 'unknown', url: null, detail: 'not a prefix of inboxes' });
  const nats = await loadClientLibrary();
  const dialWith = (credentials: Credentials) =>
    natsDial({ nats, wire, credentials, clock, inboxPrefix: options.inboxPrefix, clientName: options.clientName });
  const reconnector = new Reconnector({
    urls: urls.value,
    fallbacks: wire.fallbacks,
    persistent: wire.persistent,
    dial: dialWith(options.credentials),
    clock,
    dialTimeoutMs: options.dialTimeoutMs ?? 2000,
    slowDialTimeoutMs: options.dialTimeoutMs ?? 6000,
    pingIntervalMs: options.pingIntervalMs ?? 10_000,
  });
  const session = new ReconnectingTransport({
    keeper: reconnector,
    dialWith,
    clock,
    inboxPrefix,
    maxReplyBytes: options.maxReplyBytes ?? 64 * 1024 * 1024,
  });
  const forgetAbort = onAbort(signal, () => session.close());
  const opened = await reconnector.open();
  forgetAbort();
  return opened.ok ? ok(session) : opened;
}

export function loadClientLibrary() {
  return import('./nats-library.ts');
}

function checkUrls(texts: readonly string[], wire: Wire): Result<readonly string[], LinkProblem> {
  const urls: string[] = [];
  for (const text of texts) {
    const checked = wire.checkUrl(text);
    if (!checked.ok) return checked;
    urls.push(checked.value);
  }
  return urls.length === 0 ? err({ code: 'invalidUrl', url: null, detail: 'no URL' }) : ok(urls);
}
