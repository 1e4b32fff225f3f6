/** Copies a closed stream by passing its snapshot on to a restore, chunk by chunk. Nothing is written to Conclave's disk. */
import { withoutPaths } from '#domain/actions/commands/without-paths.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { goWithSnapshot } from '#domain/handovers/consumers.ts';
import type { HandoverError } from '#domain/handovers/handover.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { closedSettings, settingsIn } from '#domain/handovers/settings.ts';
import { isBucket } from '#domain/handovers/uncopied.ts';
import { apiSubject } from '#collect/jetstream/client.ts';
import { refusalOf } from '#collect/jetstream/errors.ts';
import { ok } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import { receiveSnapshot } from '#transport/account-snapshot.ts';
import { subject } from '#transport/subject.ts';
import { restoreReply, snapshotReply } from '#wire/ops/backup.ts';
import { streamReply } from '#wire/ops/change.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import { reserveConsumers } from './consumer-steps.ts';
import { deleteCopy } from './delete-copy.ts';
import type { HandoverStream } from './handover-stream.ts';
import { verifyCopy } from './stream-steps.ts';
import { attempt, must, stopStep, type HandoverAttempt } from './step-error.ts';
import { closingToken, isByMirror, isLastLeg, settingsOfLeg, type Step, type HandoverContext } from './step.ts';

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
  context.note({ verifiedTo: 0 });
  for (let transfers = 1; ; transfers += 1) {
    await deleteCopy(context);
    const copied = await attempt(() => transfer(context, original));
    if (copied.ok) break;
    await sleep(context.deps.clock, abandonTime, context.signal);
    const isLast = transfers === maxTransfers || isTooLarge(copied.error);
    // What a restore has left could be read under the name that applications use.
    if (isLast) await attempt(() => deleteCopy(context));
    if (isLast || context.signal.aborted) stopStep(copied.error);
  }
  if (context.record.legs.length > 1 && isLastLeg(context.record)) await reserveConsumers(context);
};

/** A restore refuses a message above the stream's `max_msg_size` or the server's `max_payload`, each time. */
function isTooLarge(trouble: HandoverError): boolean {
  const failure = trouble.kind === 'request' ? trouble.failure : null;
  return failure?.kind === 'refused' && failure.description.includes('exceeds maximum');
}

/**
 * The clients of a bucket purge old chunks and markers by its name, also from a copy that has that name and is not open yet.
 * Nobody reads those, so the copy is made again.
 */
export const verifyOrCopyAgain: Step = async (context) => {
  const mayRepeat = isBucket(settingsIn(context.record.old)) && !isByMirror(context.record);
  for (let transfers = 1; ; transfers += 1) {
    const verified = await attempt(() => verifyCopy(context));
    if (verified.ok) return;
    if (!mayRepeat || verified.error.kind !== 'differs' || transfers === maxTransfers) stopStep(verified.error);
    await copyBySnapshot(context);
  }
};

async function transfer(context: HandoverContext, original: SeenStream): Promise<void> {
  const { deps, from, to, record, signal, report } = context;
  const { account, domain, name } = from.place;
  const transport = must(ownConnection(deps, account));
  const snapshot = must(apiSubject(deps.apiPrefix(account, domain), ['STREAM', 'SNAPSHOT', name]));
  // Its followers would answer direct gets while they are still empty.
  const config = { ...closedSettings(settingsOfLeg(record).to, closingToken(record, 'to')), allow_direct: false };
  const withConsumers = goWithSnapshot(await from.consumers(), settingsIn(record.wanted));
  const begun = must(
    await to.changeOnce(['STREAM', 'RESTORE', to.place.name], { config, state: original.state }, restoreReply),
  );

  const upload = new Upload(to, begun.deliverTo, (bytes) => report(Math.min(bytes, original.bytes), original.bytes));
  const received = await receiveSnapshot(
    transport,
    deps.clock,
    {
      subject: subject(...snapshot),
      body: (deliverTo) =>
        jsonText({ deliver_subject: deliverTo, chunk_size: chunkSize, no_consumers: !withConsumers }),
      firstResponseMs: 4000,
      begun: ({ payload }) => snapshotReply.read(payload).ok,
      chunk: async (bytes) => (await upload.send(bytes, chunkDeadline)).ok,
    },
    signal,
  );
  await upload.sent();
  if (!received.ok || received.value === null) stopStep('transferFailed');
  await upload.send(new Uint8Array(), chunkDeadline + (timePerMegabyte * original.bytes) / 1e6);
  await upload.sent();
}

/** Sends the chunks of a restore in order. An empty one ends it. After a failure, nothing more is sent. */
class Upload {
  readonly #serial = new Serial();
  #outcome: Awaited<HandoverAttempt> = ok(undefined);
  #bytes = 0;

  constructor(
    private readonly to: HandoverStream,
    private readonly subject: string,
    private readonly report: (bytes: number) => void,
  ) {}

  send(chunk: Uint8Array, deadline: DurationMs): HandoverAttempt {
    return this.#serial.run(
      async () => (this.#outcome = this.#outcome.ok ? await attempt(() => this.#send(chunk, deadline)) : this.#outcome),
    );
  }

  async sent(): Promise<void> {
    await this.#serial.idle();
    if (!this.#outcome.ok) stopStep(this.#outcome.error);
  }

  async #send(chunk: Uint8Array, deadline: DurationMs): Promise<void> {
    const { site, place, wait } = this.to;
    // A copy of its own, because a message port would clone the whole buffer that the chunk is part of.
    const message = { subject: this.subject, headers: [], body: new Uint8Array(chunk) };
    // The server's subscription may arrive after its response.
    const answer = await waitUntil(
      { ...wait, timeout: 3000, pause: 100 },
      () => site.publish(place.account, message, deadline),
      (seen) => seen.ok || seen.error.kind !== 'nobodyListens' || this.#bytes > 0,
    );
    if (!answer.ok)
      stopStep(answer.error.kind === 'denied' ? { kind: 'request', failure: answer.error } : 'transferFailed');
    this.report((this.#bytes += chunk.length));
    const reply = answer.value.length === 0 ? ok(null) : streamReply.read(answer.value);
    if (reply.ok) return;
    const description = withoutPaths(new TextDecoder().decode(answer.value.subarray(0, 300)));
    const failure =
      reply.error.kind === 'refused' ? refusalOf(reply.error) : ({ kind: 'refused', code: null, description } as const);
    stopStep({ kind: 'request', failure });
  }
}
