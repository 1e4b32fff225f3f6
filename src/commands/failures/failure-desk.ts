import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { CommandPort, Outcome } from '#domain/actions/commands/command.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import {
  isKeepStreamFor,
  keepStreamConfig,
  keepStreamOf,
  type KeepLimits,
  type KeepOutcome,
} from '#domain/failures/keep-stream.ts';
import type { FailurePreview, FailurePreviews, ReadContents } from '#domain/failures/listing.ts';
import type { ResendPlanning, ResendRequest, ResendError } from '#domain/failures/resend.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { startOf } from '#domain/messages/bodies/body-start.ts';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import { type SequenceRange, fieldsOf } from '#domain/messages/reading/messages.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import type { Result } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { readBatch } from '#commands/account/content-access.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';
import { Keeper } from './keeper.ts';
import { PageReadings } from './page-readings.ts';
import { readAdvisories } from './read-advisories.ts';
import { readEach, readTracked } from './read-messages.ts';
import { Resender } from './resender.ts';
import { WorkerWatch } from './workers.ts';

export interface DeskParts {
  readonly deps: PipelineDeps;
  readonly actions: CommandPort;
  /** The pipeline as a page's person or tenant has it. */
  readonly pipelineFor: (page: QueryingPage) => PipelineDeps;
}

/** All work on failed messages that reads their contents or changes the cluster. */
export class FailureDesk {
  readonly keeper: Keeper;
  readonly #resender: Resender;
  readonly #readings: PageReadings;
  readonly #workers: WorkerWatch;
  readonly #stopped = new AbortController();

  constructor(
    private readonly parts: DeskParts,
    private readonly host: FailureHost,
  ) {
    this.keeper = new Keeper(parts.deps, host, this.#stopped.signal);
    this.#readings = new PageReadings(host.ledger);
    this.#workers = new WorkerWatch(parts.deps, host);
    this.#resender = new Resender(host, this.#readings, this.#workers, this.#stopped.signal);
  }

  /** Reads some more of the messages' subjects, and looks for a text in them. */
  inspect(messages: readonly TrackedMessage[], text: string, page: QueryingPage) {
    const probe = { text, target: null };
    return this.#readings.use(this.parts.pipelineFor(page), page, async ({ index }) => {
      const contentsOf: ReadContents = (message) => index.get(message, probe);
      return { ...(await index.read(messages, probe)), contentsOf };
    });
  }

  async preview(messages: readonly TrackedMessage[], page: QueryingPage): Promise<FailurePreviews> {
    const previews: FailurePreview[] = [];
    let problem: AccountQueryError | null = null;
    const take = ({ account, id }: TrackedMessage, found: StoredMessage | null) => {
      if (found)
        previews.push({
          account,
          id,
          subject: found.subject,
          size: found.body.length,
          preview: previewOf(found.body),
          ...startOf(found.body, fieldsOf(found.headers)),
        });
    };
    for (const stream of new Set(messages.map((message) => message.stream))) {
      const own = messages.filter((message) => message.stream === stream);
      const read = await readBatch(this.parts.pipelineFor(page), page, stream, (apart) =>
        readEach(apart, stream, own, { read: (message) => readTracked(apart, this.host.ledger, message), take }),
      );
      if (!read.ok) problem ??= read.error;
    }
    return { previews, problem };
  }

  plan(request: ResendRequest, page: QueryingPage): Promise<ResendPlanning> {
    return this.#resender.plan(this.parts.pipelineFor(page), request, page);
  }

  start(request: ResendRequest, basis: string, page: QueryingPage): Promise<Result<string, ResendError>> {
    return this.#resender.start(this.parts.pipelineFor(page), request, basis, page);
  }

  troubleOf(run: string): ResendError | null {
    return this.#resender.troubleOf(run);
  }

  /** Creates the stream for the copies of a stream's failed messages, unless it exists. */
  async prepareKeeping(stream: StreamKey, limits: KeepLimits, page: QueryingPage): Promise<KeepOutcome> {
    const { actions, pipelineFor } = this.parts;
    const deps = pipelineFor(page);
    const { account, domain } = streamPlace(stream);
    await deps.read({ kind: 'account', account });
    const [source, existing] = [stream, keepStreamOf(stream)].map((key) => deps.model()?.streams.get(key));
    if (existing) return { kind: isKeepStreamFor(stream, existing) ? 'done' : 'nameTaken' };
    // Without its configuration, the copies might be placed where the originals may not be.
    if (!source?.config) return notCreated({ kind: 'aborted', reason: 'notReported' });
    const asker = page.service ?? {};
    const config = jsonText(streamRequest(keepStreamConfig(source, limits)));
    const plan = await actions.plan({ kind: 'streamCreate', account, domain, config }, asker);
    if (plan.permit.kind === 'refused') return notCreated({ kind: 'aborted', reason: plan.permit.reason });
    const ran = await actions.run(plan, this.#stopped.signal, asker);
    if (!ran.ok) return notCreated({ kind: 'aborted', reason: ran.error });
    return ran.value.kind === 'verified' ? { kind: 'done' } : notCreated(ran.value);
  }

  readAdvisories(stream: StreamModel, range: SequenceRange): Queried<Count> {
    return readAdvisories(this.parts.deps, this.host.ledger, stream, range);
  }

  stop(): void {
    this.#stopped.abort();
    this.#readings.stop();
    this.#workers.stop();
  }
}

const notCreated = (outcome: Outcome): KeepOutcome => ({ kind: 'notCreated', outcome });
