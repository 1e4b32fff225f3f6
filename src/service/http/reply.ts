import type { IncomingMessage, ServerResponse } from 'node:http';
import type { HttpRefusal } from '#service/access/admission.ts';

/** @returns its path and query; `undefined` if they cannot be parsed, such as `//` */
export function targetOf({ url = '/' }: IncomingMessage): URL | undefined {
  return URL.parse(url, 'http://page') ?? undefined;
}

export function end(response: ServerResponse, status: number, text: string): void {
  response.statusCode = status;
  response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  response.setHeader('Cache-Control', 'no-store');
  response.end(`${text}\n`);
}

export function send(response: ServerResponse, type: string, body: string, status = 200): void {
  response.writeHead(status, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(body);
}

export function sendJson(response: ServerResponse, body: unknown, status = 200): void {
  send(response, 'application/json', JSON.stringify(body), status);
}

export function refuse(response: ServerResponse, { status, text, headers = {} }: HttpRefusal): void {
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  end(response, status, text);
}

export interface Redirection {
  readonly to: string;
  readonly cookies: readonly string[];
}

export function redirect(response: ServerResponse, { to, cookies }: Redirection): void {
  response.writeHead(303, { Location: to, 'Set-Cookie': [...cookies], 'Cache-Control': 'no-store' }).end();
}
