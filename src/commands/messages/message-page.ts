import { startOf } from '#domain/messages/bodies/body-start.ts';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import {
  type MessageListItem,
  type MessagePage,
  type PageRequest,
  type StreamFacts,
  fieldsOf,
} from '#domain/messages/reading/messages.ts';
import { add, approximate, compare, max, subtract } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress } from '#domain/base/ids.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { confirmGaps } from './confirm-gaps.ts';
import { batchBytes, scanLeader, scanReplicas, type ScanRequest, type ScanResult } from './scan-forward.ts';
import { streamFacts } from './stream-facts.ts';

/** Maximum body bytes per page. */
const pageBytes = 2 * batchBytes;
/** Maximum batches or scans per page. Limits the search for a rare subject in a long stream. */
const maxReads = 40;
const maxPageMessages = 500;

type PageScan = Pick<MessagePage, 'next' | 'ended'> & { readonly found: readonly StoredMessage[] };
type ScanForward = (scan: ScanRequest) => Queried<ScanResult>;

/** Reads a page of messages from a position, in either direction. */
export async function messagePage(deps: PipelineDeps, request: PageRequest, signal: AbortSignal): Queried<MessagePage> {
  if (request.filter !== '' && !isSubject(request.filter)) return err({ kind: 'unsendable' });
  const place = streamPlace(request.stream);
  const facts = await streamFacts(deps, place);
  if (!facts.ok) return facts;
  const state = facts.value;
  let from: MessagePage['from'] = state.allowDirect ? 'copies' : 'leader';
  const scanForward: ScanForward = async (scan) => {
    if (signal.aborted) return err({ kind: 'aborted' });
    const batch = from === 'copies' ? await scanReplicas(deps, place, scan) : null;
    // "No messages" does not name its sender, which may be a mirror that holds only some. The leader must confirm it.
    if (batch === null) from = 'leader';
    else if (!batch.ok) return batch;
    else if (batch.value.messages.length > 0) {
      const isWhole = state.replicas === 1 ? ok(true) : await hasAll(deps, place, scan, batch.value);
      if (!isWhole.ok) return isWhole;
      if (isWhole.value) return batch;
      from = 'leader';
    }
    return scanLeader(deps, place, scan, signal);
  };
  const asked = { ...request, limit: Math.min(request.limit, maxPageMessages) };
  const read = await (asked.order === 'oldest' ? oldestFirst : newestFirst)(scanForward, asked, state);
  if (!read.ok) return read;
  const { found, next, ended } = read.value;
  return ok({ messages: found.map(listItemOf), next, ended, from, state });
}

/** Whether the leader has no message that a replica's batch skips, also after its end if the batch says that none follow. */
async function hasAll(
  deps: PipelineDeps,
  place: StreamAddress,
  scan: ScanRequest,
  batch: ScanResult,
): Queried<boolean> {
  const sequences = batch.messages.map(({ seq }) => seq);
  if (!batch.more) sequences.push(add(scan.upTo, 1));
  const confirmed = await confirmGaps(deps, place, { from: scan.from, filter: scan.filter, sequences });
  return confirmed.ok ? ok(confirmed.value === sequences.length) : confirmed;
}

export function listItemOf({ seq, subject, time, body, headers }: StoredMessage): MessageListItem {
  return { seq, subject, time, size: body.length, preview: previewOf(body), ...startOf(body, fieldsOf(headers)) };
}

async function oldestFirst(
  scanForward: ScanForward,
  { from, filter, limit }: PageRequest,
  { firstSeq, lastSeq }: StreamFacts,
): Queried<PageScan> {
  const start = max(max(from ?? firstSeq, firstSeq), 1);
  if (compare(start, lastSeq) > 0) return ok({ found: [], next: start, ended: 'end' });
  const read = await scanForward({ from: start, upTo: lastSeq, filter, maxMessages: limit, maxBytes: batchBytes });
  if (!read.ok) return read;
  const { messages: found, more } = read.value;
  const last = found.at(-1);
  // A replica may lag slightly behind the leader, so the next page starts right after the last message found.
  const next = last === undefined ? start : add(last.seq, 1);
  return ok({ found, next, ended: !more ? 'end' : found.length < limit ? 'bytes' : 'full' });
}

/**
 * No server version reads backwards, so this reads successively lower windows of sequences forwards. The window shrinks
 * if it holds more than one batch, and grows if it holds little.
 */
async function newestFirst(
  scanForward: ScanForward,
  { from, filter, limit }: PageRequest,
  state: StreamFacts,
): Queried<PageScan> {
  const first = max(state.firstSeq, 1);
  const found: StoredMessage[] = [];
  let top = from !== null && compare(from, state.lastSeq) < 0 ? from : state.lastSeq;
  let width = firstWidth(state, filter, limit);
  let bytes = 0;
  for (let reads = 0; found.length < limit && compare(top, first) >= 0; reads += 1) {
    if (reads === maxReads) return ok({ found, next: top, ended: 'requests' });
    if (bytes >= pageBytes) return ok({ found, next: top, ended: 'bytes' });
    const bottom = max(subtract(top, width - 1), first);
    const maxMessages = Math.min(width, 2 * limit);
    const read = await scanForward({ from: bottom, upTo: top, filter, maxMessages, maxBytes: batchBytes });
    if (!read.ok) return read;
    const { messages, more } = read.value;
    if (more && width > 1) {
      width = Math.max(1, Math.floor(width / 4));
      continue;
    }
    found.push(...messages.toReversed());
    bytes += messages.reduce((sum, { body }) => sum + body.length, 0);
    top = subtract(bottom, 1);
    width = nextWidth(width, messages.length, limit - found.length);
  }
  const kept = found.slice(0, limit);
  const last = kept.at(-1);
  const next = last !== undefined && found.length > limit ? subtract(last.seq, 1) : top;
  return ok({ found: kept, next, ended: compare(next, first) < 0 ? 'end' : 'full' });
}

/** Estimates how many sequences hold the wanted number of messages, assuming an even spread and average size. */
function firstWidth({ messages, bytes, firstSeq, lastSeq }: StreamFacts, filter: string, limit: number): number {
  const count = Math.max(approximate(messages), 1);
  const share = count / Math.max(approximate(subtract(lastSeq, firstSeq)) + 1, 1);
  const size = Math.max(approximate(bytes) / count, 1);
  const wanted = Math.min(filter === '' ? limit : 4 * limit, Math.floor(batchBytes / size));
  return clamp(wanted / Math.min(share, 1));
}

/** Extrapolates from the last window, growing at most eightfold. */
function nextWidth(width: number, found: number, wanted: number): number {
  return clamp(Math.min(found === 0 ? width * 8 : (width * wanted) / found, width * 8));
}

const clamp = (width: number) => Math.min(Math.max(Math.ceil(width), 1), 2 ** 40);
