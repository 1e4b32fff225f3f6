import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import { assembleSystem, clusterIdOf } from '#domain/streaming/system/assemble-system.ts';
import type { ChannelReport, ConnectedClient } from '#domain/streaming/system/channel.ts';
import { discoverPrefixOf } from '#domain/streaming/system/discover-prefix.ts';
import type { StreamingFacts } from '#domain/streaming/system/facts.ts';
import type { MonitorFailure, StreamingSystem } from '#domain/streaming/system/system.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { withTimeout } from '#lib/waiting.ts';
import type { Transport } from '#transport/transport.ts';
import { MonitorPoll } from './monitor-poll.ts';
import { ProcessPoll } from './process-poll.ts';
import { Pulse } from './pulse.ts';
import { StreamingLink, type StreamingLinkDeps } from './streaming-link.ts';
import type { StreamingSource } from './streaming-source.ts';

export interface SystemWatchDeps extends Pick<StreamingLinkDeps, 'dial' | 'onError'> {
  readonly address: StreamingAddress;
  readonly clock: Clock;
}

/** The polls end this long after the last look. */
const lingering: DurationMs = 8000;
/** The first look waits this long for responses. */
const firstLookWait: DurationMs = 1000;
/** Changes prompt the sources at most this often. */
const promptPause: DurationMs = 250;

/** Polls one NATS Streaming system while somebody looks at it. */
export class SystemWatch implements StreamingSource {
  readonly #deps: SystemWatchDeps;
  readonly #link: StreamingLink;
  readonly #monitors: readonly MonitorPoll[];
  #pulse: Pulse | null = null;
  #processes: ProcessPoll | null = null;
  #picture: StreamingSystem | null = null;
  #watchedSince: LocalMs;
  /** Set while the polls run. */
  #cancelEnd: Cancel | null = null;
  #isPrompted = false;
  #isClosed = false;

  constructor(deps: SystemWatchDeps) {
    const sources = { ...deps, onChange: () => this.#prompt() };
    this.#deps = deps;
    this.#watchedSince = deps.clock.now();
    this.#monitors = deps.address.monitors.map((url) => new MonitorPoll(sources, url));
    this.#link = new StreamingLink({
      ...sources,
      hasOtherUrls: deps.address.urls.length > 1,
      onOpen: (transport) => {
        this.#pulse = new Pulse(
          sources,
          transport,
          () => clusterIdOf(this.#facts(), this.#picture),
          (clusterId) => this.discoverPrefix(clusterId),
        );
        this.#processes = new ProcessPoll(sources, transport);
        if (this.#cancelEnd === null) return;
        this.#pulse.start();
        void this.#processes.poll.now();
      },
    });
  }

  get transport(): Transport | null {
    return this.#link.transport;
  }

  discoverPrefix(clusterId: string): string {
    return discoverPrefixOf(this.#processes?.processes ?? [], clusterId);
  }

  /** Tries now unless it has been connected before, and goes on trying. `null`: connected. */
  async connect(): Promise<StreamingSystem['problem']> {
    await this.#link.attempts.now();
    return this.#link.transport === null ? this.#link.facts.problem : null;
  }

  async look(): Promise<StreamingSystem> {
    if (this.#cancelEnd !== null) this.#keepPolling();
    else await withTimeout(this.#deps.clock, this.refresh(), firstLookWait);
    return this.#assemble();
  }

  async refresh(): Promise<StreamingSystem> {
    if (this.#isClosed) return this.#assemble();
    this.#keepPolling();
    const monitors = this.#monitors.map((monitor) => {
      const refreshed = monitor.refresh();
      return monitor.facts.failure?.kind === 'silent' ? Promise.resolve() : refreshed;
    });
    const connections = this.connect().then(() => (this.#cancelEnd === null ? undefined : this.#processes?.poll.now()));
    // A ping needs the cluster id, which may have to be found first.
    const pinged = clusterIdOf(this.#facts(), this.#picture) !== null && this.#pulse ? this.#pulse.send() : null;
    await Promise.all([...monitors, connections]);
    await (pinged ?? this.#pulse?.send());
    return this.#assemble();
  }

  async readChannel(name: string): Promise<Result<readonly ChannelReport[], MonitorFailure>> {
    const known = await this.#askActive(name, this.#assemble());
    if (known.ok && known.value.length > 0) return known;
    const system = await this.refresh();
    const read = await this.#askActive(name, system);
    if (!read.ok || read.value.length > 0 || system.channels?.isComplete === true) return read;
    // The server that has it may be the one that does not respond.
    return err(system.monitors.find(({ failure }) => failure !== null)?.failure ?? 'unreachable');
  }

  async readClients(): Promise<Result<readonly ConnectedClient[], MonitorFailure>> {
    const lists = await Promise.all(this.#activeIn(this.#assemble()).map((monitor) => monitor.readClients()));
    if (lists.length === 0) return err('unreachable');
    return lists.find((list) => !list.ok) ?? ok(lists.flatMap((list) => (list.ok ? list.value : [])));
  }

  close(): void {
    this.#isClosed = true;
    this.#stopPolling();
    this.#link.close();
    for (const monitor of this.#monitors) monitor.close();
  }

  #activeIn({ members }: StreamingSystem): readonly MonitorPoll[] {
    return this.#monitors.filter(({ facts }) =>
      members.some(({ role, monitor }) => role === 'active' && monitor === facts.url),
    );
  }

  async #askActive(name: string, system: StreamingSystem): ReturnType<StreamingSource['readChannel']> {
    const active = this.#activeIn(system);
    const reports: ChannelReport[] = [];
    let failure: MonitorFailure | null = null;
    for (const read of await Promise.all(active.map((monitor) => monitor.readChannel(name)))) {
      if (!read.ok) failure = read.error;
      else if (read.value !== null) reports.push(read.value);
    }
    return failure !== null && reports.length === 0 ? err(failure) : ok(reports);
  }

  #keepPolling(): void {
    const { clock } = this.#deps;
    if (this.#cancelEnd === null) this.#watchedSince = clock.now();
    this.#cancelEnd?.();
    this.#cancelEnd = clock.after(lingering, () => this.#stopPolling());
    this.#pulse?.start();
  }

  #stopPolling(): void {
    this.#cancelEnd?.();
    this.#cancelEnd = null;
    this.#pulse?.stop();
    this.#processes?.poll.stop();
    for (const monitor of this.#monitors) monitor.stop();
  }

  #prompt(): void {
    if (this.#isPrompted) return;
    this.#isPrompted = true;
    this.#deps.clock.after(promptPause, () => {
      this.#isPrompted = false;
      if (this.#cancelEnd === null) return;
      void this.#processes?.poll.now();
      for (const monitor of this.#monitors) void monitor.state.now();
    });
  }

  #facts(): StreamingFacts {
    return {
      address: this.#deps.address,
      watchedSince: this.#watchedSince,
      link: this.#link.facts,
      ping: this.#pulse?.ping ?? null,
      vacantAt: this.#pulse?.vacantAt ?? null,
      heartbeats: this.#pulse?.heartbeats ?? [],
      processes: this.#processes?.processes ?? null,
      monitors: this.#monitors.map(({ facts }) => facts),
    };
  }

  #assemble(): StreamingSystem {
    return (this.#picture = assembleSystem(this.#facts(), this.#picture, this.#deps.clock.now()));
  }
}
