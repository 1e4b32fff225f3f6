import type { IncomingMessage } from 'node:http';
import { createSecureContext, type SecureContext } from 'node:tls';
import type { CustomFetch } from 'openid-client';
import type { Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { outboundRequest } from '#service/http/outbound.ts';
import type { OidcSetup } from './oidc-setup.ts';

const maxResponseBytes = 1024 * 1024;
/** Parsing all public CAs takes tens of milliseconds. */
const contexts = new WeakMap<readonly string[], SecureContext>();

/** Node's own `fetch` takes neither a CA nor a proxy. */
export function providerFetch(setup: Pick<OidcSetup, 'cas' | 'proxyFor'>): CustomFetch {
  return async (address, { method, headers, body, signal = new AbortController().signal }) => {
    const url = new URL(address);
    const cas = orThrow(setup.cas());
    const secureContext = contexts.getOrInsertComputed(cas, () => createSecureContext({ ca: [...cas] }));
    // Explicit, so that no variable of the environment turns it off: TLS is what vouches for the tokens.
    const options = { method, headers, signal, secureContext, rejectUnauthorized: true };
    const request = outboundRequest(url, orThrow(setup.proxyFor(url)), options);
    const form = body instanceof URLSearchParams ? body.toString() : undefined;
    return responseOf(
      await new Promise((resolve, reject) => request.on('response', resolve).on('error', reject).end(form)),
    );
  };
}

async function responseOf(reply: IncomingMessage): Promise<Response> {
  let text = '';
  for await (const chunk of reply.setEncoding('utf8')) {
    text += String(chunk);
    if (text.length > maxResponseBytes) throw new Error('the response is larger than 1 MiB');
  }
  const headers = Object.entries(reply.headers).map(([name, value]): [string, string] => [name, String(value)]);
  return new Response(text || null, { status: reply.statusCode ?? 502, headers });
}

/** For the library's callbacks, which can only fail by throwing. */
export function orThrow<T>(result: Result<T, StartFailure>): T {
  if (!result.ok) throw new Error(result.error.problem);
  return result.value;
}
