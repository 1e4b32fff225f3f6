import * as v from 'valibot';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { afterReading } from '#transport/silence.ts';
import { PortClient, readResponse, type PortClientOptions, type PortResponse } from './port-client.ts';
import type { PortFault } from './port-fault.ts';
import type { MonitorAddress } from './read-monitors.ts';

const serverOfVarz = v.pipe(
  v.object({
    server_id: v.string(),
    server_name: v.string(),
    version: v.string(),
    now: v.string(),
    tags: v.optional(v.array(v.string())),
    cluster: v.optional(v.object({ name: v.optional(v.string()) })),
    gateway: v.optional(v.object({ name: v.optional(v.string()) })),
    jetstream: v.optional(v.object({ config: v.optional(v.object({ domain: v.optional(v.string()) })) })),
  }),
  v.transform((varz) => ({
    id: varz.server_id,
    name: varz.server_name,
    ver: varz.version,
    time: varz.now,
    tags: varz.tags,
    cluster: varz.cluster?.name ?? varz.gateway?.name,
    domain: varz.jetstream?.config?.domain,
    jetstream: varz.jetstream?.config !== undefined,
  })),
);

/** The `server` part of a `$SYS.REQ` reply. */
type PortServer = v.InferOutput<typeof serverOfVarz>;

export interface PortAnswer extends PortResponse {
  readonly server: PortServer;
}
type Answered = Result<PortAnswer, PortFault>;

export interface PortOptions extends PortClientOptions {
  readonly clock: Clock;
  /** The server behind the port, or its fault, may have changed. */
  readonly onChange: () => void;
}

const patience: DurationMs = 4000;
/** Connections of the first look. A random choice among three servers goes unnoticed once in 2,187 times. */
const firstSamples = 8;
/** An address counts as balanced for this many looks after a server has come back to it. */
const rememberedLooks = 30;

/** One IP address of a monitoring address, and the server behind it. */
export class Port {
  /** The last one seen, even if it no longer responds. */
  server: PortServer | null = null;
  /** Of the last look. */
  fault: PortFault | null = { kind: 'timedOut' };
  readonly where: string;
  readonly #client: PortClient;
  #looking: Promise<Answered> | null = null;
  #seen: readonly string[] = [];
  #isClosed = false;

  constructor(
    readonly address: MonitorAddress,
    readonly ip: string,
    private readonly options: PortOptions,
  ) {
    this.where = ip === address.host ? address.url : `${address.url} at ${ip}`;
    this.#client = new PortClient(address, ip, options);
  }

  /** Finds out who is there. All callers share one request, so a frozen port has only that one. */
  look(): Promise<Answered> {
    this.#looking ??= this.#patiently((signal) => this.#sample(signal)).then((answer) => {
      this.#looking = null;
      this.fault = answer.ok ? null : answer.error;
      if (!answer.ok || answer.value.server.id !== this.server?.id) this.#client.disconnect();
      if (answer.ok) this.server = answer.value.server;
      this.options.onChange();
      return answer;
    });
    return this.#looking;
  }

  /** A response together with the server that wrote it. */
  async get(path: string, signal: AbortSignal): Promise<Answered> {
    if (path === '/varz') return this.look();
    await this.#looking;
    const { server, fault } = this;
    if (server === null || fault !== null || this.#isClosed) return err(fault ?? { kind: 'unreachable' });
    const response = await this.#client.get(path, 'kept', signal);
    if (!response.ok) return response;
    const head = response.value.body.toString('latin1', 0, 2048);
    const id = /"server_id":\s*"(\w+)"/.exec(head)?.[1] ?? server.id;
    const time = /"now":\s*"([^"]+)"/.exec(head)?.[1];
    if (id === server.id && time !== undefined) return ok({ ...response.value, server: { ...server, time } });
    // /healthz and /raftz name neither server nor time, so the same server must be there before and after.
    const after = await this.look();
    if (!after.ok) return after;
    return after.value.server.id === id
      ? ok({ ...response.value, server: after.value.server })
      : err({ kind: 'unreachable' });
  }

  /** `null`: the server with this id has not responded. */
  async read<Value>(id: string, path: string, schema: v.GenericSchema<unknown, Value>): Promise<Value | null> {
    const answer = await this.#patiently((signal) => this.get(path, signal));
    return answer.ok && answer.value.server.id === id ? readResponse(schema, answer.value) : null;
  }

  close(): void {
    this.#isClosed = true;
    this.#client.disconnect();
  }

  async #sample(signal: AbortSignal): Promise<Answered> {
    const first = await this.#varz(signal);
    if (!first.ok) return first;
    const length = this.#seen.length === 0 ? firstSamples - 1 : 0;
    const more = await Promise.all(Array.from({ length }, () => this.#varz(signal)));
    const ids = [first, ...more].flatMap((one) => (one.ok ? [one.value.server.id] : []));
    this.#seen = [...this.#seen, ...ids].slice(-rememberedLooks);
    // A restart brings a new id, and the old one never comes back.
    const turns = this.#seen.filter((id, index) => id !== this.#seen[index - 1]);
    return new Set(ids).size > 1 || new Set(turns).size < turns.length ? err({ kind: 'balanced' }) : first;
  }

  /** Over a new connection, because most balancers keep each one with its server. */
  async #varz(signal: AbortSignal): Promise<Answered> {
    if (this.#isClosed) return err({ kind: 'unreachable' });
    const response = await this.#client.get('/varz', 'new', signal);
    if (!response.ok) return response;
    const server = readResponse(serverOfVarz, response.value);
    return server === null ? err(whyNoVarz(response.value)) : ok({ ...response.value, server });
  }

  #patiently(ask: (signal: AbortSignal) => Promise<Answered>): Promise<Answered> {
    const late = new AbortController();
    return ask(late.signal).finally(afterReading(this.options.clock, patience, () => late.abort()));
  }
}

function whyNoVarz({ status, body }: PortResponse): PortFault {
  if (status >= 300 && status < 400) return { kind: 'redirect' };
  if (status === 400 && body.includes('HTTPS')) return { kind: 'needsTls' };
  return { kind: status >= 502 ? 'unreachable' : 'notMonitoring', detail: `status ${status} for /varz` };
}
