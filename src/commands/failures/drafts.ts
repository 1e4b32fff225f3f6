import { add, compare, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isOpen } from '#domain/cluster/model/failure-state.ts';
import type { RoutedMessage } from '#domain/failures/choose-way.ts';
import { isKeptMessage } from '#domain/failures/copy-headers.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import { hasContents, selectedOf, type FailureSelection } from '#domain/failures/listing.ts';
import type { ReplayTarget, ResendPlanning, ResendSource, ResendError } from '#domain/failures/resend.ts';
import { demandOf, type Demand } from '#domain/failures/routing.ts';
import {
  awaitsCopy,
  isDueForRemoval,
  isFailure,
  isUnsent,
  type TrackedMessage,
} from '#domain/failures/tracked-message.ts';
import { sequencesBefore } from '#domain/messages/reading/message-search.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { readBatch, type ContentAsker } from '#commands/account/content-access.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { batchBytes, leaderReadMessages, scanLeader } from '#commands/messages/scan-forward.ts';
import { readingTime, type ContentIndex, type Probe } from './content-index.ts';
import { CopySearch } from './copy-search.ts';
import { readAt, readEach, sizeOf, targetSubject } from './read-messages.ts';

/** A message that a plan is about. One of a replay is not tracked before its run starts. */
export interface DraftItem {
  readonly message: TrackedMessage | ReplayedMessage;
  /** `null`: it names none. `undefined`: the message is gone. */
  readonly subject: string | null | undefined;
  readonly demand: Demand;
  readonly size: number;
}

export type ReplayedMessage = RoutedMessage & Pick<TrackedMessage, 'stream' | 'time'> & { readonly consumer: null };

export type DraftState =
  | Exclude<ResendPlanning, { readonly kind: 'ready' }>
  /** `sentAlready`: so many are left out, because their stream holds a copy. */
  | { readonly kind: 'read'; readonly items: readonly DraftItem[]; readonly sentAlready: number };

/** The messages that one dialog is about. They are chosen once, so a failure that comes later is not sent unseen. */
export interface ResendDraft {
  /** `null`: they are failed messages. */
  readonly target: ReplayTarget | null;
  /** Reads some more of them, if any are left. */
  readonly advance: () => Promise<DraftState>;
}

/** What a draft reads with. */
export interface DraftReading {
  readonly deps: PipelineDeps;
  readonly asker: ContentAsker;
  readonly ledger: FailureLedger;
  readonly index: ContentIndex;
  /** The latest of each stream, with which the page's next draft goes on if it can. */
  readonly searches: Map<StreamKey, CopySearch>;
}

export function failuresDraft(reading: DraftReading, selection: FailureSelection): ResendDraft {
  const { ledger, index } = reading;
  const { filter, only } = selection;
  // What may have arrived, or was given up, is sent only if it is asked for by itself or by its state.
  const isNamed = only !== null || filter.state === 'unknown' || filter.state === 'dismissed';
  const isSendable = (message: TrackedMessage) =>
    isOpen(message.state) || isUnsent(message) || (isNamed && ['unknown', 'dismissed'].includes(message.state));
  const messages = selectedOf(ledger, selection).filter((message) => isFailure(message) && isSendable(message));
  const probe = { text: only === null ? filter.text : '', target: null };
  const matches = (message: TrackedMessage) =>
    only !== null || hasContents(message, filter, (one) => index.get(one, probe));
  return trackedDraft(reading, messages, probe, (one) => matches(one) && (isSendable(one) || one.state === 'gone'));
}

export function restDraft(reading: DraftReading, run: string, target: ReplayTarget | null): ResendDraft {
  const isLeft = (message: TrackedMessage) =>
    message.attempt?.run === run && (isUnsent(message) || isDueForRemoval(message));
  return trackedDraft(reading, reading.ledger.all.filter(isLeft), { text: '', target }, isLeft);
}

