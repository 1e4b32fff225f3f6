import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { buffer } from 'node:stream/consumers';
import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isLoopback } from '#service/access/addresses.ts';
import { tokenPrefix } from '#service/access/credentials.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { readCas, systemCas } from '#service/nats/system-cas.ts';
import { readSecret } from '#service/read-secret.ts';
import { errorCode } from '#service/state/files.ts';
import { apiPath } from './endpoints.ts';
import { jsonIn } from './json-in.ts';
import { errorBody } from './schemas.ts';

/** `isPassing`: asking again may help, as while the service restarts. */
export type ServiceFailure = StartFailure & { readonly isPassing: boolean };

export type AskService = <Body>(
  path: string,
  schema: v.GenericSchema<unknown, Body>,
  options: { readonly body?: object; readonly signal: AbortSignal },
) => Promise<Result<Body, ServiceFailure>>;

/** For a connection whose other end has vanished (ms). */
const silenceTimeout: DurationMs = 60_000;

/** The API of the service that `--service` names. No message quotes the option, which may hold a secret by mistake. */
export function serviceClient(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<AskService, StartFailure> {
  const { service = '', tlsca } = flags;
  const url = URL.canParse(service) ? new URL(service) : null;
  if (url === null || !/^https?:$/.test(url.protocol) || url.username + url.password !== '')
    return err({
      problem: '--service must be the address of a running service, without credentials.',
      next: 'For example: --service http://127.0.0.1:4280',
    });
  const isSecure = url.protocol === 'https:';
  if (!isSecure && !isLoopback(url.hostname) && flags['allow-http'] !== true)
    return err({
      problem: 'The token would cross the network unencrypted.',
      next: 'Use https://, or add --allow-http.',
    });
  const token = readToken(flags, env);
  if (!token.ok) return token;
  const caFile = tlsca === undefined ? null : readCas(tlsca);
  if (caFile?.ok === false) return caFile;
  const trust = isSecure && { ca: caFile ? [...caFile.value] : systemCas(env) };
  const base = url.origin + url.pathname.replace(/\/(index\.html)?$/, '');
  const headers = { Authorization: `Bearer ${token.value}`, 'Content-Type': 'application/json' };

  return ok(async (path, schema, { body, signal }) => {
    const options = { method: body ? 'POST' : 'GET', headers, signal, timeout: silenceTimeout, ...trust };
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const request = (isSecure ? https : http).request(base + apiPath + path, options, resolve);
        request.on('error', reject).on('timeout', () => request.destroy());
        request.end(body && JSON.stringify(body));
      });
      const bytes = await buffer(response);
      const read = v.safeParse(schema, jsonIn(bytes));
      return read.success ? ok(read.output) : err(failureOf(response, bytes));
    } catch (error) {
      const code = signal.aborted ? 'no response in time' : errorCode(error);
      const isPassing = !/CERT|SSL|SIGNATURE|EPROTO/.test(code);
      const next = isPassing ? 'Check that it runs.' : 'Check the address, or name its CA with --tlsca.';
      return err({ problem: `The service at ${url.origin} cannot be reached (${code}).`, next, isPassing });
    }
  });
}

function readToken(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<string, StartFailure> {
  const token = readSecret(flags, 'token-file', env['CONCLAVE_TOKEN']);
  if (!token.ok) return token;
  if (token.value?.startsWith(tokenPrefix) === true && /^[!-~]+$/.test(token.value)) return ok(token.value);
  return err({
    problem: token.value === null ? 'The service needs a token.' : 'This is not a token of the service.',
    next: 'Put what "conclave token add" prints into CONCLAVE_TOKEN, or into a file for --token-file.',
  });
}

function failureOf({ statusCode = 0, headers }: IncomingMessage, bytes: Buffer): ServiceFailure {
  const json = jsonIn(bytes);
  const plain = headers['content-type']?.startsWith('text/plain') ? bytes.toString().trim().slice(0, 300) : '';
  return {
    problem: `The service responded with HTTP ${statusCode}.`,
    next: v.is(errorBody, json)
      ? json.error
      : plain || 'Check the address, and that no sign-in page is in front of /api/.',
    isPassing: statusCode >= 500 || statusCode === 429,
  };
}
