import { contract } from '#contract/contract.ts';
import { streamPlace, type AccountId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { EngineStatus, FromEngine } from '#engine/protocol.ts';
import type { PageSource } from '#engine/serving/serve-page.ts';
import { SharedPolls } from '#engine/serving/shared-polls.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import type { EngineView } from '#engine/session/engine-view.ts';
import { showTo, type Audience, type SessionHolder } from '#engine/session/session-holder.ts';
import { tenantStatus } from './tenant-status.ts';
import { TenantView } from './tenant-view.ts';

/** An account's model outlives its last page by this long, so that findings survive a reload or a short absence (ms). */
export const tenantLinger: DurationMs = 10 * 60_000;

/** Serves all pages of one account from one view. To the session's holder, it is a single page. */
export class Tenant implements PageSource {
  readonly account: AccountId;
  /** Its own, so that its pages never get the response to a request of someone else. */
  readonly polls: PageSource['polls'];
  readonly fault: PageSource['fault'];
  readonly #holder: SessionHolder;
  readonly #pages = new Set<Audience>();
  readonly #leave: () => void;
  readonly #onClosed: () => void;
  #maker: TenantView | null = null;
  #view: EngineView | null = null;
  #usedAt: LocalMs;

  constructor(holder: SessionHolder, account: AccountId, onClosed: () => void) {
    this.account = account;
    this.polls = new SharedPolls(holder.engine.clock);
    this.fault = holder.fault;
    this.#holder = holder;
    this.#onClosed = onClosed;
    this.#usedAt = holder.engine.clock.now();
    this.#leave = holder.join({
      board: { show: (whole) => this.#show(whole), restart: () => this.#restart(), watched: () => this.#watched() },
      post: (message) => this.#post(message),
      isVisible: true,
    });
  }

  /** The account's model and topics. `null` until the first model of the session. */
  get view(): EngineView | null {
    return this.#view;
  }

  /** A run that outlives its page keeps the model alive by asking for it. */
  useModel(): ClusterModel | null {
    this.#usedAt = this.#holder.engine.clock.now();
    return this.#view?.model ?? null;
  }

  get status(): EngineStatus {
    return tenantStatus(this.#holder.status, this.account);
  }

  get isIdle(): boolean {
    return this.#pages.size === 0;
  }

  join(page: Audience): () => void {
    this.#pages.add(page);
    if (this.#view) page.board.show(this.#view);
    page.post({ type: 'status', status: this.status });
    return () => {
      this.#pages.delete(page);
      this.#usedAt = this.#holder.engine.clock.now();
      this.adjustPolls();
    };
  }

  adjustPolls(): void {
    this.#holder.adjustPolls();
  }

  /** Only while it has no pages. */
  close(): void {
    this.#leave();
    this.#view = null;
    this.#onClosed();
  }

  #show(whole: EngineView): void {
    const { host, modules } = this.#holder.session ?? {};
    if (!host || !modules) return;
    this.#view = (this.#maker ??= new TenantView(this.account, modules)).next(whole, host);
    showTo(this.#pages, this.#view, this.fault);
  }

  #restart(): void {
    this.#maker = null;
    this.#view = null;
    for (const { board } of this.#pages) board.restart();
  }

  /** Its pages have nothing polled but its own account. */
  #watched(): readonly WatchedTopic[] {
    const { account } = this;
    return [...this.#pages]
      .flatMap(({ board }) => board.watched())
      .filter(({ topic }) => contract[`watch:${topic}`].access.byTenant)
      .filter(({ filter }) => filter.stream === undefined || streamPlace(filter.stream).account === account)
      .map(({ topic, filter }) => ({ topic, filter, account }));
  }

  /** A fault may quote anything, so only beats and the status are passed on. */
  #post(message: FromEngine): void {
    if (message.type === 'beat' && this.isIdle && Math.abs(message.at - this.#usedAt) >= tenantLinger) this.close();
    if (message.type !== 'beat' && message.type !== 'status') return;
    const own = message.type === 'beat' ? message : { ...message, status: tenantStatus(message.status, this.account) };
    for (const { post } of this.#pages) post(own);
  }
}
