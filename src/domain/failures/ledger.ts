import type { Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type AccountId, type ConsumerKey, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs, ServerMs } from '#domain/base/time.ts';
import { isRemoval } from '#domain/cluster/diagnosis/work/advisories.ts';
import { isSettled } from '#domain/cluster/model/failure-state.ts';
import { surplusConsumersOf, surplusOf } from './retention.ts';
import {
  failureStateOf,
  isFailure,
  isSent,
  untouched,
  type FailedMessage,
  type FailureReport,
  type SentAttempt,
  type TrackedMessage,
  type TrackedRef,
} from './tracked-message.ts';

/** Keeps a ledger across restarts. */
export interface LedgerJournal {
  readonly changed: (message: TrackedMessage) => void;
  readonly dropped: (message: TrackedMessage) => void;
  /** Resolves when all changes so far would survive a crash. */
  readonly save: () => Promise<void>;
}

export type SavedMessage = Omit<TrackedMessage, 'state'>;
type LedgerChange = Partial<Omit<SavedMessage, keyof TrackedRef | 'stream' | 'consumer'>>;

/** The failed messages of one consumer, which all share these three texts. */
interface ConsumerBook extends Pick<FailedMessage, 'account' | 'stream' | 'consumer'> {
  /** By each sequence that a message or a copy of it has had. */
  readonly bySequence: Map<Count, TrackedMessage>;
  /** The latest reason. Messages that fail for the same one share its text too. */
  why: string | null;
}

/** Servers allow 255 bytes for a stream's or a consumer's name, so an advisory with a longer key is from a client. */
const maxConsumerKeyLength = 1024;

/**
 * All failed messages of a cluster, and the messages of its replays. A message stays the same object while it is
 * tracked, and only {@link FailureLedger.change} changes it.
 */
export class FailureLedger {
  /** `null` in a browser, and in the service until the earlier messages are restored. */
  journal: LedgerJournal | null = null;
  /** Called with each failure that is new to the ledger. */
  onFailure: (failure: TrackedMessage) => void = () => undefined;
  /** How many unsettled failures of each account were dropped for lack of room. */
  readonly overflow = new Map<AccountId, number>();
  /** When the latest of each account's failures arrived that were dropped for their age or for lack of room. */
  readonly forgottenUntil = new Map<AccountId, number>();
  /** When a conversion last deleted and created each stream again, with its messages. `Infinity`: it is doing so. */
  readonly convertedUntil = new Map<StreamKey, number>();
  readonly #accounts = new Map<AccountId, { lastId: number; readonly byId: Map<number, TrackedMessage> }>();
  readonly #books = new Map<ConsumerKey, ConsumerBook>();
  readonly #replayed = new Set<TrackedMessage>();
  readonly #failures = new Set<FailedMessage>();
  #sorted: readonly FailedMessage[] | null = null;

