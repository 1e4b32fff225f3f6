// @ts-check
import { createHash, timingSafeEqual } from 'node:crypto';
import { end } from '../../src/service/http/respond.mjs';

/**
 * @typedef {object} Demo
 * @property {string} code new at each start; the printed URL carries it in its fragment, which no browser sends
 * @property {() => { name: string, urls: string[], logins: Record<string, object>, accounts?: object[] }} credentials of
 *   the running cluster
 * @property {(command: unknown) => Promise<object>} [panel] carries out a command of the panel, if one is given, and
 *   resolves with the state of the servers and faults. Rejects with the reason if the command is refused or fails
 */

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
 * @param {Demo} demo
 */
export function demoRequests(demo) {
  let wrongCodes = 0;
  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   * @param {readonly string[]} origins of this server
   * @param {string} path one of `demoPaths`
   */
  return async (request, response, origins, path) => {
    if (request.method !== 'POST') return end(response, 405, 'Only POST is allowed.');
    if (!origins.includes(request.headers.origin ?? ''))
      return end(response, 403, 'Only same-origin requests are allowed.');
    if (!/^application\/json\b/.test(request.headers['content-type'] ?? '')) return end(response, 415, 'JSON only.');
    let body = '';
    request.setEncoding('utf8');
    for await (const chunk of request) {
      body += chunk;
      if (body.length > maxBodyBytes) return end(response, 413, 'The request is too long.');
    }
    if (wrongCodes >= maxWrongCodes) return end(response, 429, 'Too many wrong codes. Start the demo again.');
    const { code, command } = fieldsOf(body);
    if (!isCode(code, demo.code)) {
      wrongCodes += 1;
      return end(response, 403, 'This is not the code of the running demo. Use the URL that it printed last.');
    }
    if (path === credentialsPath)
      return sendJson(response, { ...demo.credentials(), ...(demo.panel && { hasPanel: true }) });
    if (demo.panel === undefined) return end(response, 404, 'This demo has no panel.');
    try {
      sendJson(response, await demo.panel(command));
    } catch (error) {
      end(response, 409, error instanceof Error ? error.message : String(error));
    }
  };
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {object} value
 */
function sendJson(response, value) {
  response.setHeader('Content-Type', 'application/json; charset=utf-8');
  response.setHeader('Cache-Control', 'no-store');
  response.end(JSON.stringify(value));
}

/**
 * @param {string} body
 * @returns {{ code?: unknown, command?: unknown }}
 */
function fieldsOf(body) {
  try {
    return Object(JSON.parse(body));
  } catch {
    return {};
  }
}

/**
 * @param {unknown} given
 * @param {string} code
 */
function isCode(given, code) {
  if (typeof given !== 'string') return false;
  // Hashed, because constant-time comparison requires equal lengths.
  const [a, b] = [given, code].map((text) => createHash('sha256').update(text).digest());
  return a !== undefined && b !== undefined && timingSafeEqual(a, b);
}
