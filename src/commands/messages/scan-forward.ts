import type { AccountQueryError } from '#domain/account/queries.ts';
import { add, compare, type Count } from '#domain/base/count.ts';
import type { StreamAddress } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { isToken } from '#transport/subject.ts';
import type { Reply } from '#transport/transport.ts';
import { readDirectReply, type DirectReply } from '#wire/ops/direct-reply.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { AccountConnections } from '#commands/account-connections.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { bodyOf, getMessage } from './message.ts';

/** Which messages to read, oldest first. */
export interface ScanRequest {
  readonly from: Count;
  /** Last sequence of interest. */
  readonly upTo: Count;
  /** Subject filter, which may contain wildcards. Empty matches all. */
  readonly filter: string;
  readonly maxMessages: number;
  /** The scan stops after this many body bytes. */
  readonly maxBytes: number;
}

export interface ScanResult {
  readonly messages: readonly StoredMessage[];
  /** More messages match, up to the last sequence of interest. */
  readonly more: boolean;
}

/** Maximum body bytes per batch. */
export const batchBytes = 4 * 1024 * 1024;
/** Messages per scan of the leader in a long read. Few, so that progress shows even over a slow connection. */
export const leaderReadMessages = 65;
/** After so many deleted sequences in a row, the leader is asked for the next message. */
const maxMisses = 8;
/** Requests to the leader at a time. */
const maxParallel = 64;
/** A server drops a connection that is 64 MiB behind, and any message may be of the largest size, in base64 (bytes). */
const maxPending = 32 * 1024 * 1024;

/** If a batch has no end marker this long (ms) after its last reply, the rest was lost in transit. */
const quietMs = 1000;
const batchDeadline = 5000;
/** How long to skip replicas after a batch request to them failed (ms). */
const directGetBackoffMs = 60_000;

const directGetFailures = new WeakMap<AccountConnections, Map<string, LocalMs>>();

/**
 * Reads a batch from any replica (2.11+, if the stream allows direct get). `null`: not possible this way. An account
 * reached through an import may let only one reply through (no `response_type: stream`).
 */
export async function scanReplicas(
  deps: PipelineDeps,
  place: StreamAddress,
  scan: ScanRequest,
): Promise<Result<ScanResult, AccountQueryError> | null> {
  const set = directGetFailures.get(deps.senders) ?? new Map<string, LocalMs>();
  directGetFailures.set(deps.senders, set);
  const key = `${place.domain}\n${place.account}\n${place.name}`;
  const backOff = () => {
    set.set(key, deps.clock.now());
    return null;
  };
  const since = set.get(key);
  if (since !== undefined && deps.clock.now() - since < directGetBackoffMs) return null;
  const prefix = deps.apiPrefix(place.account, place.domain);
  const subject = [...(prefix ?? []), 'DIRECT', 'GET', place.name];
  if (prefix === null || !subject.every(isToken)) return null;
  const { from, maxMessages, maxBytes, filter } = scan;
  const body = bodyOf({
    seq: from,
    batch: maxMessages,
    max_bytes: maxBytes,
    next_by_subj: filter === '' ? '>' : filter,
  });
  const name = new TextEncoder().encode(place.name);
  const messages: StoredMessage[] = [];
  const seen: { last: DirectReply | null; isUnusable: boolean } = { last: null, isUnusable: false };
  const isLast = ({ headerBlock, payload }: Reply) => {
    const reply = (seen.last = readDirectReply(headerBlock, payload));
    // A mirror with `mirror_direct` responds too, and may hold only some of the messages.
    seen.isUnusable ||= reply.kind === 'unreadable' || (reply.kind === 'message' && !reply.isFrom(name));
    if (reply.kind === 'message') messages.push(reply);
    return reply.kind !== 'message';
  };
  const options = { deadlineMs: batchDeadline, quietMs, expect: isLast, keepsLast: true } as const;
  const gathered = await deps.senders.gather(place.account, { subject, body }, options);
  if (!gathered.ok) {
    const failure = failureOf(gathered.error);
    return failure.kind === 'notLive' || failure.kind === 'aborted' ? err(failure) : backOff();
  }
  const { last, isUnusable } = seen;
  if (!gathered.value.complete || last === null || last.kind === 'unbatched') return backOff();
  if (isUnusable || gathered.value.damaged.length > 0) return null;
  return ok(upTo(scan, messages, last.kind === 'end' && last.hasMore));
}

/** Drops messages beyond the last sequence of interest. */
function upTo(scan: ScanRequest, messages: readonly StoredMessage[], hasMore: boolean): ScanResult {
  const last = messages.at(-1);
  if (last !== undefined && compare(last.seq, scan.upTo) < 0) return { messages, more: hasMore };
  return { messages: messages.filter(({ seq }) => compare(seq, scan.upTo) <= 0), more: false };
}

/**
 * Reads messages one by one from the stream leader, which works on every version. Requests by sequence run in parallel.
 * After a gap it requests the next message instead, which skips deleted ranges.
 */
export async function scanLeader(
  deps: PipelineDeps,
  place: StreamAddress,
  scan: ScanRequest,
  signal: AbortSignal,
): Queried<ScanResult> {
  const { from, filter, maxMessages, maxBytes } = scan;
  const parallel = Math.min(maxParallel, maxPending / (deps.senders.reaching(place.account).link?.maxPayload ?? 1));
  const found: StoredMessage[] = [];
  let bytes = 0;
  let next: Count = from;
  let largest = 1;
  let misses = Infinity;
  /** For `next` and the sequences that follow it. */
  const asked: Queried<StoredMessage | null>[] = [];
  while (found.length < maxMessages && bytes < maxBytes && compare(next, scan.upTo) <= 0) {
    if (signal.aborted) return err({ kind: 'aborted' });
    const room = Math.min(parallel, (maxBytes - bytes) / largest, maxMessages - found.length);
    // Half a window at a time, so that the leader works on one half while the other is decoded.
    if (filter === '' && misses < maxMisses && 2 * asked.length <= room)
      for (const seq of sequences(add(next, asked.length), room - asked.length, scan.upTo))
        asked.push(getMessage(deps, place, { seq }));
    const hops = asked.length === 0;
    const answer = await (asked.shift() ?? getMessage(deps, place, { seq: next, next_by_subj: filter || '>' }));
    if (!answer.ok) return answer;
    const message = answer.value;
    if (hops && (message === null || compare(message.seq, scan.upTo) > 0)) return ok({ messages: found, more: false });
    next = add(message?.seq ?? next, 1);
    misses = message === null ? misses + 1 : 0;
    if (message === null) continue;
    found.push(message);
    largest = Math.max(largest, message.body.length);
    bytes += message.body.length;
  }
  return ok({ messages: found, more: compare(next, scan.upTo) <= 0 });
}

function sequences(from: Count, maxMessages: number, upTo: Count): readonly Count[] {
  const all: Count[] = [];
  for (let seq = from; all.length < maxMessages && compare(seq, upTo) <= 0; seq = add(seq, 1)) all.push(seq);
  return all;
}
