import type { AccountQueryFailure } from '#domain/account/queries.ts';
import type { Clock } from '#domain/base/clock.ts';
import { streamPlace, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json, JsonObject } from '#domain/config/schema/write.ts';
import type { SeenConsumer } from '#domain/handovers/consumers.ts';
import type { HandoverTrouble } from '#domain/handovers/handover.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { Family } from '#wire/decoded.ts';
import { streamReply } from '#wire/ops/change.ts';
import { consumerNamesPage } from '#wire/ops/consumer-info.ts';
import { seenConsumerReply, seenConsumersReply, seenStreamReply, settingsReply } from '#wire/ops/handover.ts';
import { isRefusal, refusalOf, type errorCodes, type Queried } from '#commands/account/api-request.ts';
import type { HandoverSite } from './site.ts';

export type HandoverAttempt<Value = null> = Promise<Result<Value, HandoverTrouble>>;

export interface Patience {
  readonly clock: Pick<Clock, 'now' | 'after'>;
  readonly signal: AbortSignal;
  /** For how long a request that fails for a passing reason is repeated. */
  readonly ms: DurationMs;
}

export const done = ok(null);

export const failedRequest = (failure: AccountQueryFailure) => err<HandoverTrouble>({ kind: 'request', failure });

const passing: readonly AccountQueryFailure['kind'][] = [
  'silent',
  'outcomeUnknown',
  'notLive',
  'needsConnection',
  'noAccess',
];

function mayPass(failure: AccountQueryFailure): boolean {
  return passing.includes(failure.kind) || isRefusal(failure, 'unavailable') || isRefusal(failure, 'streamOffline');
}

/** Whether the cause may pass without a person: a cut link, a full state disk, or a server that is away. */
export function isPassing(trouble: HandoverTrouble): boolean {
  if (trouble.kind === 'request') return mayPass(trouble.failure);
  return ['notSaved', 'replicasBehind', 'consumersSilent', 'unread'].includes(trouble.kind);
}

function isRefused(trouble: HandoverTrouble, ...codes: readonly (keyof typeof errorCodes)[]): boolean {
  return trouble.kind === 'request' && codes.some((code) => isRefusal(trouble.failure, code));
}

/** One stream's part of the JetStream API. Each change here has the same result if it is sent twice, so it is repeated. */
export class SiteStream {
  readonly place: StreamAddress;

  constructor(
    readonly site: HandoverSite,
    readonly key: StreamKey,
    readonly patience: Patience,
  ) {
    this.place = streamPlace(key);
  }