  /** Oldest first. The same list until a failure is added, repeated or dropped. */
  get failures(): readonly FailedMessage[] {
    return (this.#sorted ??= [...this.#failures].sort((a, b) => a.at - b.at));
  }

  get size(): number {
    return this.#failures.size + this.#replayed.size;
  }

  get replayed(): ReadonlySet<TrackedMessage> {
    return this.#replayed;
  }

  get all(): readonly TrackedMessage[] {
    return [...this.failures, ...this.#replayed];
  }

  get({ account, id }: TrackedRef): TrackedMessage | undefined {
    return this.#accounts.get(account)?.byId.get(id);
  }

  find(consumer: ConsumerKey, sequence: Count): TrackedMessage | undefined {
    return this.#books.get(consumer)?.bySequence.get(sequence);
  }

  has(consumer: ConsumerKey): boolean {
    return this.#books.has(consumer);
  }

  /** How a message failed before its copy did is not kept, so that counts too. */
  hasTerminatedAfter(consumer: ConsumerKey, sequence: Count): boolean {
    for (const one of this.#books.get(consumer)?.bySequence.values() ?? [])
      if ([...one.earlier, ...(one.event === 'messageTerminated' ? [one.sequence] : [])].some((at) => at > sequence))
        return true;
    return false;
  }

  /** Whether this advisory, or a later one about the same message, has been taken. */
  knows({ consumer, sequence, time }: FailureReport): boolean {
    const known = this.find(consumer, sequence);
    return known?.sequence === sequence && (time ?? Infinity) <= (known.time ?? -Infinity);
  }

  /** Takes an advisory. The same one may arrive twice, and from a stream it may arrive long after later ones. */
  report(report: FailureReport): void {
    const { consumer, sequence } = report;
    if (consumer.length > maxConsumerKeyLength || this.knows(report)) return;
    const known = this.find(consumer, sequence);
    if (known === undefined) this.#addFailure(report);
    else if (known.sequence !== sequence) this.#copyFailed(known, report);
    else if (isRemoval(report)) this.change(known, { isRemoved: true });
    // Only another message with the same sequence can fail after this one was removed.
    else if (known.isRemoved) this.#addFailure(report);
    else {
      const { event, deliveries, why, at, time } = report;
      const facts = { event, deliveries, why, at, time };
      this.change(known, isSettled(known.state) ? { ...facts, attempt: null, isDismissed: false } : facts);
    }
  }

  addReplayed(stream: StreamKey, sequence: Count, at: LocalMs, time: ServerMs | null): TrackedMessage {
    const noFailure = { consumer: null, event: null, deliveries: null, why: null, time };
    return this.add({ ...untouched, ...noFailure, account: streamPlace(stream).account, stream, sequence, at });
  }

  change(message: TrackedMessage, change: LedgerChange): void {
    if (this.get(message) !== message) return;
    Object.assign(message, change);
    Object.assign(message, { state: failureStateOf(message) });
    if (change.at !== undefined) this.#sorted = null;
    this.journal?.changed(message);
  }

  /** Notes that a stream has stored a copy of the message. */
  stored(message: TrackedMessage, attempt: SentAttempt, copy: Count): void {
    const failedCopy = message.consumer === null ? undefined : this.find(message.consumer, copy);
    this.change(message, { attempt: { ...attempt, outcome: 'stored', copy } });
    // The copy's advisory can overtake the stream's acknowledgement, and then it was taken for another message.
    if (failedCopy && failedCopy !== message) this.drop(failedCopy);
    this.#index(message);
    if (failedCopy && failedCopy !== message && isFailure(failedCopy)) this.#copyFailed(message, failedCopy);
  }

  drop(message: TrackedMessage): void {
    if (this.get(message) !== message) return;
    this.#accounts.get(message.account)?.byId.delete(message.id);
    this.journal?.dropped(message);
    this.#replayed.delete(message);
    if (!isFailure(message)) return;
    this.#failures.delete(message);
    this.#sorted = null;
    const bySequence = this.#books.get(message.consumer)?.bySequence;
    for (const sequence of sequencesOf(message)) if (bySequence?.get(sequence) === message) bySequence.delete(sequence);
    if (bySequence?.size === 0) this.#books.delete(message.consumer);
  }

  /** Drops a failure that did happen, so that its absence proves nothing. */
  forget(message: TrackedMessage): void {
    this.forgottenUntil.set(message.account, Math.max(message.at, this.forgottenUntil.get(message.account) ?? 0));
    this.drop(message);
  }

  /** Puts the messages of an earlier run of the service before the failures that this run has seen. */
  restore(earlier: Iterable<SavedMessage>): void {
    const { failures: own, journal } = this;
    // The journal has the earlier ones already, and must not take the ids of this run's for theirs.
    this.journal = null;
    for (const message of own) this.drop(message);
    for (const message of earlier) {
      const { attempt } = message;
      const wasOnItsWay = attempt?.outcome === 'sending';
      this.add(wasOnItsWay ? { ...message, attempt: { ...attempt, outcome: 'inDoubt' } } : message);
    }
    this.journal = journal;
    for (const { consumer, sequence, event, deliveries, why, at, time } of own)
      this.report({ consumer, sequence, event, deliveries, why, at, time });
  }

  #addFailure(report: FailureReport): void {
    const { consumer, sequence, event, deliveries, why, at, time } = report;
    const { account, stream } = this.#bookOf(consumer);
    // Spreading would take as long as all the rest, and failures come in bursts.
    const message = { account, stream, consumer, sequence, event, deliveries, why, at, time };
    this.onFailure(this.add(Object.assign(message, untouched, { isRemoved: isRemoval(report) })));
    const ofConsumers = surplusConsumersOf(this.#books).flatMap(({ bySequence }) => [...new Set(bySequence.values())]);
    for (const one of ofConsumers.length > 0 ? ofConsumers : surplusOf(this.#failures)) {
      if (!isSettled(one.state)) this.overflow.set(one.account, (this.overflow.get(one.account) ?? 0) + 1);
      this.forget(one);
    }
  }

  #copyFailed(message: TrackedMessage, report: FailureReport): void {
    const { attempt } = message;
    const { sequence, event, deliveries, why, at, time } = report;
    if (!isSent(attempt) || attempt.copy !== sequence) return;
    // After an election, servers also say this of messages that were acknowledged.
    if (isRemoval(report)) {
      this.change(message, { attempt: { ...attempt, outcome: 'unknown' } });
      return;
    }
    this.change(message, {
      sequence,
      event,
      deliveries,
      why,
      at,
      time,
      earlier: [...message.earlier, message.sequence],
      hasFailedAgain: true,
      isRemoved: false,
      attempt: { ...attempt, outcome: 'failed' },
    });
  }

  /** Without an id, the message gets the next of its account. */
  add(given: Omit<SavedMessage, 'id'> & { readonly id?: number | undefined }): TrackedMessage {
    const ofAccount = this.#accounts.get(given.account) ?? { lastId: 0, byId: new Map<number, TrackedMessage>() };
    this.#accounts.set(given.account, ofAccount);
    const id = given.id ?? ofAccount.lastId + 1;
    ofAccount.lastId = Math.max(ofAccount.lastId, id);
    const book = given.consumer === null ? null : this.#bookOf(given.consumer);
    if (book && book.why !== given.why) book.why = given.why;
    const message = tracked(given, id, book ?? given);
    ofAccount.byId.set(id, message);
    if (isFailure(message)) this.#failures.add(message);
    else this.#replayed.add(message);
    this.#sorted = null;
    this.#index(message);
    this.journal?.changed(message);
    return message;
  }

  #index(message: TrackedMessage): void {
    if (message.consumer === null || this.get(message) !== message) return;
    const { bySequence } = this.#bookOf(message.consumer);
    for (const sequence of sequencesOf(message)) bySequence.set(sequence, message);
  }

  #bookOf(consumer: ConsumerKey): ConsumerBook {
    const known = this.#books.get(consumer);
    if (known) return known;
    const { stream } = consumerPlace(consumer);
    const book = { consumer, stream, account: streamPlace(stream).account, bySequence: new Map(), why: null };
    this.#books.set(consumer, book);
    return book;
  }
}

function sequencesOf({ sequence, earlier, attempt }: TrackedMessage): readonly Count[] {
  return [sequence, ...earlier, ...(isSent(attempt) && attempt.copy !== null ? [attempt.copy] : [])];
}

/** Every field is written out, because an object that is built by spreading takes several times the memory. */
function tracked(
  from: Omit<SavedMessage, 'id'>,
  id: number,
  shared: Pick<SavedMessage, 'account' | 'stream' | 'consumer' | 'why'>,
): TrackedMessage {
  return {
    account: shared.account,
    stream: shared.stream,
    consumer: shared.consumer,
    id,
    sequence: from.sequence,
    event: from.event,
    deliveries: from.deliveries,
    why: shared.why,
    at: from.at,
    time: from.time,
    earlier: from.earlier.length === 0 ? untouched.earlier : from.earlier,
    hasFailedAgain: from.hasFailedAgain,
    isRemoved: from.isRemoved,
    isDismissed: from.isDismissed,
    kept: from.kept,
    isMissed: from.isMissed,
    attempt: from.attempt,
    state: failureStateOf(from),
  };
}
