import type { Clock } from '#domain/base/clock.ts';
import { serverName, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isToken } from '#domain/base/token.ts';
import { clientOver, undecoded, type JetStreamClient } from '#collect/jetstream/client.ts';
import { refusalOf } from '#collect/jetstream/errors.ts';
import { err } from '#lib/result.ts';
import { withTimeout } from '#lib/waiting.ts';
import type { Transport } from '#transport/transport.ts';
import { listedStreamInfo } from '#wire/listed.ts';
import type { AccountApiSource } from '#collect/access/tenancy.ts';
import type { StreamReply } from '#collect/intake/decode-api.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import type { DecodedEntry } from '#collect/intake/intake-decoder.ts';
import { trafficOf, type ApiTraffic } from './api-cost.ts';
import { consumerPages, laterOffsets, wholePage } from './list-pages.ts';

export interface ApiReaderDeps {
  readonly transport: Pick<Transport, 'request' | 'server'>;
  readonly clock: Clock;
  readonly take: Ingest;
  readonly signal: AbortSignal;
  readonly api: AccountApiSource;
}

/** A page that takes longer is waiting for a dead server, and does not hold up the next (ms). */
const pageGap: DurationMs = 400;
/** A stream without a leader does not respond, and the poll waits for this long (ms). */
const infoDeadline: DurationMs = 2000;

/** Sends the reads of an account's API, and ingests their replies. */
export class ApiReader {
  /** A standalone server of another domain, once it has told its name. */
  #remoteHost: ServerName | null = null;

  /** The server logs each denial, so these streams are not asked for again. */
  readonly #denied = new Set<StreamName>();

  constructor(private readonly deps: ApiReaderDeps) {}

  /** Reads all pages of streams. `workMs`: the time that they took, without any wait for dead servers. */
  async streams(): Promise<ApiTraffic & { readonly failure: string | null; readonly workMs: DurationMs }> {
    const { clock, take, signal } = this.deps;
    let [workMs, bytes] = [0, 0];
    const read = async (offset: number) => {
      const askedAt = clock.now();
      const page = await this.#client.page(['STREAM', 'LIST'], wholePage, offset);
      if (!page.ok) return page;
      const at = clock.now();
      const { payload, isWhole, unplaced } = page.value;
      bytes += payload.length;
      if (isWhole) workMs += Math.min(at - askedAt, pageGap);
      if (offset === 0 && unplaced !== null) await this.#findHost(unplaced);
      const { problem } = take({ kind: 'api', what: 'page', askedAt, at, host: this.#host, payload }, offset === 0);
      return problem === null ? page : err(refusalOf(problem));
    };
    const first = await read(0);
    const pages = [Promise.resolve(first)];
    for (const offset of first.ok ? laterOffsets(first.value) : []) {
      if (signal.aborted) break;
      const page = read(offset);
      pages.push(page);
      if ((await withTimeout(clock, page, pageGap))?.ok === false) break;
    }
    const failed = (await Promise.all(pages)).find((page) => !page.ok)?.error;
    const failure = failed?.kind === 'refused' ? failed.description : (failed?.kind ?? null);
    return { requests: pages.length, bytes, failure, workMs };
  }

  /** Each stream's leader answers this, also without a meta leader. Resolves with the leaders that did. */
  async infos(streams: readonly StreamName[]): Promise<readonly ServerName[]> {
    const { clock, take } = this.deps;
    const askedAt = clock.now();
    const leaders = streams.filter(isToken).map(async (stream) => {
      if (this.#denied.has(stream)) return [];
      const answer = await this.#client.request(['STREAM', 'INFO', stream], '', undecoded, infoDeadline);
      if (!answer.ok && answer.error.kind === 'denied') this.#denied.add(stream);
      if (!answer.ok) return [];
      const replies = [{ stream, payload: answer.value }];
      return leadersIn(
        take({ kind: 'api', what: 'infos', askedAt, at: clock.now(), host: this.#host, replies }, false),
      );
    });
    return (await Promise.all(leaders)).flat();
  }

  /** Reads all consumers of these streams. Resolves with their leaders, and with how many requests it took. */
  async consumers(streams: readonly StreamName[]): Promise<ApiTraffic & { readonly leaders: readonly ServerName[] }> {
    const { clock, take } = this.deps;
    const askedAt = clock.now();
    const replies = (await Promise.all(streams.filter(isToken).map((stream) => this.#consumerPages(stream)))).flat();
    const requests = Math.max(replies.length, streams.length);
    const { bytes } = trafficOf(replies.map(({ payload }) => payload));
    if (replies.length === 0) return { leaders: [], requests, bytes };
    const taken = take({ kind: 'api', what: 'consumers', askedAt, at: clock.now(), host: this.#host, replies }, false);
    return { leaders: leadersIn(taken), requests, bytes };
  }

  /** All pages or none. */
  async #consumerPages(stream: StreamName): Promise<readonly StreamReply[]> {
    const pages = await consumerPages(this.#client, stream);
    const at = this.deps.clock.now();
    if (!pages.ok && pages.error.kind === 'denied')
      this.deps.take({ kind: 'api', what: 'denied', askedAt: at, at, stream }, false);
    return pages.ok ? pages.value.map((payload) => ({ stream, payload })) : [];
  }

  get #host(): ServerName {
    return this.#remoteHost ?? serverName(this.deps.transport.server?.name ?? '');
  }

  /** A standalone server names itself in `STREAM.INFO`, but not in a list. On 2.9 its domain has to stand in. */
  async #findHost(stream: StreamName): Promise<void> {
    const { transport, api } = this.deps;
    if (transport.server?.domain === api.account.domain || !isToken(stream)) return;
    const answer = await this.#client.request(['STREAM', 'INFO', stream], '', undecoded, infoDeadline);
    const item = answer.ok ? listedStreamInfo(answer.value) : null;
    if (item?.kind === 'reported')
      this.#remoteHost = item.detail.group?.leader ?? serverName(api.account.domain || '?');
  }

  get #client(): JetStreamClient {
    return clientOver({ transport: this.deps.transport, prefix: this.deps.api.prefix });
  }
}

function leadersIn({ observations: [report] }: DecodedEntry): readonly ServerName[] {
  if (report?.kind !== 'api' || (report.what !== 'streams' && report.what !== 'consumers')) return [];
  const items =
    report.what === 'streams'
      ? [...report.items.values()]
      : [...report.streams.values()].flatMap((own) => [...own.values()]);
  return items.flatMap((item) => (item.kind === 'reported' ? (item.detail.group?.leader ?? []) : []));
}
