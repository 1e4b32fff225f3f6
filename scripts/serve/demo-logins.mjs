// @ts-check
import { createHash, timingSafeEqual } from 'node:crypto';
import { end } from '../../src/service/http/respond.mjs';

/**
 * @typedef {object} Demo
 * @property {string} code new at each start; the printed URL carries it in its fragment, which no browser sends
 * @property {() => { name: string, urls: string[], logins: Record<string, object>, accounts?: object[] }} credentials of
 *   the running cluster
 */

/**
 * Wrong codes after which all requests are refused. 128 bits cannot be guessed, but there is no reason to allow
 * attempts.
 */
const maxWrongCodes = 20;
const maxBodyBytes = 1024;

/**
 * Serves the demo's credentials, only by POST from a same-origin page that knows the code. They never appear in a file
 * or a query string.
 * @param {Demo} demo
 */
export function demoLogins(demo) {
  let wrongCodes = 0;
  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   * @param {readonly string[]} origins of this server
   */
  return async (request, response, origins) => {
    if (request.method !== 'POST') return end(response, 405, 'Only POST is allowed.');
    if (!origins.includes(request.headers.origin ?? ''))
      return end(response, 403, 'Only same-origin requests are allowed.');
    if (!/^application\/json\b/.test(request.headers['content-type'] ?? '')) return end(response, 415, 'JSON only.');
    let body = '';
    request.setEncoding('utf8');
    for await (const chunk of request) {
      body += chunk;
      if (body.length > maxBodyBytes) return end(response, 413, 'The code is too long.');
    }
    if (wrongCodes >= maxWrongCodes) return end(response, 429, 'Too many wrong codes. Start the demo again.');
    if (!isCode(body, demo.code)) {
      wrongCodes += 1;
      return end(response, 403, 'This is not the code of the running demo. Use the URL that it printed last.');
    }
    const credentials = JSON.stringify(demo.credentials());
    response.setHeader('Content-Type', 'application/json; charset=utf-8');
    response.setHeader('Cache-Control', 'no-store');
    response.end(credentials);
  };
}

/**
 * @param {string} body
 * @param {string} code
 */
function isCode(body, code) {
  let given;
  try {
    given = JSON.parse(body).code;
  } catch {
    return false;
  }
  // Hashed, because constant-time comparison requires equal lengths.
  const [a, b] = [given, code].map((text) => createHash('sha256').update(String(text)).digest());
  return typeof given === 'string' && a !== undefined && b !== undefined && timingSafeEqual(a, b);
}
