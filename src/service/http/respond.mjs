// @ts-check
/**
 * @param {import('node:http').ServerResponse} response
 * @param {number} status
 * @param {string} text
 */
export function end(response, status, text) {
  response.statusCode = status;
  response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  response.setHeader('Cache-Control', 'no-store');
  response.end(`${text}\n`);
}

/**
 * @param {import('node:http').IncomingMessage} request
 * @returns {URL | undefined} its path and query; `undefined` if they cannot be parsed, such as `//`
 */
export function targetOf({ url = '/' }) {
  return URL.canParse(url, 'http://page') ? new URL(url, 'http://page') : undefined;
}
