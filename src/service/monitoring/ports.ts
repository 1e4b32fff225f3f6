import type { DurationMs } from '#domain/base/time.ts';
import { sleep, withTimeout } from '#lib/waiting.ts';
import { Listeners } from '#transport/listeners.ts';
import type { Transport } from '#transport/transport.ts';
import type { StartFailure } from '#service/failure.ts';
import { PortMembership } from './membership.ts';
import { Port, type PortOptions } from './port.ts';
import { explainFault, isOutage, type PortFault } from './port-fault.ts';
import type { MonitorAddress } from './read-monitors.ts';

export interface PortsOptions extends Omit<PortOptions, 'onChange'> {
  readonly addresses: readonly MonitorAddress[];
  /** All IP addresses of a host. */
  readonly resolve: (host: string) => Promise<readonly string[]>;
  /** Its server says which cluster is meant. */
  readonly user: Transport | null;
}

export interface Trouble extends StartFailure {
  readonly url: string;
  /** The whole address is of no use, and no outage explains that. */
  readonly isMistake: boolean;
}

const surveyPause: DurationMs = 1000;
const resolvePause: DurationMs = 5000;
/** A frozen port holds up the survey of the others for this long (ms). */
const surveyPatience: DurationMs = 500;

/** The ports behind the given addresses, and which of them lead to the cluster. */
export class Ports {
  readonly changes = new Listeners<[]>();
  readonly #byAddress: Map<MonitorAddress, readonly Port[]>;
  readonly #membership: PortMembership;
  readonly #closing = new AbortController();

  constructor(private readonly options: PortsOptions) {
    this.#byAddress = new Map(options.addresses.map((address) => [address, []]));
    this.#membership = new PortMembership(options.user);
  }

  /** One for each member that responds, however many addresses it has. */
  get usable(): readonly Port[] {
    const sound = this.#all.filter((port) => this.#faultOf(port) === null);
    return sound.filter((port) => sound.find(({ server }) => server?.id === port.server?.id) === port);
  }

  get troubles(): readonly Trouble[] {
    return [...this.#byAddress].flatMap(([{ url }, ports]) => {
      if (ports.length === 0) return [{ ...explainFault(url, { kind: 'unknownHost' }), url, isMistake: false }];
      const faults = ports.flatMap((port) => {
        const fault = this.#faultOf(port);
        return fault === null ? [] : [{ where: port.where, fault }];
      });
      const isUseless = faults.length === ports.length;
      const wrong = faults.filter(({ fault }) => !isOutage(fault));
      // A server need not listen on every address of its name, such as both of localhost.
      const told = wrong.length === 0 && isUseless ? faults.slice(0, 1) : wrong;
      return told.map(({ where, fault }) => ({
        ...explainFault(where, fault),
        url,
        isMistake: isUseless && wrong.length > 0,
      }));
    });
  }

  /** The names of the servers that have routes to members, but no usable port. */
  get unread(): readonly string[] {
    const read = new Set(this.usable.map(({ server }) => server?.id));
    return [...this.#membership.routed].flatMap(([id, name]) => (read.has(id) ? [] : [name])).sort();
  }

  isMember(serverId: string): boolean {
    return this.#membership.has(serverId);
  }

  async open(): Promise<void> {
    await Promise.all(this.options.addresses.map((address) => this.#resolve(address)));
    await Promise.all(this.#all.map((port) => port.look()));
    await this.#membership.review(this.#all);
    this.changes.emit();
  }

  /** Keeps up with names and restarts until {@link close}. */
  async follow(onSurveyed: () => void): Promise<void> {
    await Promise.all([
      ...this.options.addresses.map((address) => this.#repeat(resolvePause, () => this.#resolve(address))),
      this.#repeat(surveyPause, () => this.#survey().then(onSurveyed)),
    ]);
  }

  close(): void {
    this.#closing.abort();
    for (const port of this.#all) port.close();
    this.#byAddress.clear();
  }

  get #all(): readonly Port[] {
    return [...this.#byAddress.values()].flat();
  }

  #faultOf({ fault, server }: Port): PortFault | null {
    return fault ?? (this.#membership.has(server?.id) ? null : { kind: 'foreign', detail: server?.name ?? null });
  }

  /** While the name does not resolve, its last addresses stay. */
  async #resolve(address: MonitorAddress): Promise<void> {
    const ips = await this.options.resolve(address.host).catch((): readonly string[] => []);
    const known = this.#byAddress.get(address);
    if (ips.length === 0 || known === undefined) return;
    const options = { ...this.options, onChange: () => this.changes.emit() };
    const portAt = (ip: string) => known.find((port) => port.ip === ip) ?? new Port(address, ip, options);
    this.#byAddress.set(address, [...new Set(ips)].sort().map(portAt));
    for (const port of known) if (!ips.includes(port.ip)) port.close();
  }

  /** The engine's liveness poll looks at the usable ports. */
  async #survey(): Promise<void> {
    const looks = this.#all.filter((port) => this.#faultOf(port) !== null).map((port) => port.look());
    await withTimeout(this.options.clock, Promise.all(looks), surveyPatience);
    if (this.#all.some((port) => this.#faultOf(port)?.kind === 'foreign')) await this.#membership.review(this.#all);
    this.changes.emit();
  }

  async #repeat(pause: DurationMs, work: () => Promise<void>): Promise<void> {
    const { signal } = this.#closing;
    for (;;) {
      await sleep(this.options.clock, pause, signal);
      if (signal.aborted) return;
      await work();
    }
  }
}