  /**
   * `null`: there is no such stream. A server that does not run its replica also says that the stream is not found. That
   * is therefore confirmed with `CONSUMER.NAMES`, to which only the meta leader responds.
   */
  async find(): HandoverAttempt<SeenStream | null> {
    const { name } = this.place;
    const found = await this.#patiently(async () => {
      const seen = await this.once(['STREAM', 'INFO', name], '', seenStreamReply);
      const seemsGone = !seen.ok && isRefusal(seen.error, 'streamNotFound');
      if (!seemsGone) return seen.ok && seen.value === null ? err({ kind: 'silent' }) : seen;
      const named = await this.once(['CONSUMER', 'NAMES', name], '', consumerNamesPage);
      return named.ok ? err({ kind: 'silent' }) : named;
    });
    return !found.ok && isRefused(found.error, 'streamNotFound') ? ok(null) : found;
  }

  async look(): HandoverAttempt<SeenStream> {
    const found = await this.find();
    if (!found.ok) return found;
    return found.value === null ? err({ kind: 'streamGone' }) : ok(found.value);
  }

  /** Unlike {@link find}, this needs no leader. `null`: the first server to respond runs no such stream. */
  async settings(): HandoverAttempt<JsonObject | null> {
    const found = await this.read(['STREAM', 'INFO', this.place.name], null, settingsReply);
    return !found.ok && isRefused(found.error, 'streamNotFound') ? ok(null) : found;
  }

  /**
   * It counts as done if the name is in use, because servers refuse even the repeated request for a mirror. The caller
   * must therefore look whose stream it is.
   */
  async create(settings: JsonObject): HandoverAttempt {
    const created = await this.change(['STREAM', 'CREATE', this.place.name], settings);
    return !created.ok && isRefused(created.error, 'streamNameInUse') ? done : created;
  }

  update(settings: JsonObject): HandoverAttempt {
    return this.change(['STREAM', 'UPDATE', this.place.name], settings);
  }

  async delete(): HandoverAttempt {
    const deleted = await this.change(['STREAM', 'DELETE', this.place.name], null);
    return !deleted.ok && isRefused(deleted.error, 'streamNotFound') ? done : deleted;
  }

  /** Removes the messages on these subjects below a sequence. */
  purge(filter: string, below: number): HandoverAttempt {
    // Servers take a sequence of 0 or 1 as none, and would then remove all.
    if (below <= 1) return Promise.resolve(done);
    return this.change(['STREAM', 'PURGE', this.place.name], { seq: below, ...(filter !== '>' && { filter }) });
  }

  async deleteMessage(seq: number): HandoverAttempt {
    const deleted = await this.change(['STREAM', 'MSG', 'DELETE', this.place.name], { seq, no_erase: true });
    return !deleted.ok && isRefused(deleted.error, 'sequenceNotFound', 'messageNotDeleted') ? done : deleted;
  }

  async consumers(): HandoverAttempt<readonly SeenConsumer[]> {
    const listed = await this.#patiently(async () => {
      const all: SeenConsumer[] = [];
      for (let offset = 0; ;) {
        const page = await this.once(['CONSUMER', 'LIST', this.place.name], jsonText({ offset }), seenConsumersReply);
        if (!page.ok) return page;
        if (!page.value.isWhole) return err({ kind: 'silent' } as const);
        all.push(...page.value.consumers);
        offset += page.value.limit;
        if (offset >= page.value.total || page.value.limit === 0) return ok(all);
      }
    });
    const isSilent = !listed.ok && listed.error.kind === 'request' && listed.error.failure.kind === 'silent';
    return isSilent ? err({ kind: 'consumersSilent' }) : listed;
  }

  /** `null`: there is no such consumer. */
  async consumer(name: string): HandoverAttempt<SeenConsumer | null> {
    const found = await this.read(['CONSUMER', 'INFO', this.place.name, name], null, seenConsumerReply);
    return !found.ok && isRefused(found.error, 'consumerNotFound') ? ok(null) : found;
  }

  createConsumer(name: string, config: JsonObject): HandoverAttempt {
    return this.change(['CONSUMER', 'CREATE', this.place.name, name], { stream_name: this.place.name, config });
  }

  /** It counts as done if the consumer is gone. */
  async changeConsumer(verb: 'DELETE' | 'PAUSE' | 'RESET', name: string, body: JsonObject | null): HandoverAttempt {
    const changed = await this.change(['CONSUMER', verb, this.place.name, name], body);
    return !changed.ok && isRefused(changed.error, 'consumerNotFound') ? done : changed;
  }

  read<Value>(tokens: readonly string[], body: Json, family: Family<Value>): HandoverAttempt<Value> {
    return this.#patiently(() => this.once(tokens, textOf(body), family));
  }

  async change(tokens: readonly string[], body: Json): HandoverAttempt {
    const changed = await this.#patiently(() => this.once(tokens, textOf(body), streamReply, true));
    return changed.ok ? done : changed;
  }

  async once<Value>(tokens: readonly string[], body: string, family: Family<Value>, isChange = false): Queried<Value> {
    const answer = await this.site.request(this.place, { tokens, body, isChange });
    if (!answer.ok) return answer;
    const reply = family.read(answer.value);
    return reply.ok ? reply : err(refusalOf(reply.error));
  }

  /** Looks again and again until the stream is as wanted. It gives up when `progressOf` has stood still for too long. */
  async until(
    isReached: (seen: SeenStream) => boolean,
    trouble: HandoverTrouble,
    progressOf: (seen: SeenStream) => number = () => 0,
  ): HandoverAttempt<SeenStream> {
    const { clock, signal, ms } = this.patience;
    let latest = { progress: -1, at: clock.now() };
    for (let wait = 5; ; wait = Math.min(500, 1.5 * wait)) {
      const seen = await this.look();
      if (!seen.ok || isReached(seen.value)) return seen;
      const progress = progressOf(seen.value);
      if (progress !== latest.progress) latest = { progress, at: clock.now() };
      else if (clock.now() - latest.at > ms) return err(trouble);
      await sleep(clock, wait, signal);
    }
  }

  settled(): HandoverAttempt<SeenStream> {
    return this.until(({ isSettled }) => isSettled, { kind: 'replicasBehind' });
  }

  /** Waits until each server that has restarted since that time holds all the messages that the stream's others hold. */
  async refilled({ servers }: SeenStream, since: LocalMs): HandoverAttempt {
    const { clock, signal, ms } = this.patience;
    const until = clock.now() + ms;
    while (!signal.aborted) {
      const short = await this.site.shortReplicas({ stream: this.key, servers, since });
      if (short?.length === 0) return done;
      const server = short?.[0];
      if (clock.now() >= until) return err(server ? { kind: 'replicaShort', server } : { kind: 'replicasBehind' });
      await sleep(clock, 1000, signal);
    }
    return failedRequest({ kind: 'aborted' });
  }

  async #patiently<Value>(send: () => Queried<Value>): HandoverAttempt<Value> {
    const { clock, signal, ms } = this.patience;
    const until = clock.now() + ms;
    while (!signal.aborted) {
      const answer = await send();
      if (answer.ok) return answer;
      if (!mayPass(answer.error) || clock.now() >= until) return failedRequest(answer.error);
      await sleep(clock, 200, signal);
    }
    return failedRequest({ kind: 'aborted' });
  }
}

const textOf = (body: Json) => (body === null ? '' : jsonText(body));

/** Works on so many items at a time, and starts no more after the first trouble. */
export async function forEach<Item>(items: readonly Item[], work: (item: Item) => HandoverAttempt): HandoverAttempt {
  const parallel = 16;
  for (let at = 0; at < items.length; at += parallel) {
    const failed = (await Promise.all(items.slice(at, at + parallel).map(work))).find((one) => !one.ok);
    if (failed) return failed;
  }
  return done;
}
