import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { accountInKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { inboxPrefixOf } from '#domain/live-subjects/request.ts';
import {
  coversInboxes,
  isWithheld,
  isWithheldFromTenant,
  maxWatchLag,
  type SubjectWatchArgs,
} from '#domain/live-subjects/watch.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { filterOf, listen } from '#transport/account-listen.ts';
import type { ServerLink } from '#transport/link.ts';
import type { Subject } from '#transport/subject.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import { firstRevision, type JobContext, type JobStarter } from '#commands/account/jobs.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { accountLink } from './account-link.ts';
import { WatchSample } from './watch-sample.ts';

/** How often the lag is measured, and the counts are reported while everything is dropped (ms). */
const checkEvery: DurationMs = 250;

/** Subscribes to a subject on a connection of its own, so that a flood holds up nothing else of the account. */
export async function watchJob(deps: PipelineDeps, args: SubjectWatchArgs, page: QueryingPage): Queried<JobStarter> {
  const transport = await accountLink(deps, args.account, page.closed);
  if (!transport.ok) return transport;
  const subject = filterOf(args.subject);
  if (subject === null) return err({ kind: 'unsendable' });
  if (coversInboxes(subject)) return err({ kind: 'notSent', reason: 'coversInboxes' });
  // A push consumer would take the watch for its client, and deliver to it.
  const isDeliverSubject = [...(deps.model()?.consumers.values() ?? [])].some(
    ({ stream, config }) => config?.deliverSubject === subject && accountInKey(stream) === args.account,
  );
  if (isDeliverSubject) return err({ kind: 'notSent', reason: 'deliverSubject' });
  const inboxPrefix = inboxPrefixOf(transport.value.inbox());
  const withholds = page.service?.tenant ? (on: string) => isWithheldFromTenant(on, inboxPrefix) : isWithheld;
  return ok((context) => {
    const watch = new SubjectWatch(deps.clock, context, new WatchSample(withholds));
    return {
      report: (after) => ({ report: watch.report(after) }),
      run: () => watch.run(transport.value, subject, args.duration),
      link: transport.value,
    };
  });
}

type Ending = AccountQueryError | null;

class SubjectWatch {
  #revision = firstRevision;
  #since: LocalMs | null = null;
  #isOverrun = false;

  constructor(
    private readonly clock: PipelineDeps['clock'],
    private readonly context: JobContext,
    private readonly sample: WatchSample,
  ) {}

  report(after: number) {
    const messages = this.sample.after(after);
    return { kind: 'watch', ...this.sample.counts, since: this.#since, isOverrun: this.#isOverrun, messages } as const;
  }

  async run(transport: Transport, subject: Subject, duration: DurationMs): Promise<Ending> {
    const dialled = await transport.dialAnother?.(this.context.signal);
    if (dialled === undefined) return { kind: 'notLive' };
    if (!dialled.ok) return { kind: 'refused', code: null, description: dialled.error.detail ?? dialled.error.code };
    const link = dialled.value;
    const undo: Unsubscribe[] = [() => link.drop()];
    return new Promise<Ending>((end) => {
      listen(link, subject, {
        message: (on, read) => this.sample.offer(on, read, this.clock.now(), this.#revision) && this.#changed(),
        denied: () => end({ kind: 'denied' }),
      });
      undo.push(
        link.onLimit(() => end({ kind: 'refused', code: null, description: 'maximum subscriptions exceeded' })),
        link.onEnd(() => end({ kind: 'connectionLost' })),
        this.clock.after(duration, () => end(null)),
      );
      this.#keepPace(link).then(end, () => end({ kind: 'connectionLost' }));
    }).finally(() => undo.forEach((one) => one()));
  }

  /** A PONG comes after all that the server has for this connection, so its delay is the lag. Ends with the job or the link. */
  async #keepPace(link: ServerLink): Promise<null> {
    const { signal, pause } = this.context;
    let reported = -1;
    while (!signal.aborted) {
      const isInTime = await new Promise<boolean>((resolve, reject) => {
        const cancel = this.clock.after(maxWatchLag, () => resolve(false));
        link
          .ping()
          .then(() => resolve(true), reject)
          .finally(cancel);
      });
      this.#isOverrun = !isInTime;
      if (!isInTime) break;
      this.#since ??= this.clock.now();
      if (reported !== this.sample.counts.received) this.#changed();
      reported = this.sample.counts.received;
      await pause(checkEvery);
    }
    return null;
  }

  #changed(): void {
    this.#revision += 1;
    this.context.changed();
  }
}
