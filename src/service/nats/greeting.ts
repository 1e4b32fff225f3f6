import * as v from 'valibot';
import { err, ok, type Result } from '#lib/result.ts';
import { fault, type SocketFault } from './socket-fault.ts';

/** An INFO lists the servers of the cluster, and otherwise has about 500 bytes. */
export const maxLineBytes = 64 * 1024;

const infoSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.looseObject({
    client_id: v.optional(v.number()),
    tls_required: v.optional(v.boolean()),
    tls_available: v.optional(v.boolean()),
    tls_verify: v.optional(v.boolean()),
    connect_urls: v.optional(v.array(v.string())),
    leafnode_urls: v.optional(v.unknown()),
  }),
);

export type ServerGreeting = v.InferOutput<typeof infoSchema>;

/** `null` if the line is not an INFO. */
export function parseInfo(line: string): ServerGreeting | null {
  const parsed = line.startsWith('INFO ') ? v.safeParse(infoSchema, line.slice(5)) : null;
  return parsed?.success ? parsed.output : null;
}

/** Reads the INFO at the start of a connection. `null`: it is not complete yet. */
export function readGreeting(
  bytes: Buffer,
): Result<{ readonly info: ServerGreeting; readonly rest: Buffer } | null, SocketFault> {
  const notNats = err(fault('notClientPort', 'it does not speak the NATS protocol'));
  if (!'INFO '.startsWith(bytes.toString('latin1', 0, 5))) return notNats;
  const end = bytes.indexOf('\r\n');
  if (end < 0) return bytes.length > maxLineBytes ? notNats : ok(null);
  const info = parseInfo(bytes.toString('utf8', 0, end));
  if (info === null) return notNats;
  if (info.leafnode_urls !== undefined) return err(fault('notClientPort', 'it is for leaf nodes'));
  if (info.client_id === undefined) return err(fault('notClientPort', 'it is for routes or gateways'));
  return ok({ info, rest: bytes.subarray(end + 2) });
}
