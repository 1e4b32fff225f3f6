import type { ServerResponse } from 'node:http';
import type { HttpRefusal } from '../access/admission';
import { end } from './respond.mjs';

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
