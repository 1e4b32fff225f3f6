/** Copies a closed stream by passing its snapshot on to a restore, chunk by chunk. Nothing is written to Conclave's disk. */
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { closedSettings } from '#domain/handovers/settings.ts';
import { err, ok } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import { sleep } from '#lib/waiting.ts';
import { receiveSnapshot } from '#transport/account-snapshot.ts';
import { subject } from '#transport/subject.ts';
import { restoreReply, snapshotReply } from '#wire/ops/backup.ts';
import { streamReply } from '#wire/ops/change.ts';
import { refusalOf } from '#commands/account/api-request.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { reserveConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import { done, failedRequest, type HandoverAttempt, type SiteStream } from './site-stream.ts';
import { closingToken, isLastLeg, settingsOfLeg, type Step, type HandoverContext } from './step.ts';

const chunkSize = 128 * 1024;
/** A transfer ends with its leader, and a restore right after a deletion of its name sometimes fails. */
const maxTransfers = 3;
/** A server gives up a restore 5 s after its last chunk, and only then frees the name (ms). */
const abandonTime: DurationMs = 6000;
const chunkDeadline: DurationMs = 20_000;
/** Once it has all the data, a server before 2.15 only begins to restore. It is given this long for each MB (ms). */
const timePerMegabyte: DurationMs = 200;

export const copyBySnapshot: Step = async (context) => {
  const original = await context.from.look();
  if (!original.ok) return original;
  context.note({ verifiedTo: 0 });
  for (let transfers = 1; ; transfers += 1) {
    const cleared = await deleteCopy(context);
    const copied = cleared.ok ? await transfer(context, original.value) : cleared;
    if (copied.ok)
      return context.record.legs.length > 1 && isLastLeg(context.record) ? reserveConsumers(context) : done;
    if (!cleared.ok || transfers === maxTransfers || context.signal.aborted) return copied;
    await sleep(context.deps.clock, abandonTime, context.signal);
  }
};

async function transfer(context: HandoverContext, original: SeenStream): HandoverAttempt {
  const { deps, from, to, record, signal, report } = context;
  const { account, domain, name } = from.place;
  const [own, prefix] = [ownConnection(deps, account), deps.apiPrefix(account, domain)];
  if (!own.ok) return failedRequest(own.error);
  if (prefix === null) return failedRequest({ kind: 'noAccess' });
  const config = closedSettings(settingsOfLeg(record).to, closingToken(record, 'to'));
  const restore = jsonText({ config, state: original.state });
  const begun = await to.once(['STREAM', 'RESTORE', to.place.name], restore, restoreReply, true);
  if (!begun.ok) return failedRequest(begun.error);

  // A work queue would remove what its consumers have acknowledged before it is compared.
  const withConsumers = record.legs.length === 1 && config['retention'] === 'limits';
  const upload = new Upload(to, begun.value.deliverTo, (bytes) =>
    report(Math.min(bytes, original.bytes), original.bytes),
  );
  const received = await receiveSnapshot(
    own.value,
    deps.clock,
    {
      subject: subject(...prefix, 'STREAM', 'SNAPSHOT', name),
      body: (deliverTo) =>
        jsonText({ deliver_subject: deliverTo, chunk_size: chunkSize, no_consumers: !withConsumers }),
      firstResponseMs: 4000,
      begun: ({ payload }) => snapshotReply.read(payload).ok,
      chunk: async (bytes) => (await upload.send(bytes, chunkDeadline)).ok,
    },
    signal,
  );
  const sent = await upload.sent();
  if (!sent.ok) return sent;
  if (!received.ok || received.value === null) return err({ kind: 'transferFailed' });
  return upload.send(new Uint8Array(), chunkDeadline + (timePerMegabyte * original.bytes) / 1e6);
}

/** Sends the chunks of a restore in order. An empty one ends it. After a failure, nothing more is sent. */
class Upload {
  readonly #serial = new Serial();
  #outcome: Awaited<HandoverAttempt> = done;
  #bytes = 0;

  constructor(
    private readonly to: SiteStream,
    private readonly subject: string,
    private readonly report: (bytes: number) => void,
  ) {}

  send(chunk: Uint8Array, deadline: DurationMs): HandoverAttempt {
    return this.#serial.run(
      async () => (this.#outcome = this.#outcome.ok ? await this.#send(chunk, deadline) : this.#outcome),
    );
  }

  async sent(): HandoverAttempt {
    await this.#serial.idle();
    return this.#outcome;
  }

  async #send(chunk: Uint8Array, deadline: DurationMs): HandoverAttempt {
    const { site, place, patience } = this.to;
    // A copy of its own, because a message port would clone the whole buffer that the chunk is part of.
    const message = { subject: this.subject, headers: [], body: new Uint8Array(chunk) };
    let answer = await site.publish(place.account, message, deadline);
    // The server's subscription may arrive after its response.
    for (
      let tries = 0;
      tries < 30 && this.#bytes === 0 && !answer.ok && answer.error.kind === 'nobodyListens';
      tries += 1
    ) {
      await sleep(patience.clock, 100);
      answer = await site.publish(place.account, message, deadline);
    }
    if (!answer.ok)
      return answer.error.kind === 'denied' ? failedRequest(answer.error) : err({ kind: 'transferFailed' });
    this.report((this.#bytes += chunk.length));
    const reply = answer.value.length === 0 ? ok(null) : streamReply.read(answer.value);
    if (reply.ok) return done;
    if (reply.error.kind === 'refused') return failedRequest(refusalOf(reply.error));
    const description = withoutPaths(new TextDecoder().decode(answer.value.subarray(0, 300)));
    return failedRequest({ kind: 'refused', code: null, description });
  }
}
