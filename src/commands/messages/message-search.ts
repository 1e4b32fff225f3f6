import { textFinder, type Excerpt } from '../../domain/messages/bodies/find-text';
import { isReadable, textStart } from '../../domain/messages/bodies/utf8';
import type { SearchStep, SearchStepArgs } from '../../domain/messages/reading/message-search';
import type { MessageHeaders, MessageListItem, StreamFacts } from '../../domain/messages/reading/messages';
import type { Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { err, ok } from '../../lib/result';
import type { PipelineDeps } from '../deps';
import type { Queried } from '../account/api-request';
import { decompressBody } from './decompress-body';
import { encodingOf } from './message';
import { listItemOf } from './message-page';
import { readRange } from './read-range';
import { batchBytes, leaderReadMessages, scanLeader, scanReplicas, type ScannedMessage } from './scan-forward';

const batchMessages = 1000;
/** Replaces what is not UTF-8, so that text between binary fields is found. */
const lenient = new TextDecoder('utf-8', { ignoreBOM: true });

/** One step of a search in bodies and headers. */
export async function messageSearch(
  deps: PipelineDeps,
  args: SearchStepArgs,
  signal: AbortSignal,
): Queried<SearchStep> {
  const place = streamPlace(args.stream);
  const find = textFinder(args);
  const found = { matches: new Array<MessageListItem>(), binary: 0, unopened: 0, usedReplicas: false };
  let asksReplicas = true;

  const read = async (from: Count, { allowDirect }: StreamFacts) => {
    if (signal.aborted) return err({ kind: 'aborted' } as const);
    const scan = { from, upTo: args.to, filter: args.filter, maxMessages: batchMessages, maxBytes: batchBytes };
    const batch = allowDirect && asksReplicas ? await scanReplicas(deps, place, scan) : null;
    if (batch?.ok === false) return batch;
    // A replica may lag, so only the leader can say that there are no more messages.
    if (batch !== null && batch.value.messages.length > 0) {
      found.usedReplicas = true;
      return ok({ messages: batch.value.messages, more: true });
    }
    asksReplicas = false;
    return scanLeader(deps, place, { ...scan, maxMessages: leaderReadMessages }, signal);
  };

  const take = async (message: ScannedMessage) => {
    const { match, opened, body } = await searchMessage(find, message);
    if (match !== null) found.matches.push({ ...listItemOf(message), match });
    else if (opened !== null && !(opened.kind === 'opened' && opened.whole)) found.unopened += 1;
    else if (!isReadable(textStart(body, 4096) ?? '\0')) found.binary += 1;
    return found.matches.length < args.wanted;
  };

  const step = await readRange(deps, args, { read, take });
  return step.ok ? ok({ ...step.value, ...found }) : step;
}

/** Searches the body, decompressed if it can be, and then the headers. */
export async function searchMessage(find: (text: string) => Excerpt | null, message: ScannedMessage) {
  const opened = await decompressBody(message.body, encodingOf(message.headers));
  const body = opened?.kind === 'opened' ? opened.bytes : message.body;
  return { opened, body, match: find(lenient.decode(body)) ?? findInHeaders(find, message.headers) };
}

/** Each header is searched as the line `Name: value`. */
function findInHeaders(find: (text: string) => Excerpt | null, headers: MessageHeaders) {
  const lines =
    headers.kind === 'read'
      ? headers.fields.map(([name, value]) => `${name}: ${value}`)
      : [lenient.decode(headers.block)];
  const excerpt = find(lines.join('\n'));
  return excerpt === null ? null : { ...excerpt, isInHeaders: true as const };
}
