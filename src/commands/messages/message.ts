import type { MessageAt, StreamMessage } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { storedMessageReply, type StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { decompressBody } from './decompress-body.ts';
import { requestMessage } from './request-message.ts';

/** Fetches one full message from the leader, whose response contains the headers byte for byte. */
export async function message(
  deps: PipelineDeps,
  { stream, at }: { readonly stream: StreamKey; readonly at: MessageAt },
): Queried<StreamMessage | null> {
  const found = await getMessage(deps, streamPlace(stream), queryOf(at));
  if (!found.ok) return found;
  if (found.value === null) return ok(null);
  const { seq, subject, time, timeText, headers, headerBlock, body } = found.value;
  const opened = await decompressBody(body, encodingOf(headers));
  return ok({ seq, subject, time, timeText, headers, headerBlock, body, opened });
}

/** The request body of `STREAM.MSG.GET`. */
export interface MessageQuery {
  readonly seq?: Count;
  readonly last_by_subj?: string;
  readonly next_by_subj?: string;
  /** RFC 3339. Supported from 2.11 on; older servers ignore it. */
  readonly start_time?: string;
}

/** `null`: the server has no such message. */
export async function getMessage(
  deps: PipelineDeps,
  place: StreamAddress,
  query: MessageQuery,
): Queried<StoredMessage | null> {
  const subject = query.last_by_subj ?? query.next_by_subj;
  if (subject !== undefined && !isSubject(subject)) return err({ kind: 'unsendable' });
  // One of several replicas may have lost the messages that it skips.
  const fromReplica = (found: StoredMessage, isOnlyReplica: boolean) =>
    isOnlyReplica || found.seq === (query.seq ?? found.seq) ? found : null;
  return requestMessage(deps, place, { body: bodyOf(query), family: storedMessageReply, fromReplica });
}

/** Builds the JSON by hand, because a sequence may be too large for a JavaScript number. */
export function bodyOf(query: Readonly<Record<string, Count | string | undefined>> | MessageQuery): string {
  let fields = '';
  for (const [name, value] of Object.entries<Count | string | undefined>({ ...query }))
    if (value !== undefined)
      fields += `,"${name}":${typeof value === 'string' ? JSON.stringify(value) : String(value)}`;
  return `{${fields.slice(1)}}`;
}

function queryOf(at: MessageAt): MessageQuery {
  switch (at.kind) {
    case 'sequence':
      return { seq: at.seq };
    case 'last':
      return { last_by_subj: at.subject };
    case 'next':
      return { seq: at.seq, next_by_subj: at.subject };
  }
}

/** The body's compression, as declared by the publisher. */
export function encodingOf(headers: StreamMessage['headers']): string {
  if (headers.kind !== 'read') return '';
  return headers.fields.find(([name]) => name.toLowerCase() === 'content-encoding')?.[1].toLowerCase() ?? '';
}
