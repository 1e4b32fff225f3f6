import { serverName, type ServerName } from '#domain/base/ids.ts';
import type { PerAccountReply } from '#domain/replies/accounts.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import { err, ok } from '#lib/result.ts';
import {
  field,
  fields,
  integer,
  Mismatch,
  name as nameText,
  optional,
  text,
  type Decoder,
  type ReplyFields,
} from './decode.ts';
import type { Decoded, Family, Refusal } from './decoded.ts';
import { parseJson } from './json.ts';
import { serverInfo } from './server.ts';

/** Messages without an envelope, such as events. */
export function family<T>(name: string, decoder: Decoder<T>): Family<T> {
  const decode = (value: unknown): Decoded<T> => attempt(name, value, () => ok(decoder(value)));
  return { name, decode, read: (payload) => read(name, payload, decode) };
}

/** Replies on a `$SYS.REQ` subject: `{server, data}`, or `{server, error}` for a refusal. */
export function systemFamily<T>(name: string, decoder: (data: ReplyFields, server: ServerInfo) => T): Family<T> {
  return refusable(name, (reply) => {
    const server = field(reply, 'server', serverInfo);
    return field(reply, 'data', (data) => decoder(fields(data), server));
  });
}

/**
 * Replies about one account, as a list of accounts. A server responds with an error if it has no JetStream or has not
 * loaded the account, and then has nothing of it.
 */
export function tenantFamily<Entry>(name: string, decoder: Decoder<Entry>): Family<PerAccountReply<Entry, ServerInfo>> {
  return family(name, (value) => {
    const reply = fields(value);
    const hasError = optional(reply, 'error', fields, null) !== null;
    return { server: field(reply, 'server', serverInfo), accounts: hasError ? [] : [field(reply, 'data', decoder)] };
  });
}

/** JetStream API replies: the response itself, or `{error: {code, err_code, description}}`. */
export function apiFamily<T>(name: string, decoder: (reply: ReplyFields) => T): Family<T> {
  return refusable(name, decoder);
}

/** Replies that may be an error instead. */
export function refusable<T>(name: string, decoder: (reply: ReplyFields) => T): Family<T> {
  const decode = (value: unknown): Decoded<T> =>
    attempt(name, value, () => {
      const reply = fields(value);
      const refusal = optional(reply, 'error', refusalOf(name, value), null);
      return refusal === null ? ok(decoder(reply)) : err({ kind: 'refused', refusal });
    });
  return { name, decode, read: (payload) => read(name, payload, decode) };
}

function refusalOf(what: string, reply: unknown): Decoder<Refusal> {
  return (value) => {
    const error = fields(value);
    return {
      what,
      code: optional(error, 'code', integer, 0),
      errorCode: optional(error, 'err_code', integer, null),
      description: optional(error, 'description', text, ''),
      server: serverOf(reply),
    };
  };
}

function read<T>(what: string, payload: Uint8Array, decode: (value: unknown) => Decoded<T>): Decoded<T> {
  const parsed = parseJson(payload);
  if (parsed.ok) return decode(parsed.value);
  return err({ kind: 'undecodable', undecodable: { what, reason: parsed.error, server: null } });
}

/** The only place that catches a {@link Mismatch}. */
function attempt<T>(what: string, value: unknown, run: () => Decoded<T>): Decoded<T> {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof Mismatch)) throw error;
    return err({ kind: 'undecodable', undecodable: { what, reason: error.toString(), server: serverOf(value) } });
  }
}

/** Accepts a reply's `server` object, or just the name. */
const senderName: Decoder<ServerName> = (value) =>
  serverName(typeof value === 'string' ? nameText(value) : field(fields(value), 'name', nameText));

/** Extracts the sender of an undecodable reply, if possible. */
function serverOf(value: unknown): ServerName | null {
  try {
    return field(fields(value), 'server', senderName);
  } catch (error) {
    if (error instanceof Mismatch) return null;
    throw error;
  }
}