function trackedDraft(
  { deps, asker, ledger, index, searches: latest }: DraftReading,
  messages: readonly TrackedMessage[],
  probe: Probe,
  isWanted: (message: TrackedMessage) => boolean,
): ResendDraft {
  const failures = messages.filter(awaitsCopy);
  const searches = [...new Set(failures.map(({ stream }) => stream))].map((stream) => {
    const own = failures.filter((one) => one.stream === stream);
    const known = latest.get(stream);
    const search = known?.covers(own) ? known : new CopySearch(ledger, stream, own);
    latest.set(stream, search);
    return search;
  });
  const hasCopy = (message: TrackedMessage) => !awaitsCopy(message) && searches.some(({ found }) => found.has(message));
  const advance = async (): Promise<DraftState> => {
    const { unread, problem } = await index.read(messages, probe);
    if (problem !== null) return { kind: 'failed', trouble: problem };
    if (unread > 0) return { kind: 'reading', done: messages.length - unread, of: messages.length };
    for (const search of searches) {
      const searched = await readBatch(deps, asker, search.stream, (apart) => search.advance(apart));
      if (!searched.ok) return { kind: 'failed', trouble: searched.error };
      if (search.progress.done < search.progress.of) return { kind: 'reading', ...search.progress };
    }
    const unsent = messages.filter((message) => ledger.get(message) === message && !hasCopy(message));
    const items = unsent.filter(isWanted).map((message) => {
      const entry = index.get(message, probe);
      return { message, subject: entry?.subject, demand: entry?.demand ?? null, size: entry?.size ?? 0 };
    });
    return { kind: 'read', items, sentAlready: messages.filter(hasCopy).length };
  };
  return { target: probe.target, advance };
}

type ReplaySource = Extract<ResendSource, { readonly kind: 'replay' }>;

/** `limit`: the most messages that it may have. */
export function replayDraft({ deps, asker, index }: DraftReading, source: ReplaySource, limit: number): ResendDraft {
  const { stream, from, to, filter, target } = source;
  const only = source.only && [...new Set(source.only)];
  const items: DraftItem[] = [];
  let next = from;
  let trouble: ResendError | null = null;
  const isRead = () => (only === null ? compare(next, to) > 0 : items.length === only.length);

  const take = (sequence: Count, found: StoredMessage | null) => {
    const subject = found === null ? undefined : targetSubject(found, target);
    const message = { stream, sequence, time: found?.time ?? null, consumer: null, isRemoved: false, kept: null };
    items.push({ message, subject, demand: found && demandOf(found), size: found === null ? 0 : sizeOf(found) });
    const isUnchosen = only === null && from !== to && target.kind === 'original';
    if (isUnchosen && found !== null && isKeptMessage(found)) trouble ??= { kind: 'keptRange' };
    trouble ??= items.length > limit ? { kind: 'tooManyMessages', limit } : index.hold(stream, subject ?? null);
  };
  const readSome = async (apart: PipelineDeps): Queried<null> => {
    const until = deps.clock.now() + readingTime;
    const isOver = () => trouble !== null || deps.clock.now() > until;
    if (only)
      return readEach(apart, stream, only.slice(items.length), {
        read: (seq) => readAt(apart, stream, seq),
        take,
        isOver,
      });
    while (!isRead() && !isOver()) {
      const request = { from: next, upTo: to, filter, maxMessages: leaderReadMessages, maxBytes: batchBytes };
      const scan = await scanLeader(apart, streamPlace(stream), request, new AbortController().signal);
      if (!scan.ok) return scan;
      for (const message of scan.value.messages) take(message.seq, message);
      const last = scan.value.messages.at(-1);
      next = add(scan.value.more && last ? last.seq : to, 1);
    }
    return ok(null);
  };

  const advance = async (): Promise<DraftState> => {
    const read = isRead() || trouble !== null ? null : await readBatch(deps, asker, stream, readSome);
    const problem = trouble ?? (read?.ok === false ? read.error : null);
    if (problem !== null) return { kind: 'failed', trouble: problem };
    if (isRead()) return { kind: 'read', items, sentAlready: 0 };
    if (only) return { kind: 'reading', done: items.length, of: only.length };
    return { kind: 'reading', done: sequencesBefore(next, from), of: sequencesBefore(add(to, 1), from) };
  };
  return { target, advance };
}
