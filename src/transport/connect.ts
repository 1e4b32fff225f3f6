import type { Clock } from '../domain/base/clock';
import { err, ok, type Result } from '../lib/result';
import { checkUrl, dialEnvironment } from './address';
import { prepareCredentials } from './credentials';
import { natsDial } from './nats-dial';
import { ReconnectingTransport } from './reconnecting-transport';
import { Reconnector } from './reconnector';
import { isToken } from './subject';
import type { ConnectOptions, LinkProblem, Transport } from './transport';

/**
 * Connects to the first URL that responds and authenticates. After that, the transport reconnects by itself
 * indefinitely. Each URL is tried once, so that the operator sees an initial failure. The first call loads the client
 * library.
 */
export async function connectTransport(
  options: ConnectOptions,
  clock: Clock,
  signal: AbortSignal,
): Promise<Result<Transport, LinkProblem>> {
  const urls = checkUrls(options.urls);
  if (!urls.ok) return urls;
  const inboxPrefix = (options.inboxPrefix ?? '_INBOX').split('.');
  if (!inboxPrefix.every(isToken)) return err({ code: 'unknown', url: null, detail: 'not a prefix of inboxes' });
  const nats = await import('nats.ws');
  const credentials = prepareCredentials(nats, options.credentials);
  if (!credentials.ok) return credentials;
  const reconnector = new Reconnector({
    urls: urls.value,
    dial: natsDial({ nats, login: credentials.value, clock, inboxPrefix: options.inboxPrefix }),
    clock,
    dialTimeoutMs: options.dialTimeoutMs ?? 2000,
    pingIntervalMs: options.pingIntervalMs ?? 10_000,
  });
  const session = new ReconnectingTransport({
    keeper: reconnector,
    clock,
    inboxPrefix,
    maxReplyBytes: options.maxReplyBytes ?? 64 * 1024 * 1024,
  });
  const abort = () => session.close();
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  const opened = await reconnector.open();
  signal.removeEventListener('abort', abort);
  return opened.ok ? ok(session) : opened;
}

function checkUrls(texts: readonly string[]): Result<readonly string[], LinkProblem> {
  const urls: string[] = [];
  for (const text of texts) {
    const checked = checkUrl(text, dialEnvironment());
    if (!checked.ok) return checked;
    urls.push(checked.value);
  }
  return urls.length === 0 ? err({ code: 'invalidUrl', url: null, detail: 'no URL' }) : ok(urls);
}
