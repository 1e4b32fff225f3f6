import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { Cancel } from '#domain/base/clock.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import { Serial } from '#lib/serial.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { ContentIndex } from './content-index.ts';
import type { CopySearch } from './copy-search.ts';
import type { ResendDraft } from './drafts.ts';

/** How long what a page has had read is kept after its last request (ms). */
const keptFor: DurationMs = 120_000;

/** What has been read for one page. Its requests take turns, because they continue each other's reading. */
export interface PageReading {
  readonly index: ContentIndex;
  readonly searches: Map<StreamKey, CopySearch>;
  readonly serial: Serial;
  draft: { readonly key: string; readonly value: ResendDraft } | null;
}

/** Keeps each page's reading until the page is closed, or has not used it for a while. */
export class PageReadings {
  readonly #open = new Map<QueryingPage, { readonly reading: PageReading; readonly end: () => void; cancel: Cancel }>();

  constructor(private readonly ledger: FailureLedger) {}

  use<Value>(deps: PipelineDeps, page: QueryingPage, work: (reading: PageReading) => Promise<Value>): Promise<Value> {
    const open = this.#open.get(page) ?? this.#begin(deps, page);
    open.cancel();
    open.cancel = deps.clock.after(page.closed.aborted ? 0 : keptFor, open.end);
    return open.reading.serial.run(() => work(open.reading));
  }

  stop(): void {
    for (const { end } of this.#open.values()) end();
  }

  #begin(deps: PipelineDeps, page: QueryingPage) {
    const index = new ContentIndex(deps, this.ledger, page);
    const reading: PageReading = { index, searches: new Map(), serial: new Serial(), draft: null };
    const end = () => {
      open.cancel();
      page.closed.removeEventListener('abort', end);
      this.#open.delete(page);
      void reading.serial.idle().then(() => reading.index.release());
    };
    const open = { reading, end, cancel: (): void => undefined };
    page.closed.addEventListener('abort', end);
    this.#open.set(page, open);
    return open;
  }
}
