import {
  branchOf,
  searchSubjects,
  sortBranch,
  subjectList,
  type SubjectList,
} from '#domain/messages/reading/subject-list.ts';
import { maxSubjects, type SubjectsRequest, type SubjectsResult } from '#domain/messages/reading/subjects.ts';
import type { ContentLease } from '#domain/account/content-budget.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { isSubject } from '#domain/base/subjects.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { subjectsReply } from '#wire/ops/stream-content.ts';
import type { AccountConnections } from '#commands/account-connections.ts';
import { leaseFor, type ContentAsker } from '#commands/account/content-access.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';

/**
 * A page of 100,000 subjects is about 4 MB, and the server rebuilds the list for each page (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L435
 */
const pageDeadline = 20_000;
/** Beside its characters, a subject takes this much in the list and in the rows that are made of it (bytes). */
const bytesPerSubject = 100;
/** One page of a server's subjects. */
const shortList = 100_000;
/** Maximum rows per response. */
const maxRows = 1000;

/** The subjects read so far for a filter. */
interface CachedSubjects {
  readonly list: SubjectList;
  readonly total: number;
  /** Offset of the next page. */
  readonly next: number;
  /** When the first page was read. */
  readonly asOf: LocalMs;
}

const cache = new WeakMap<AccountConnections, Map<string, CachedSubjects>>();

/** Returns one part of the subject tree. The full list, which may be long, stays in the engine. */
export async function subjects(
  deps: PipelineDeps,
  request: SubjectsRequest,
  signal: AbortSignal,
  page: ContentAsker,
): Queried<SubjectsResult> {
  const { stream, filter, under, search, sort, offset, limit, notBefore, wanted } = request;
  if (!isSubject(filter)) return err({ kind: 'unsendable' });
  const lists = cache.get(deps.senders) ?? new Map<string, CachedSubjects>();
  cache.set(deps.senders, lists);
  const key = `${stream}\n${filter}`;
  const last = lists.get(key);
  const known = last !== undefined && last.asOf >= notBefore ? last : null;
  const lease = leaseFor(deps, page, request);
  const read = await readMore(
    deps,
    streamPlace(stream),
    filter,
    known,
    Math.min(wanted, maxSubjects),
    lease,
    signal,
  ).finally(lease.release);
  if (!read.ok) return read;
  lists.delete(key);
  lists.set(key, read.value);
  // The previous list stays too, unless this one is long.
  for (const old of [...lists.keys()].slice(0, read.value.next > shortList ? -1 : -2)) lists.delete(old);
  const { list, total, asOf } = read.value;
  const branch = sortBranch(search === '' ? branchOf(list, under) : searchSubjects(list, under, search), sort);
  return ok({
    rows: branch.rows.slice(offset, offset + Math.min(limit, maxRows)),
    count: branch.rows.length,
    subjects: branch.subjects,
    messages: branch.messages,
    total,
    read: list.subjects.length,
    asOf,
  });
}

/** Reads more pages until there are `wanted` subjects. A list that outgrows the lease is refused. */
async function readMore(
  deps: PipelineDeps,
  place: StreamAddress,
  filter: string,
  known: CachedSubjects | null,
  wanted: number,
  lease: ContentLease,
  signal: AbortSignal,
): Queried<CachedSubjects> {
  if (known !== null && (known.list.subjects.length >= wanted || known.next >= known.total)) return ok(known);
  // Subjects may come and go between pages, so count each only once.
  const entries = new Map<string, Count>();
  let bytes = 0;
  const take = (subject: string, messages: Count) => {
    entries.set(subject, messages);
    bytes += subject.length + bytesPerSubject;
  };
  known?.list.subjects.forEach((subject, index) => take(subject, known.list.counts[index] ?? 0));
  const asOf = known?.asOf ?? deps.clock.now();
  let next = known?.next ?? 0;
  for (;;) {
    if (signal.aborted) return err({ kind: 'aborted' });
    const body = JSON.stringify({ subjects_filter: filter, ...(next === 0 ? {} : { offset: next }) });
    const answer = await streamClient(deps, place).info(subjectsReply, body, pageDeadline);
    if (!answer.ok) return answer;
    const { subjects: page, total } = answer.value;
    for (const [subject, count] of page) take(subject, count);
    const refusal = lease.grow(bytes);
    if (refusal !== null) return err(refusal);
    bytes = 0;
    next += page.length;
    const isWhole = page.length === 0 || next >= total;
    if (isWhole || entries.size >= wanted)
      return ok({ list: subjectList(entries), total: isWhole ? entries.size : total, next, asOf });
  }
}
