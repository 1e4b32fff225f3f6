import { validateHeaderValue } from 'node:http';
import { webhookLevels, type WebhookLevel } from '#domain/session/installation/webhook-status.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { httpUrl, proxyFor } from '#service/http/outbound.ts';
import { readSecret } from '#service/read-secret.ts';
import { manualFile } from '#service/manual.ts';
import { webhookFormats, type WebhookFormat } from './formats.ts';
import type { Endpoint } from './post.ts';

export interface WebhookSetup {
  /** Reads the files again, so that their secrets can be rotated. */
  readonly endpoint: () => Result<Endpoint, StartFailure>;
  readonly format: WebhookFormat;
  readonly level: WebhookLevel;
  /** The address under which people reach the service, without a trailing slash. `null`: the one it listens on. */
  readonly link: string | null;
}

const seeDocs = `See ${manualFile('webhook')}`;

/** `null` without a webhook. No message quotes a value or a path, because a misplaced one may be the secret. */
export function readWebhookSetup(
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
): Result<WebhookSetup | null, StartFailure> {
  if (flags['webhook-file'] === undefined && !env['CONCLAVE_WEBHOOK_URL']) {
    const orphan = Object.keys(flags).find((name) => name.startsWith('webhook-'));
    if (orphan === undefined) return ok(null);
    return err({
      problem: `--${orphan} needs a webhook.`,
      next: 'Add --webhook-file FILE, or set CONCLAVE_WEBHOOK_URL.',
    });
  }
  const format = webhookFormats.find((one) => one === (flags['webhook-format'] ?? 'json'));
  if (format === undefined)
    return err({ problem: `--webhook-format must be one of ${webhookFormats.join(', ')}.`, next: seeDocs });
  const level = webhookLevels.find((one) => one === (flags['webhook-level'] ?? 'critical'));
  if (level === undefined)
    return err({ problem: `--webhook-level must be ${webhookLevels.join(' or ')}.`, next: seeDocs });
  const link = readLink(flags['webhook-link']);
  if (!link.ok) return link;
  const endpoint = () => readEndpoint(flags, env);
  const first = endpoint();
  return first.ok ? ok({ endpoint, format, level, link: link.value }) : first;
}

function readEndpoint(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<Endpoint, StartFailure> {
  const address = readSecret(flags, 'webhook-file', env['CONCLAVE_WEBHOOK_URL']);
  if (!address.ok) return address;
  const url = httpUrl(address.value ?? '');
  if (url === null)
    return err({
      problem: "The webhook's URL is invalid.",
      next: 'Give one URL that starts with https:// or http://.',
    });
  const authorization = readSecret(flags, 'webhook-auth-file', env['CONCLAVE_WEBHOOK_AUTH']);
  if (!authorization.ok) return authorization;
  if (authorization.value !== null && !isHeaderValue(authorization.value))
    return err({
      problem: "The webhook's authorization is invalid.",
      next: 'Give the value of the Authorization header as one line of ASCII, such as "Bearer TOKEN".',
    });
  const proxy = proxyFor(url, env);
  if (!proxy.ok) return proxy;
  return ok({ url, authorization: authorization.value, ...(proxy.value && { proxy: proxy.value }) });
}

function readLink(text: string | undefined): Result<string | null, StartFailure> {
  if (text === undefined) return ok(null);
  const url = httpUrl(text);
  if (url !== null && url.href === `${url.origin}${url.pathname}`) return ok(url.href.replace(/\/$/, ''));
  return err({
    problem: '--webhook-link must be an http:// or https:// address without a user, a query or a code.',
    next: 'Give the address under which people open the console, such as http://localhost:4280.',
  });
}

function isHeaderValue(text: string): boolean {
  try {
    validateHeaderValue('Authorization', text);
    return text !== '';
  } catch {
    return false;
  }
}
