import { localMs, type DurationMs } from '#domain/base/time.ts';
import type { ChannelReport, ConnectedClient } from '#domain/streaming/system/channel.ts';
import type { ChannelListing, MonitoredServer, MonitorFacts } from '#domain/streaming/system/facts.ts';
import { limitsOfChannel } from '#domain/streaming/system/limits.ts';
import type { MonitorFailure } from '#domain/streaming/system/system.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { requestMonitor } from '#transport/monitor-request.ts';
import {
  monitorPaths,
  readChannelPage,
  readChannelz,
  readClientsz,
  readEmbeddedServer,
  readServerz,
  readStorez,
} from '#wire/streaming/monitoring.ts';
import { RepeatedPoll, type SourceDeps } from './repeated-poll.ts';

const period: DurationMs = 750;
const periodIfFailing: DurationMs = 2000;
/** A port that has been responding gets two attempts of this length. */
const deadlineMs: DurationMs = 1500;
const listPeriod: DurationMs = 2000;
const listDeadline: DurationMs = 15_000;
/** Lists are spaced so that they take no more than this, and a tenth of the time. */
const listBytesPerMs = 200;
const maxBytes = 32 * 1024 * 1024;
const maxChannels = 100_000;

/** Polls one monitoring port: the server's state often, and an active server's channels less often. */
export class MonitorPoll {
  readonly state: RepeatedPoll;
  readonly #list: RepeatedPoll;
  #failure: MonitorFacts['failure'] = null;
  #server: MonitoredServer | null = null;
  #listing: ChannelListing | null = null;
  #lastDuration: DurationMs = 0;
  #bytes = 0;
  /** Ends the requests that wait for a server that has turned out not to respond. */
  #requests = new AbortController();
  #isClosed = false;

  constructor(
    private readonly deps: SourceDeps,
    private readonly url: string,
  ) {
    this.state = new RepeatedPoll(deps, () => this.#pollState());
    this.#list = new RepeatedPoll(deps, () => this.#pollList());
  }

  get facts(): MonitorFacts {
    return { url: this.url, failure: this.#failure, server: this.#server, listing: this.#listing };
  }

  async refresh(): Promise<void> {
    await this.state.now();
    if (this.state.isOn) await this.#list.now();
  }

  stop(): void {
    this.state.stop();
    this.#list.stop();
  }

  close(): void {
    this.#isClosed = true;
    this.stop();
    this.#requests.abort();
  }

  /** `null`: the server is active and has no such channel. */
  async readChannel(name: string): Promise<Result<ChannelReport | null, MonitorFailure>> {
    const channel = await this.#get(monitorPaths.channel(name), readChannelz, 2 * this.#deadline);
    if (!channel.ok) return channel;
    // A standby has no channels, and those of a Raft follower may be behind.
    const server = await this.#get(monitorPaths.serverz, readServerz, 2 * this.#deadline);
    if (!server.ok) return server;
    const isSame = server.value?.role === 'active' && server.value.serverId === this.#server?.serverId;
    return isSame ? channel : err('unreachable');
  }

  async readClients(): Promise<Result<readonly ConnectedClient[], MonitorFailure>> {
    const clients = await this.#get(monitorPaths.clientsz, readClientsz, 2 * this.#deadline);
    if (!clients.ok) return clients;
    return clients.value === null ? err('notStreaming') : ok(clients.value);
  }

  get #deadline(): DurationMs {
    return Math.max(deadlineMs, 3 * this.#lastDuration);
  }

  async #pollState(): Promise<DurationMs> {
    const { clock, onChange } = this.deps;
    const at = clock.now();
    const ask = (deadline: DurationMs) => this.#get(monitorPaths.serverz, readServerz, deadline);
    let read = await ask(this.#failure === null ? this.#deadline : 2 * deadlineMs);
    if (!read.ok && this.#failure === null) read = await ask(this.#deadline);
    if (!read.ok || read.value === null) {
      const kind = read.ok ? 'notStreaming' : read.error;
      if (this.#failure?.kind === kind) return periodIfFailing;
      // Whatever was heard from the server a while after this request disproves its silence.
      this.#failure = { kind, since: kind === 'silent' ? localMs(at + deadlineMs) : clock.now() };
      this.#requests.abort();
      if (!this.#isClosed) this.#requests = new AbortController();
      if (this.#server !== null) onChange();
      return period;
    }
    const [report, before, firstAt] = [read.value, this.#server, clock.now()];
    // The response of a server that was frozen says nothing about its speed.
    this.#lastDuration = this.#failure === null ? Math.min(firstAt - at, deadlineMs) : 0;
    const known = before?.serverId === report.serverId && before.role === report.role ? before : null;
    const [store, embedded] = await Promise.all([
      known?.store ?? this.#optional(monitorPaths.storez, readStorez),
      known?.embedded ?? this.#optional(monitorPaths.varz, readEmbeddedServer),
    ]);
    const isNews = known === null || this.#failure !== null;
    this.#server = { ...report, at, firstAt: known?.firstAt ?? firstAt, store, embedded };
    this.#failure = null;
    if (isNews && before !== null && this.state.isOn) {
      void this.#list.now();
      onChange();
    }
    return Math.max(period, 5 * this.#lastDuration);
  }

  async #pollList(): Promise<DurationMs> {
    const [server, { clock }] = [this.#server, this.deps];
    if (this.#failure !== null || server?.role !== 'active' || server.store === null) return period;
    const { serverId, store } = server;
    const [at, bytesBefore] = [clock.now(), this.#bytes];
    const reports = new Map<string, ChannelReport>();
    let total = 1;
    for (let offset = 0; offset < Math.min(total, maxChannels);) {
      const page = await this.#optional(monitorPaths.channels(offset), readChannelPage, listDeadline);
      if (page?.serverId !== serverId) {
        this.#listing &&= { ...this.#listing, isComplete: false };
        return Math.max(listPeriod, (this.#bytes - bytesBefore) / listBytesPerMs);
      }
      for (const channel of page.channels) reports.set(channel.name, channel);
      total = page.total;
      offset += page.channels.length || total;
    }
    const channels = [...reports.values()].map((report) => ({
      ...report,
      monitor: this.url,
      limits: limitsOfChannel(store, report.name),
    }));
    this.#listing = { serverId, at, isComplete: channels.length === total, channels };
    return Math.max(listPeriod, 10 * (clock.now() - at), (this.#bytes - bytesBefore) / listBytesPerMs);
  }

  async #optional<Value>(
    path: string,
    read: (payload: Uint8Array) => Value | null,
    deadline: DurationMs = this.#deadline,
  ): Promise<Value | null> {
    const response = await this.#get(path, read, deadline);
    return response.ok ? response.value : null;
  }

  /** `null`: not found. */
  async #get<Value>(
    path: string,
    read: (payload: Uint8Array) => Value | null,
    deadline: DurationMs,
  ): Promise<Result<Value | null, MonitorFailure>> {
    const options = { deadlineMs: deadline, maxBytes, signal: this.#requests.signal };
    const response = await requestMonitor(this.url, path, this.deps.clock, options);
    if (!response.ok) return response;
    if (response.value === null) return ok(null);
    this.#bytes += response.value.byteLength;
    const value = read(response.value);
    return value === null ? err('notStreaming') : ok(value);
  }
}
