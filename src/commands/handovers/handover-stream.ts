import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { identityOf } from '#domain/cluster/model/identity.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json, JsonObject } from '#domain/config/schema/write.ts';
import type { SeenConsumer } from '#domain/handovers/consumers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { JetStreamClient, type Queried, type ReplyDecoder } from '#collect/jetstream/client.ts';
import { isPassing, type ErrorName } from '#collect/jetstream/errors.ts';
import { err, ok } from '#lib/result.ts';
import { waitUntil, type Wait } from '#lib/waiting.ts';
import { streamReply } from '#wire/ops/change.ts';
import { seenConsumerPage, seenConsumerReply, seenStreamReply, settingsReply } from '#wire/ops/handover.ts';
import { nullIf, StreamClient } from '#commands/stream-client.ts';
import type { HandoverSite } from './site.ts';
import { must, stopStep } from './step-error.ts';

/** A new group has to elect the leader that responds to a change (ms). */
const changeDeadline: DurationMs = 8000;

/** What a handover does with one stream. Each change has the same result if it is sent twice, so it is repeated. */
export class HandoverStream {
  readonly place: StreamAddress;
  readonly client: StreamClient;

  /** `wait`: for how long a request that fails for a passing reason is repeated. */
  constructor(
    readonly site: HandoverSite,
    readonly key: StreamKey,
    readonly wait: Omit<Wait, 'pause'>,
  ) {
    this.place = streamPlace(key);
    this.client = new StreamClient((request) => site.request(this.place, request), this.place.name);
  }

  /** `null`: there is no such stream. */
  find(): Promise<SeenStream | null> {
    return this.ask(async () => {
      const found = await this.client.find(seenStreamReply);
      if (!found.ok) return found;
      return found.value === 'leaderless' ? err({ kind: 'silent' }) : ok(found.value);
    });
  }

  async look(): Promise<SeenStream> {
    return (await this.find()) ?? stopStep('streamGone');
  }

  /** Unlike {@link find}, this needs no leader. `null`: the first server to respond runs no such stream. */
  settings(): Promise<JsonObject | null> {
    return this.ask(() => this.client.peek(settingsReply));
  }

  /**
   * It counts as done if the name is in use, because servers refuse even the repeated request for a mirror. The caller
   * must therefore look whose stream it is.
   */
  create(settings: JsonObject): Promise<void> {
    return this.#change(['STREAM', 'CREATE', this.place.name], settings, undefined, 'streamNameInUse');
  }

  update(settings: JsonObject): Promise<void> {
    return this.#change(['STREAM', 'UPDATE', this.place.name], settings);
  }

  /** `seen`: `null` for a name that the meta group keeps without a stream. */
  delete(seen: SeenStream | null): Promise<void> {
    return this.#change(['STREAM', 'DELETE', this.place.name], null, seen, 'streamNotFound');
  }

  /** Removes the messages on these subjects below a sequence. */
  async purge(seen: SeenStream, filter: string, below: number): Promise<void> {
    // Servers take a sequence of 0 or 1 as none, and would then remove all.
    if (below > 1)
      await this.#change(['STREAM', 'PURGE', this.place.name], { seq: below, ...(filter !== '>' && { filter }) }, seen);
  }

  deleteMessage(seen: SeenStream, seq: number): Promise<void> {
    const tokens = ['STREAM', 'MSG', 'DELETE', this.place.name];
    return this.#change(tokens, { seq, no_erase: true }, seen, 'sequenceNotFound', 'messageNotDeleted');
  }

  /** Without Conclave's own. */
  async consumers(): Promise<readonly SeenConsumer[]> {
    const listed = await this.#patiently(() => this.client.allConsumers(seenConsumerPage));
    if (!listed.ok && listed.error.kind === 'silent') stopStep('consumersSilent');
    return must(listed).filter(({ name }) => !isReader(name));
  }

  /** `null`: there is no such consumer. */
  consumer(name: string): Promise<SeenConsumer | null> {
    return this.ask(() => this.client.peekConsumer(name, seenConsumerReply));
  }

  createConsumer(name: string, config: JsonObject): Promise<void> {
    return this.#change(['CONSUMER', 'CREATE', this.place.name, name], { stream_name: this.place.name, config });
  }

  /** Without a time, it resumes the consumer. Like the next, it counts as done if the consumer is gone. */
  pauseConsumer(name: string, until: string | undefined): Promise<void> {
    const body = until === undefined ? {} : { pause_until: until };
    return this.#change(['CONSUMER', 'PAUSE', this.place.name, name], body, undefined, 'consumerNotFound');
  }

  moveConsumer(seen: SeenStream, verb: 'DELETE' | 'RESET', name: string, body: JsonObject | null): Promise<void> {
    return this.#change(['CONSUMER', verb, this.place.name, name], body, seen, 'consumerNotFound');
  }

  /** Sends a change that is not repeated. */
  changeOnce<Value>(
    tokens: readonly string[],
    body: Json,
    decoder: ReplyDecoder<Value>,
    seen?: SeenStream | null,
  ): Queried<Value> {
    const identity = seen && identityOf(seen);
    const client = new JetStreamClient((request) => this.site.change(this.key, { ...request, seen: identity }));
    return client.request(tokens, body === null ? '' : jsonText(body), decoder, changeDeadline);
  }

  async ask<Value>(send: () => Queried<Value>): Promise<Value> {
    return must(await this.#patiently(send));
  }

  /** Looks again and again until the stream is as wanted. `null`: `progressOf` has stood still for too long. */
  async until(
    isReached: (seen: SeenStream) => boolean,
    progressOf?: (seen: SeenStream) => number,
  ): Promise<SeenStream | null> {
    const seen = await waitUntil({ ...this.wait, pause: 5, maxPause: 500 }, () => this.look(), isReached, progressOf);
    if (isReached(seen)) return seen;
    this.checkAborted();
    return null;
  }

  async settled(): Promise<SeenStream> {
    return (await this.until(({ isSettled }) => isSettled)) ?? stopStep('replicasBehind');
  }

  /** Waits until each server that has restarted since that time holds all the messages that the stream's others hold. */
  async refilled({ servers }: SeenStream, since: LocalMs): Promise<void> {
    const look = () => this.site.shortReplicas({ stream: this.key, servers, since });
    const short = await waitUntil({ ...this.wait, pause: 1000 }, look, (seen) => seen?.length === 0);
    if (short?.length === 0) return;
    this.checkAborted();
    stopStep(short?.[0] ? { kind: 'replicaShort', server: short[0] } : 'replicasBehind');
  }

  checkAborted(): void {
    if (this.wait.signal.aborted) stopStep({ kind: 'request', failure: { kind: 'aborted' } });
  }

  async #change(
    tokens: readonly string[],
    body: Json,
    seen?: SeenStream | null,
    ...done: readonly ErrorName[]
  ): Promise<void> {
    await this.ask(async () => nullIf(await this.changeOnce(tokens, body, streamReply, seen), ...done));
  }

  async #patiently<Value>(send: () => Queried<Value>): Queried<Value> {
    this.checkAborted();
    const answer = await waitUntil({ ...this.wait, pause: 200 }, send, (seen) => seen.ok || !isPassing(seen.error));
    if (!answer.ok) this.checkAborted();
    return answer;
  }
}
