import { hash, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { end, sendJson } from '#service/http/reply.ts';

export interface Demo {
  /** New at each start; the printed URL carries it in its fragment, which no browser sends. */
  code: string;
  /** Of the running cluster. */
  credentials: () => { name: string; urls: string[]; logins: Record<string, object>; accounts?: object[] };
  /**
   * Carries out a command of the panel, if one is given, and resolves with the state of the servers and faults. Rejects
   * with the reason if the command is refused or fails.
   */
  panel?: (command: unknown) => Promise<object>;
}

/**
 * @param origins of this server
 * @param path one of `demoPaths`
 */
type DemoHandler = (
  request: IncomingMessage,
  response: ServerResponse,
  origins: readonly string[],
  path: string,
) => Promise<void>;

type Answer = { json: object } | { status: number; text: string };

/**
 * Wrong codes after which all requests are refused. 128 bits cannot be guessed, but there is no reason to allow
 * attempts.
 */
const maxWrongCodes = 20;
const maxBodyBytes = 1024;

const credentialsPath = '/demo/credentials';
export const demoPaths = [credentialsPath, '/demo/panel'];

/**
 * Serves the demo's credentials and its panel, only by POST from a same-origin page that knows the code. The credentials
 * never appear in a file or a query string.
 */
export function demoRequests(demo: Demo): DemoHandler {
  let wrongCodes = 0;
  async function answer(request: IncomingMessage, origins: readonly string[], path: string): Promise<Answer> {
    if (request.method !== 'POST') return { status: 405, text: 'Only POST is allowed.' };
    if (!origins.includes(request.headers.origin ?? ''))
      return { status: 403, text: 'Only same-origin requests are allowed.' };
    if (!/^application\/json\b/.test(request.headers['content-type'] ?? '')) return { status: 415, text: 'JSON only.' };
    let body = '';
    request.setEncoding('utf8');
    for await (const chunk of request) {
      body += String(chunk);
      if (body.length > maxBodyBytes) return { status: 413, text: 'The request is too long.' };
    }
    if (wrongCodes >= maxWrongCodes) return { status: 429, text: 'Too many wrong codes. Start the demo again.' };
    const { code, command } = fieldsOf(body);
    if (!isCode(code, demo.code)) {
      wrongCodes += 1;
      return { status: 403, text: 'This is not the code of the running demo. Use the URL that it printed last.' };
    }
    if (path === credentialsPath) return { json: { ...demo.credentials(), ...(demo.panel && { hasPanel: true }) } };
    if (demo.panel === undefined) return { status: 404, text: 'This demo has no panel.' };
    try {
      return { json: await demo.panel(command) };
    } catch (error) {
      return { status: 409, text: error instanceof Error ? error.message : String(error) };
    }
  }
  return async (request, response, origins, path) => {
    const reply = await answer(request, origins, path);
    if ('json' in reply) sendJson(response, reply.json);
    else end(response, reply.status, reply.text);
  };
}

function fieldsOf(body: string): { code?: unknown; command?: unknown } {
  try {
    return Object(JSON.parse(body)) as object;
  } catch {
    return {};
  }
}

function isCode(given: unknown, code: string) {
  if (typeof given !== 'string') return false;
  // Hashed, because constant-time comparison requires equal lengths.
  return timingSafeEqual(hash('sha256', given, 'buffer'), hash('sha256', code, 'buffer'));
}
