import * as v from 'valibot';
import { serverMs, type ServerMs } from '#domain/base/time.ts';
import type { GroupHeartbeat } from '#domain/streaming/system/facts.ts';
import type { ListenerReport } from '#domain/streaming/system/processes.ts';
import { readProtobuf, writeProtobuf } from './protobuf.ts';
import { amount, jsonReader, listOf, shortText } from './read-json.ts';

/** A server tells an unknown connection that it is not registered, and logs nothing. All of these bytes are ASCII. */
export const pingBody = new TextDecoder().decode(writeProtobuf({ 1: 'conclave' }));

const heartbeatType = 3n;
const secondsBefore1970 = 62_135_596_800;

/** https://github.com/nats-io/nats-streaming-server/blob/v0.25.6/server/ft.go#L131 */
export function readHeartbeat(subject: string, payload: Uint8Array): GroupHeartbeat | null {
  const [, , clusterId, group] = subject.split('.');
  const message = payload.byteLength > 1024 ? null : readProtobuf(payload);
  if (message?.number(1) !== heartbeatType || message.text(2) === '') return null;
  if (clusterId === undefined || group === undefined) return null;
  return { clusterId, group, serverId: message.text(2), activeSince: goTime(message.bytes(3)) };
}

/** As Go's `Time.MarshalBinary` writes it: a version, seconds since the year 1, nanoseconds and the zone. */
function goTime(bytes: Uint8Array): ServerMs | null {
  if (bytes.byteLength < 15) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const ms = (Number(view.getBigInt64(1)) - secondsBefore1970) * 1000 + Math.floor(view.getUint32(9) / 1e6);
  return ms > 0 && ms < 8.64e15 ? serverMs(ms) : null;
}

export const listenersPerPage = 256;

/** Streaming servers listen to pings and heartbeats, whose subjects have four tokens. Those of their clients have not. */
export function listenersBody(offset: number): string {
  return JSON.stringify({ subscriptions: true, filter_subject: '_STAN.*.*.*', offset, limit: listenersPerPage });
}

const listener = v.pipe(
  v.object({
    ...{ cid: amount, name: v.optional(v.string(), ''), ip: v.optional(shortText, ''), port: v.optional(amount, 0) },
    ...{ in_msgs: v.optional(v.number(), 0), subscriptions_list: listOf(v.string()) },
  }),
  v.transform(({ in_msgs: published, subscriptions_list: subjects, ...rest }) => ({
    ...rest,
    hasPublished: published > 0,
    subjects,
  })),
);

/** One server's page of `CONNZ`. */
export const readListeners = jsonReader<ListenerReport>(
  v.pipe(
    v.object({
      server: v.object({ id: shortText, name: shortText, host: v.optional(shortText, ''), ver: shortText }),
      data: v.object({ connections: listOf(listener) }),
    }),
    v.transform(({ server: { ver, ...server }, data }) => ({
      server: { ...server, version: ver },
      connections: data.connections,
    })),
  ),
);
