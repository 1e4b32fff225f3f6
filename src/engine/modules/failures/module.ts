import type { Commands } from '#commands/create-commands.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { accountInKey, consumerPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isSettled } from '#domain/cluster/model/failure-state.ts';
import { followModel } from '#domain/failures/follow-model.ts';
import type { KeepOutcome } from '#domain/failures/keep-stream.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import {
  allFailures,
  candidatesOf,
  hasContents,
  needsContents,
  notRead,
  pageOf,
  selectedOf,
  type FailureFilter,
  type FailureListing,
  type FailureQuery,
} from '#domain/failures/listing.ts';
import type { ResendRequest } from '#domain/failures/resend.ts';
import { isFailure, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import { editorOf, type EngineModule, type ModuleContext } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import type { ClientActivity } from '#engine/modules/activity/client-activity.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { AdvisoryStreams } from './advisory-streams.ts';
import { failureHost } from './failure-host.ts';
import { readFates } from './fates.ts';
import { KeptStreams } from './kept-streams.ts';

type Desk = ReturnType<Commands['openFailureDesk']>;

/** A page reads applications' advisory streams only while their failures are on screen, which they are for this long (ms). */
const listedFor: DurationMs = 30_000;

/** After so long, a session that has not restored its history may never do so (ms). */
const restoreTime: DurationMs = 20_000;

/** The list of failed messages, and all that people do about them. `docs/internals/failed-messages.md` gives an overview. */
export class FailuresModule implements EngineModule {
  readonly advisoryStreams: AdvisoryStreams;
  readonly #ledger: FailureLedger;
  readonly #clients: ClientActivity;
  readonly #kept: KeptStreams;
  #desk: Desk | null = null;
  #followedAt = -Infinity;
  #listedAt = -Infinity;
  #wasRestored = false;

  constructor(private readonly context: ModuleContext) {
    const { failures, clients } = context.modules.get(ActivityModule);
    [this.#ledger, this.#clients] = [failures, clients];
    this.#kept = new KeptStreams(context, (stream, isKept) => {
      if (isKept) this.#keep(failures.failures.filter((one) => one.stream === stream));
      else this.#desk?.keeper.forget(stream);
    });
    failures.onFailure = (failure) => this.#kept.all.has(failure.stream) && this.#keep([failure]);
    this.advisoryStreams = new AdvisoryStreams({
      ...context,
      isHeard: (account, since) => clients.hasFailuresSince(account, since),
      read: async (stream, range) => {
        // A read ends with "no message found", which the servers publish as an API advisory.
        if (context.collector.echo.isPaused(stream.account)) return null;
        const read = await (await this.#openDesk())?.readAdvisories(stream, range);
        return read?.ok ? read.value : null;
      },
    });
  }

  readonly operations: Partial<OpHandlers> = {
    listFailures: async (query, { page }) =>
      ok(await this.#list({ ...query, filter: ownFilter(query.filter, page) }, page)),
    messageFates: async (query) => ok(await readFates(this.context, query)),
    previewFailures: (refs, { page }) =>
      this.#use((desk) =>
        desk.preview(
          refs.flatMap((ref) => this.#ledger.get(ref) ?? []),
          page,
        ),
      ),
    dismissFailures: async ({ until, isDismissed, only, filter: asked }, { page }) => {
      if (editorOf(this.context, page) === null) return notAvailable;
      const selected = selectedOf(this.#ledger, { filter: ownFilter(asked, page), only });
      const filter = only === null ? asked : allFailures;
      const { contentsOf } = await this.#inspect(selected, { filter, groupBy: null }, page);
      const changed = selected.filter(
        (one) =>
          one.at <= until && hasContents(one, filter, contentsOf) && (isDismissed ? canDismiss(one) : one.isDismissed),
      );
      for (const message of changed) this.#ledger.change(message, { isDismissed });
      return ok(changed.length);
    },
    keepFailures: ({ stream, limits }, { page }) =>
      this.#use(async (desk): Promise<KeepOutcome> => {
        const prepared = limits && (await desk.prepareKeeping(stream, limits, page));
        if (prepared && prepared.kind !== 'done') return prepared;
        return { kind: (await this.#kept.set(stream, limits !== null)) ? 'done' : 'notSaved' };
      }),
    planResend: (request, { page }) => this.#use((desk) => desk.plan(ownRequest(request, page), page)),
    startResend: (request, { page }) => this.#use((desk) => desk.start(ownRequest(request, page), request.basis, page)),
  };

  update(model: ClusterModel): void {
    const { engine, modules } = this.context;
    const ledger = this.#ledger;
    this.#kept.update();
    if (!this.#isRestored) return;
    if (!this.#wasRestored) this.#keep(ledger.failures.filter(({ stream }) => this.#kept.all.has(stream)));
    this.#wasRestored = true;
    if (model.link !== 'live') return;
    if (engine.history !== null || model.now - this.#listedAt < listedFor) this.advisoryStreams.update(model);

    // This looks at every message, so it does so less often when there are many.
    if (Math.abs(model.now - this.#followedAt) < Math.max(500, ledger.failures.length / 30)) return;
    this.#followedAt = model.now;
    followModel(ledger, model, (account) => this.#clients.listening.since(account));
    const runs = modules.get(RunsModule).rows;
    for (const message of ledger.replayed) if (!runs.has(message.attempt?.run ?? '')) ledger.drop(message);
  }

  stop(): void {
    this.#desk?.stop();
  }

  get #isRestored(): boolean {
    return this.context.engine.history === null || this.#ledger.journal !== null;
  }

  async #list(query: FailureQuery, page: QueryingPage): Promise<FailureListing> {
    const { account, stream, consumer, run } = query.filter;
    const { clock, engine, model, since } = this.context;
    // The list would seem empty while the service still reads it from its disk.
    while (!this.#isRestored && Math.abs(clock.now() - since) < restoreTime) await sleep(clock, 50);
    const at = clock.now();
    this.#listedAt = at;
    if (account !== null)
      await engine.contentBudget?.lease({ account, isTenant: page.service?.tenant !== undefined, person: '' }).turn();
    const candidates = candidatesOf(this.#ledger, query.filter);
    const { contentsOf, ...reading } = await this.#inspect(candidates, query, page);

    const about = consumer === null ? stream : consumerPlace(consumer).stream;
    const within = account ?? (about && accountInKey(about));
    const isWithin = (key: StreamKey) =>
      (within ?? accountInKey(key)) === accountInKey(key) && model().streams.has(key);
    const { listening } = this.#clients;
    const overflows = [...this.#ledger.overflow].filter(([id]) => (within ?? id) === id);
    const mayKnowRun =
      run !== null && (account === null || this.context.modules.get(RunsModule).rows.get(run)?.account === account);
    return {
      ...pageOf(candidates, query, contentsOf),
      ...reading,
      at,
      overflow: overflows.reduce((sum, [, dropped]) => sum + dropped, 0),
      firstListened: listening.firstListened(within),
      gaps: listening.endedGaps(within),
      advisoryStreams: [...this.advisoryStreams.cursors.keys()].filter(isWithin),
      kept: [...this.#kept.all]
        .filter((key) => isWithin(key) && (about ?? key) === key)
        .map((key) => ({
          stream: key,
          problem: this.#desk ? this.#desk.keeper.problemOf(key) : { kind: 'needsConnection' },
        })),
      trouble: mayKnowRun ? (this.#desk?.troubleOf(run) ?? null) : null,
    };
  }

  /** Reads the contents of the messages, as far as a query needs them. */
  async #inspect(
    messages: readonly TrackedMessage[],
    { filter, groupBy }: Omit<FailureQuery, 'offset'>,
    page: QueryingPage,
  ) {
    if (!needsContents(filter, groupBy)) return { contentsOf: notRead, unread: 0, problem: null };
    const desk = await this.#openDesk();
    return (
      desk?.inspect(messages, filter.text, page) ?? { contentsOf: notRead, unread: messages.length, problem: denied }
    );
  }

  #keep(messages: readonly TrackedMessage[]): void {
    if (this.#kept.all.size === 0) return;
    const keep = (desk: Desk | null) => messages.forEach((message) => desk?.keeper.keep(message));
    if (this.#desk) keep(this.#desk);
    else this.#openDesk().then(keep, this.context.onError);
  }

  async #use<Value>(work: (desk: Desk) => Promise<Value>): Promise<Result<Value, OpError>> {
    const desk = await this.#openDesk();
    return desk ? ok(await work(desk)) : notAvailable;
  }

  /** `null`: this engine or this user is read-only. */
  async #openDesk(): Promise<Desk | null> {
    const commands = await this.context.modules.get(ActionsModule).commands();
    return commands && (this.#desk ??= commands.openFailureDesk(failureHost(this.context, () => this.#isRestored)));
  }
}

const denied = { kind: 'denied' } as const;

/** One that is on its way gets its outcome first. */
function canDismiss(message: TrackedMessage): boolean {
  return isFailure(message) && !isSettled(message.state) && message.attempt?.outcome !== 'sending';
}

/** A tenant's filter is always of its own account. */
function ownFilter(filter: FailureFilter, { service }: QueryingPage): FailureFilter {
  return service?.tenant ? { ...filter, account: service.tenant.account } : filter;
}

function ownRequest({ source, draft, choices }: ResendRequest, page: QueryingPage): ResendRequest {
  return {
    draft,
    choices,
    source: source.kind === 'failures' ? { ...source, filter: ownFilter(source.filter, page) } : source,
  };
}
