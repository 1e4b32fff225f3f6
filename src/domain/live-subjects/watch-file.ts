import { isReadable, textOf } from '#domain/messages/bodies/utf8.ts';
import { lineOf } from '#domain/messages/reading/message-lines.ts';
import type { WatchedMessage } from './watch.ts';
import type { WatchList } from './watch-list.ts';

/**
 * The lines of a saved watch: the messages that its filter lets through, oldest first, and a summary that accounts for
 * all others. Public format: docs/reference/files.md#watches.
 */
export function watchLines(subject: string, list: WatchList, saved: readonly WatchedMessage[]): string[] {
  const { received, dropped, withheld, displaced } = list;
  const others = { dropped, withheld, displaced, filtered_out: list.messages.length - saved.length };
  return [
    ...saved.toReversed().map(watchedLine),
    lineOf({ summary: { subject_filter: subject, received, messages: saved.length, ...others } }),
  ];
}

function watchedLine({ number, at, subject, reply, headers, body, size }: WatchedMessage): string {
  const text = textOf(body);
  return lineOf({
    number,
    time: new Date(at).toISOString(),
    subject,
    ...(reply !== '' && { reply }),
    headers,
    ...(text !== null && isReadable(text) ? { body: text } : { body_base64: body.toBase64() }),
    ...(size > body.length && { cut_from_bytes: size }),
  });
}
