import { consumerName, domainName, serverName, streamName, type ServerName } from '#domain/base/ids.ts';
import type { AccountEvent, EventClient, RefusedLogin } from '#domain/replies/client-event.ts';
import { advisory } from './advisory.ts';
import { consumerConfig } from './consumer.ts';
import {
  counter,
  field,
  fields,
  Mismatch,
  name,
  named,
  nameOrNull,
  optional,
  size,
  timeOrNull,
  type ReplyFields,
} from './decode.ts';
import { eventClient, shortText } from './event-client.ts';
import { family } from './family.ts';
import { parseJson } from './json.ts';
import { serverInfo } from './server.ts';
import { streamConfig } from './stream.ts';

/** `$SYS.SERVER.<id>.CLIENT.AUTH.ERR`. The payload may contain a token or a JWT, so it must never be recorded. */
export const refusedLoginEvent = family<RefusedLogin>('AUTH.ERR', (value) => {
  const event = fields(value);
  const server = field(event, 'server', serverInfo);
  const timeOf = (what: string) => optional(field(event, 'client', fields), what, timeOrNull, null);
  const [start, stop] = [timeOf('start'), timeOf('stop')];
  return {
    kind: 'loginRefused',
    id: field(event, 'id', name),
    server: server.name,
    client: field(event, 'client', (client) => eventClient(client, server.version, 'refused')),
    reason: optional(event, 'reason', shortText, null),
    waited: start === null || stop === null ? null : stop - start,
    ...(field(event, 'client', isProbe) && { isProbe: true }),
  };
});

/** A server learns each of these from CONNECT, and `rtt` even from an empty one. */
function isProbe(value: unknown): boolean {
  const client = fields(value);
  return client['client_type'] === 'nats' && !['rtt', 'user', 'name', 'lang', 'jwt'].some((key) => key in client);
}

/** The requests that change something, by the type of their response. */
const actions = {
  stream_create: 'created',
  stream_update: 'updated',
  stream_delete: 'deleted',
  stream_purge: 'purged',
  stream_msg_delete: 'messageDeleted',
  consumer_create: 'created',
  consumer_delete: 'deleted',
} as const;

const responseType = (of: string) => `io.nats.jetstream.api.v1.${of}_response`;
const changingTypes = new RegExp(responseType(`(${Object.keys(actions).join('|')})`));
const utf8 = new TextDecoder();

/** Most audit advisories are about reads, and some are large. This rules them out without parsing them. */
export function mayAuditChange(payload: Uint8Array): boolean {
  return changingTypes.test(utf8.decode(payload));
}

/** An account's own advisories. Yields `null` for those that tell of no change. */
export function accountEvents(versionOf: (server: ServerName) => string | null) {
  const clientOf = (value: unknown): EventClient => {
    const server = optional(fields(value), 'server', nameOrNull(serverName), null);
    return eventClient(value, server === null ? null : versionOf(server), 'accepted');
  };
  return family<AccountEvent | null>('ADVISORY', (value) => {
    const event = fields(value);
    const domain = optional(event, 'domain', nameOrNull(domainName), null) ?? domainName('');
    const id = field(event, 'id', name);
    const client = optional(event, 'client', clientOf, null);
    if (event['type'] === 'io.nats.jetstream.advisory.v1.api_audit') {
      const request = auditedRequest(event);
      return request && { id, domain, kind: 'request', client, ...request };
    }
    const known = advisory(event);
    if (known.kind !== 'assetChanged' && known.kind !== 'assetEvent') return null;
    const { stream, consumer } = known;
    if (known.kind === 'assetChanged') return { id, domain, stream, consumer, kind: 'change', action: known.action };
    const why = known.why === null ? null : shortText(known.why);
    if (known.event !== 'maxDeliveries' && known.event !== 'messageTerminated')
      return { id, domain, stream, consumer, kind: 'other', event: known.event, client, why };
    const { time } = known;
    const sequence = field(event, 'stream_seq', counter);
    const deliveries = optional(event, 'deliveries', size, null);
    return { id, domain, stream, consumer, kind: 'failedMessage', event: known.event, time, sequence, deliveries, why };
  });
}

/** Clustered servers leave out the request's body, so all is taken from its subject and the response. */
function auditedRequest(event: ReplyFields) {
  const response = field(event, 'response', embeddedJson);
  const found = Object.entries(actions).find(([type]) => response['type'] === responseType(type));
  if (found === undefined || response['error'] !== undefined) return null;
  const [type, action] = found;
  if (type === 'consumer_create') {
    const stream = field(response, 'stream_name', named(streamName));
    const consumer = field(response, 'name', named(consumerName));
    return { action, stream, consumer, config: field(response, 'config', consumerConfig), purged: null };
  }
  const [last, beforeLast] = field(event, 'subject', name).split('.').reverse();
  const isConsumer = type === 'consumer_delete';
  return {
    action,
    stream: named(streamName)(isConsumer ? beforeLast : last),
    consumer: isConsumer ? named(consumerName)(last) : null,
    config: optional(response, 'config', streamConfig, null),
    purged: optional(response, 'purged', size, null),
  };
}

function embeddedJson(value: unknown): ReplyFields {
  if (typeof value !== 'string') throw new Mismatch('not a text');
  const parsed = parseJson(new TextEncoder().encode(value));
  if (!parsed.ok) throw new Mismatch(parsed.error);
  return fields(parsed.value);
}
