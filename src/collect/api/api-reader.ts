import type { Clock } from '../../domain/base/clock';
import { serverName, type ServerName, type StreamName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import { isToken } from '../../domain/base/token';
import { err, ok, type Result } from '../../lib/result';
import { withTimeout } from '../../lib/waiting';
import { subject } from '../../transport/subject';
import type { Transport } from '../../transport/transport';
import type { ReplyProblem } from '../../wire/decoded';
import { listedStreamInfo, listHead } from '../../wire/listed';
import type { AccountApiSource } from '../access/tenancy';
import type { StreamReply } from '../intake/decode-api';
import type { Ingest } from '../intake/ingest';
import type { DecodedEntry } from '../intake/intake-decoder';

export interface ApiReaderDeps {
  readonly transport: Pick<Transport, 'request' | 'server'>;
  readonly clock: Clock;
  readonly take: Ingest;
  readonly signal: AbortSignal;
  readonly api: AccountApiSource;
}

/** The meta leader waits 4 s for the leaders that do not answer (ms). */
const listDeadline: DurationMs = 6000;
const infoDeadline: DurationMs = 2000;
/** A page that takes longer is waiting for a dead server, and does not hold up the next (ms). */
const pageGap: DurationMs = 400;
/** Of 256 assets each. Guards against a server that never stops paging. */
const maxPages = 400;

type ListHead = Extract<ReturnType<typeof listHead.read>, { ok: true }>['value'];
type ReadPage = Result<{ readonly head: ListHead; readonly payload: Uint8Array }, string>;

/** Sends the reads of an account's API, and ingests their replies. */
export class ApiReader {
  /** A standalone server of another domain, once it has told its name. */
  #remoteHost: ServerName | null = null;

  /** The server logs each denial, so these streams are not asked for again. */
  readonly #denied = new Set<StreamName>();

  constructor(private readonly deps: ApiReaderDeps) {}

  /** Reads all pages of streams. `workMs`: the time that they took, without any wait for dead servers. */
  async streams(): Promise<{ readonly pages: number; readonly failure: string | null; readonly workMs: DurationMs }> {
    const { clock, take, signal } = this.deps;
    let workMs = 0;
    const read = async (offset: number): Promise<ReadPage> => {
      const askedAt = clock.now();
      const page = await this.#page(['STREAM', 'LIST'], offset);
      if (!page.ok) return page;
      const [at, { head, payload }] = [clock.now(), page.value];
      if (head.isWhole) workMs += Math.min(at - askedAt, pageGap);
      if (offset === 0 && head.unplaced !== null) await this.#findHost(head.unplaced);
      const { problem } = take({ kind: 'api', what: 'page', askedAt, at, host: this.#host, payload }, offset === 0);
      return problem === null ? page : err(textOf(problem));
    };
    const first = await read(0);
    const pages = [Promise.resolve(first)];
    for (const offset of first.ok ? laterOffsets(first.value.head) : []) {
      if (signal.aborted) break;
      const page = read(offset);
      pages.push(page);
      if ((await withTimeout(clock, page, pageGap))?.ok === false) break;
    }
    const failed = (await Promise.all(pages)).find((page) => !page.ok);
    return { pages: pages.length, failure: failed?.error ?? null, workMs };
  }

  /** Each stream's leader answers this, also without a meta leader. Resolves with the leaders that did. */
  async infos(streams: readonly StreamName[]): Promise<readonly ServerName[]> {
    const { clock, take } = this.deps;
    const askedAt = clock.now();
    const leaders = streams.filter(isToken).map(async (stream) => {
      if (this.#denied.has(stream)) return [];
      const answer = await this.#ask(['STREAM', 'INFO', stream], '', infoDeadline);
      if (!answer.ok && answer.error.code === 'denied') this.#denied.add(stream);
      if (!answer.ok) return [];
      const replies = [{ stream, payload: answer.value.payload }];
      return leadersIn(
        take({ kind: 'api', what: 'infos', askedAt, at: clock.now(), host: this.#host, replies }, false),
      );
    });
    return (await Promise.all(leaders)).flat();
  }

  /** Reads all consumers of these streams. Resolves with their leaders, and with how many requests it took. */
  async consumers(
    streams: readonly StreamName[],
  ): Promise<{ readonly leaders: readonly ServerName[]; readonly requests: number }> {
    const { clock, take } = this.deps;
    const askedAt = clock.now();
    const replies = (await Promise.all(streams.filter(isToken).map((stream) => this.#consumerPages(stream)))).flat();
    const requests = Math.max(replies.length, streams.length);
    if (replies.length === 0) return { leaders: [], requests };
    const taken = take({ kind: 'api', what: 'consumers', askedAt, at: clock.now(), host: this.#host, replies }, false);
    return { leaders: leadersIn(taken), requests };
  }

  /** All pages or none. */
  async #consumerPages(stream: StreamName): Promise<readonly StreamReply[]> {
    const first = await this.#page(['CONSUMER', 'LIST', stream], 0);
    const at = this.deps.clock.now();
    if (!first.ok && first.error === 'denied')
      this.deps.take({ kind: 'api', what: 'denied', askedAt: at, at, stream }, false);
    if (!first.ok) return [];
    const replies = [{ stream, payload: first.value.payload }];
    for (const offset of laterOffsets(first.value.head)) {
      const page = await this.#page(['CONSUMER', 'LIST', stream], offset);
      if (!page.ok) return [];
      replies.push({ stream, payload: page.value.payload });
    }
    return replies;
  }

  get #host(): ServerName {
    return this.#remoteHost ?? serverName(this.deps.transport.server?.name ?? '');
  }

  /** A standalone server names itself in `STREAM.INFO`, but not in a list. On 2.9 its domain has to stand in. */
  async #findHost(stream: StreamName): Promise<void> {
    const { transport, api } = this.deps;
    if (transport.server?.domain === api.account.domain || !isToken(stream)) return;
    const answer = await this.#ask(['STREAM', 'INFO', stream], '', infoDeadline);
    const item = answer.ok ? listedStreamInfo(answer.value.payload) : null;
    if (item?.kind === 'reported')
      this.#remoteHost = item.detail.group?.leader ?? serverName(api.account.domain || '?');
  }

  async #page(what: readonly string[], offset: number): Promise<ReadPage> {
    const answer = await this.#ask(what, JSON.stringify({ offset }), listDeadline);
    if (!answer.ok) return err(answer.error.code);
    const { payload } = answer.value;
    const head = listHead.read(payload);
    return head.ok ? ok({ head: head.value, payload }) : err(textOf(head.error));
  }

  /** Ends with the connection. Node warns of more than ten requests on one signal. */
  #ask(what: readonly string[], body: string, deadlineMs: DurationMs) {
    const { transport, api } = this.deps;
    return transport.request(subject(...api.prefix, ...what), body, { deadlineMs });
  }
}

function laterOffsets({ total, limit }: ListHead): readonly number[] {
  const pages = Math.min(Math.ceil(total / limit), maxPages);
  return Array.from({ length: Math.max(pages - 1, 0) }, (_, index) => (index + 1) * limit);
}

function textOf(problem: ReplyProblem): string {
  return problem.kind === 'refused' ? problem.refusal.description : problem.undecodable.reason;
}

function leadersIn({ observations: [report] }: DecodedEntry): readonly ServerName[] {
  if (report?.kind !== 'api' || (report.what !== 'streams' && report.what !== 'consumers')) return [];
  const items =
    report.what === 'streams'
      ? [...report.items.values()]
      : [...report.streams.values()].flatMap((own) => [...own.values()]);
  return items.flatMap((item) => (item.kind === 'reported' ? (item.detail.group?.leader ?? []) : []));
}
