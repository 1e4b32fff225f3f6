import type { ContentLease, OverBudget } from '#domain/account/content-budget.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { streamPlace, type AccountId, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { ReplayTarget } from '#domain/failures/resend.ts';
import { demandOf, type Demand } from '#domain/failures/routing.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { textFinder } from '#domain/messages/bodies/find-text.ts';
import { groupedOnce } from '#lib/grouped-once.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { leaseFor, memoryFor, readBatch, type ContentAsker } from '#commands/account/content-access.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { containsText } from '#commands/messages/message-search.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';
import { readEach, readTracked, sizeOf, targetSubject } from './read-messages.ts';

/** One request reads no longer than this, and the page asks again for the rest (ms). */
export const readingTime: DurationMs = 700;
/** What one entry takes besides its subject (bytes). */
const entryBytes = 200;

/** What is asked of each message besides its size. */
export interface Probe {
  readonly text: string;
  readonly target: ReplayTarget | null;
}

export interface IndexEntry {
  /** That of the probe's target. `null`: the message names none. */
  readonly subject: string | null;
  readonly demand: Demand;
  readonly size: number;
  readonly hasText: boolean;
  readonly probe: Probe;
}

export interface IndexProgress {
  readonly unread: number;
  readonly problem: AccountQueryError | null;
}

/** What one page has had read of failed messages, so that searching, grouping and planning read each only once. */
export class ContentIndex {
  readonly #entries = new Map<TrackedMessage, IndexEntry>();
  readonly #leases = new Map<AccountId, ContentLease>();

  constructor(
    private readonly deps: PipelineDeps,
    private readonly ledger: FailureLedger,
    private readonly asker: ContentAsker,
  ) {}

  /** `undefined`: the message is gone, or has not been read with this probe. */
  get(message: TrackedMessage, { text, target }: Probe): IndexEntry | undefined {
    const entry = isGone(message) ? undefined : this.#entries.get(message);
    if (entry === undefined || !deepEqual(entry.probe.target, target)) return undefined;
    if (text === '') return entry.hasText ? entry : { ...entry, hasText: true };
    return entry.probe.text === text ? entry : undefined;
  }

  /** Reads some more, the newest first. A stream that cannot be read does not hold up the others. */
  async read(messages: readonly TrackedMessage[], probe: Probe): Promise<IndexProgress> {
    const { deps, ledger, asker } = this;
    const isUnread = (message: TrackedMessage) => !isGone(message) && this.get(message, probe) === undefined;
    const unread = messages.filter(isUnread).reverse();
    const find = textFinder({ text: probe.text, matchCase: false });
    const until = deps.clock.now() + readingTime;
    let problem: AccountQueryError | null = null;
    const budget: { refusal: OverBudget | null } = { refusal: null };
    const isOver = () => budget.refusal !== null || deps.clock.now() > until;

    const take = async (message: TrackedMessage, found: StoredMessage | null) => {
      if (found === null) return;
      const hasText =
        probe.text === '' ||
        find(`${found.subject}\n${message.why ?? ''}`) !== null ||
        (await containsText(find, found));
      const subject = targetSubject(found, probe.target);
      if (!this.#entries.has(message)) budget.refusal ??= this.hold(message.stream, subject);
      if (budget.refusal === null)
        this.#entries.set(message, { subject, demand: demandOf(found), size: sizeOf(found), hasText, probe });
    };
    for (const stream of new Set(unread.map((message) => message.stream))) {
      if (isOver()) break;
      const read = await readBatch(deps, asker, stream, (apart) =>
        readEach(apart, stream, ofStream(unread, stream), {
          read: (message) => readTracked(apart, ledger, message),
          take,
          isOver,
        }),
      );
      if (!read.ok) problem ??= read.error;
    }
    return { unread: unread.filter(isUnread).length, problem: budget.refusal ?? problem };
  }

  /** Takes the memory for what is remembered of one message from its account's budget. */
  hold(stream: StreamKey, subject: string | null): OverBudget | null {
    const { account } = streamPlace(stream);
    const lease = this.#leases.get(account) ?? leaseFor(this.deps, this.asker, { stream });
    this.#leases.set(account, lease);
    return lease.grow(entryBytes + (subject?.length ?? 0), memoryFor(batchBytes));
  }

  release(): void {
    this.#entries.clear();
    for (const lease of this.#leases.values()) lease.release();
  }
}

const isGone = ({ isRemoved, kept }: TrackedMessage) => isRemoved && kept === null;

const ofStream = groupedOnce(
  (messages: readonly TrackedMessage[]) => messages,
  ({ stream }) => stream,
);
