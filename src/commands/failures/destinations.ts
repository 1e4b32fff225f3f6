import { consumerKey, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isPublishSubject } from '#domain/base/subjects.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { filtersOf } from '#domain/config/consumer/fields.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import { routerFor, type Demand, type PublishDestination, type PublishRoute } from '#domain/failures/routing.ts';
import type { SkipReason, TrackedMessage } from '#domain/failures/tracked-message.ts';
import { matchesStreamSubjects } from '#domain/publishing/publish-subject.ts';
import { isServerSubject } from '#domain/session/access/server-subject.ts';
import { compareNames } from '#lib/compare-names.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { consumerStatePage } from '#wire/ops/account.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';

/** How long a stream's consumers are taken to be the same (ms). */
const maxAge: DurationMs = 2000;

type Router = ReturnType<typeof routerFor>;

/** Finds out who would get a message that is published now. The model may be a minute behind, so it asks the leaders. */
export class Destinations {
  readonly #known = new Map<StreamKey, { readonly at: LocalMs; readonly router: Router }>();
  /** Of the latest message of a replay, since the next one most likely goes there too. */
  #latest: StreamModel | undefined;

  constructor(
    private readonly deps: PipelineDeps,
    private readonly host: Pick<FailureHost, 'copiesOf'>,
  ) {}

  /** Until this is called, all routes are by one reading of each stream. */
  refresh(olderThan = maxAge): void {
    for (const [stream, { at }] of this.#known) if (this.deps.clock.now() - at >= olderThan) this.#known.delete(stream);
  }

  /** A failed message goes back into its own stream, and one of a replay into whichever listens on the subject. */
  async routeOf(
    { stream, consumer }: Pick<TrackedMessage, 'stream' | 'consumer'>,
    subject: string | null,
    demand: Demand,
  ): Promise<Result<PublishRoute | SkipReason, ResendError>> {
    if (subject === null || !isPublishSubject(subject)) return ok('noSubject');
    const into = consumer === null ? this.#listenerOf(stream, subject) : stream;
    if (into === undefined) return ok(isServerSubject(subject) ? 'serverSubject' : 'notListened');
    const known = this.#known.get(into);
    if (known) return ok(known.router(subject, demand));
    const destination = await this.#read(into);
    if (!destination.ok) return destination;
    const router = routerFor(destination.value);
    this.#known.set(into, { at: this.deps.clock.now(), router });
    return ok(router(subject, demand));
  }

  #listenerOf(source: StreamKey, subject: string): StreamKey | undefined {
    const { account, domain } = streamPlace(source);
    const listens = (one: StreamModel) =>
      one.account === account && one.domain === domain && matchesStreamSubjects(one.config?.subjects ?? [], subject);
    if (this.#latest === undefined || !listens(this.#latest))
      this.#latest = [...(this.deps.model()?.streams.values() ?? [])].find(listens);
    return this.#latest?.key;
  }

  async #read(stream: StreamKey): Promise<Result<PublishDestination, ResendError>> {
    const { deps, host } = this;
    const client = streamClient(deps, streamPlace(stream));
    const [info, listed] = await Promise.all([client.info(streamDetailReply), client.consumers(consumerStatePage)]);
    if (!info.ok) return info;
    if (!listed.ok) return listed;
    if (!listed.value.complete) return err({ kind: 'consumersUnknown' });
    const consumers = listed.value.items
      .filter(({ name, facts }) => !facts.internal && !isReader(name))
      .sort((a, b) => compareNames(a.name, b.name))
      .map(({ name, config, facts }) => ({
        key: consumerKey(stream, name),
        config,
        filters: filtersOf(config),
        ackFloor: facts.ackFloor.streamSeq,
        isPaused: facts.paused,
      }));
    const model = deps.model();
    const { config, unknown, stored } = info.value;
    return ok({ stream, config, unknown, stored, consumers, copiedTo: model ? host.copiesOf(stream, model) : [] });
  }
}
