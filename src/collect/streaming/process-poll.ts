import type { Cancel } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ProcessFacts } from '#domain/streaming/system/facts.ts';
import { withReports, type ListenerReport } from '#domain/streaming/system/processes.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject } from '#transport/subject.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import { listenersBody, listenersPerPage, readListeners } from '#wire/streaming/presence.ts';
import { RepeatedPoll, type SourceDeps } from './repeated-poll.ts';

const period: DurationMs = 3000;
const periodIfUnavailable: DurationMs = 60_000;
const deadlineMs: DurationMs = 1500;
/** Once all known NATS servers have responded, the time for new ones. */
const grace: DurationMs = 250;
const maxPages = 8;

/** Finds the streaming servers among the connections of the user's own account. */
export class ProcessPoll {
  readonly poll: RepeatedPoll;
  #processes: readonly ProcessFacts[] | null = null;
  /** The NATS servers that have missed the last round. */
  #missing: ReadonlySet<string> = new Set();
  #notBefore = 0;

  constructor(
    private readonly deps: SourceDeps,
    private readonly transport: Transport,
  ) {
    this.poll = new RepeatedPoll(deps, () => this.#round());
  }

  get processes(): readonly ProcessFacts[] | null {
    return this.#processes;
  }

  async #round(): Promise<DurationMs> {
    const { clock } = this.deps;
    const at = clock.now();
    if (this.transport.state !== 'live' || at < this.#notBefore) return period;
    const known = this.#processes ?? [];
    const expected = new Set(known.filter(({ loss }) => loss === null).map(({ natsServerId }) => natsServerId));
    const read = await this.#readAll(expected);
    if (!read.ok) {
      if (read.error === 'denied' || read.error === 'noResponders') this.#notBefore = at + periodIfUnavailable;
      return period;
    }
    const reports = read.value;
    const missing = [...expected].filter((id) => !reports.some(({ server }) => server.id === id));
    const unresponsive = new Set(missing.filter((id) => this.#missing.has(id)));
    this.#missing = new Set(missing);
    this.#processes = withReports(known, reports, unresponsive, at);
    if (missing.length > unresponsive.size) return 0;
    return period + 10 * reports.reduce((sum, { connections }) => sum + connections.length, 0);
  }

  async #readAll(expected: ReadonlySet<string>): Promise<Result<readonly ListenerReport[], TransportError['code']>> {
    const reports = new Map<string, ListenerReport>();
    for (let page = 0, awaited = expected; page < maxPages; page += 1) {
      const read = await this.#readPage(page * listenersPerPage, awaited);
      if (!read.ok) return read;
      for (const { server, connections } of read.value) {
        const before = reports.get(server.id)?.connections ?? [];
        reports.set(server.id, { server, connections: [...before, ...connections] });
      }
      // Older servers do not apply the filter to their total, so only a full page shows that there may be more.
      const full = read.value.filter(({ connections }) => connections.length >= listenersPerPage);
      awaited = new Set(full.map(({ server }) => server.id));
      if (awaited.size === 0) break;
    }
    return ok([...reports.values()]);
  }

  async #readPage(
    offset: number,
    expected: ReadonlySet<string>,
  ): Promise<Result<readonly ListenerReport[], TransportError['code']>> {
    const reports: ListenerReport[] = [];
    const awaited = new Set(expected);
    const enough = new AbortController();
    let cancel: Cancel = () => undefined;
    const gathered = await this.transport.gather(
      subject('$SYS', 'REQ', 'SERVER', 'PING', 'CONNZ'),
      listenersBody(offset),
      {
        deadlineMs,
        enough: enough.signal,
        expect: ({ payload }) => {
          const report = readListeners(payload);
          if (report !== null) reports.push(report);
          awaited.delete(report?.server.id ?? '');
          cancel();
          if (awaited.size === 0) cancel = this.deps.clock.after(grace, () => enough.abort());
          return false;
        },
      },
    );
    cancel();
    if (!gathered.ok) return err(gathered.error.code);
    if (gathered.value.interrupted) return err('interrupted');
    return reports.length === 0 ? err('denied') : ok(reports);
  }
}
