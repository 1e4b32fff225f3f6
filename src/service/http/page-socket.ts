import * as v from 'valibot';
import type { WebSocket } from 'ws';
import { trendKinds, trendRanges } from '../../domain/cluster/trends/trend';
import { may, type Person } from '../../domain/session/access/roles';
import { Codec } from '../../engine/codec';
import {
  protocolVersion,
  type FileMessage,
  type FromEngine,
  type ToEngine,
  type UnreadableMessage,
} from '../../engine/protocol';
import { servePage } from '../../engine/serve-page';
import { sessionOps } from '../../engine/session-ops';
import { PageFiles } from '../files/page-files';
import type { ServedCluster } from '../served-cluster';

/** While more than this waits to be sent (bytes), messages that are repeated every second are left out. */
const maxBacklog = 64 * 1024;

const rowCodec = new Codec();
/** A row keeps its identity until it changes, so it is encoded once for all pages. */
let encodedRows = new WeakMap<object, unknown>();
// By then every page has had the row, and the rows of 10,000 streams would hold on to 18 MiB.
setInterval(() => (encodedRows = new WeakMap()), 10_000).unref();

const id = v.pipe(v.number(), v.safeInteger());
const filter = v.object({
  stream: v.optional(v.string()),
  trend: v.optional(v.object({ kind: v.picklist(trendKinds), id: v.string(), range: v.picklist(trendRanges) })),
});
const envelope = v.variant('type', [
  v.object({ type: v.literal('req'), id, op: v.string(), every: v.optional(id) }),
  v.object({ type: v.picklist(['abort', 'unwatch']), id }),
  v.object({ type: v.literal('watch'), id, topic: v.string(), filter }),
  v.object({ type: v.literal('visible'), on: v.boolean() }),
  v.object({ type: v.literal('credit'), n: id }),
  v.object({ type: v.literal('unreadable'), address: v.string() }),
]);

/** Serves an admitted page over its socket. It gets the operations of the session, but cannot sign in or out. */
export function servePageSocket(
  socket: WebSocket,
  pageBuild: string | null,
  { holder, files: { awaited, downloads } }: ServedCluster,
  person: Person,
): void {
  const { build, entry, clock } = holder.engine;
  // As JSON, so that a page of any build can read it and offer a reload.
  socket.send(JSON.stringify({ type: 'hello', protocol: protocolVersion, build, entry } satisfies FromEngine));
  if (pageBuild !== build) return;

  const post = (message: FromEngine | FileMessage) => {
    const isRepeated = message.type === 'beat' || message.type === 'status';
    if (socket.readyState !== socket.OPEN || (isRepeated && socket.bufferedAmount > maxBacklog)) return;
    socket.send(codec.encode(withEncodedRows(message)));
  };
  const files = new PageFiles(awaited, clock, post);
  const codec: Codec = new Codec(files);
  // The page needs the service's time before it shows any age.
  post({ type: 'beat', seq: 0, at: clock.now(), link: holder.status.link });
  const closed = new AbortController();
  const page = servePage(holder, sessionOps(holder, { closed: closed.signal, service: downloads }), post);
  socket.on('close', () => {
    page.close();
    closed.abort();
    files.close();
  });
  socket.on('message', (data) => {
    if (socket.readyState !== socket.OPEN) return;
    const message = read(codec, data);
    if (message === null) socket.close(1007, 'not a message of this build');
    else if (message.type === 'unreadable') files.fail(message.address);
    else if (message.type === 'req' && !may(person, message.op))
      post({ type: 'res', id: message.id, ok: false, error: { code: 'notAvailable' } });
    else page.receive(message);
  });
}

function withEncodedRows(message: FromEngine | FileMessage): FromEngine | FileMessage {
  if (message.type !== 'patch') return message;
  return { ...message, rows: message.rows.map(({ handle, row }) => ({ handle, row: encodedRow(row) })) };
}

function encodedRow(row: unknown): unknown {
  if (typeof row !== 'object' || row === null) return row;
  const encoded = encodedRows.get(row) ?? rowCodec.preencode(row);
  encodedRows.set(row, encoded);
  return encoded;
}

function read(codec: Codec, data: unknown): ToEngine | UnreadableMessage | null {
  try {
    const message = data instanceof Uint8Array ? codec.decode(data) : null;
    return isFromPage(message) ? message : null;
  } catch {
    return null;
  }
}

/** Checks the envelope. What it contains comes from a signed-in page of this build. */
function isFromPage(message: unknown): message is ToEngine | UnreadableMessage {
  return v.is(envelope, message);
}
