import http from 'node:http';
import https from 'node:https';
import * as v from 'valibot';
import { err, ok, type Result } from '#lib/result.ts';
import { onAbort } from '#transport/listeners.ts';
import { tlsOptions } from '#service/nats/channel.ts';
import type { TlsFiles } from '#service/nats/tls-files.ts';
import { portFaultOf, type PortFault } from './port-fault.ts';
import type { MonitorAddress } from './read-monitors.ts';

export interface PortResponse {
  readonly status: number;
  readonly body: Buffer;
}

export interface PortClientOptions {
  readonly tls: () => TlsFiles;
  readonly maxBytes: number;
}

/** Requests under way at one port. Others wait here, not in the server. */
const maxSockets = 8;

/** HTTP to one IP address. It follows no redirect, and its own agents know no proxy. */
export class PortClient {
  readonly #protocol: typeof http | typeof https;
  readonly #agents: Readonly<Record<'kept' | 'new', http.Agent>>;

  constructor(
    private readonly address: MonitorAddress,
    private readonly ip: string,
    private readonly options: PortClientOptions,
  ) {
    this.#protocol = address.isSecure ? https : http;
    const { Agent } = this.#protocol;
    this.#agents = { kept: new Agent({ keepAlive: true, maxSockets }), new: new Agent() };
  }

  get(path: string, connection: 'kept' | 'new', signal: AbortSignal): Promise<Result<PortResponse, PortFault>> {
    const { address, options } = this;
    if (signal.aborted) return Promise.resolve(err({ kind: 'timedOut' }));
    return new Promise((resolve) => {
      const request = this.#protocol.get({
        ...(address.isSecure && tlsOptions({ tls: options.tls(), names: [address.host] })),
        host: this.ip,
        port: address.port,
        path: address.path + path,
        headers: { host: address.listener },
        agent: this.#agents[connection],
      });
      const fail = (fault: PortFault) => {
        resolve(err(fault));
        request.destroy();
      };
      request.on(
        'close',
        onAbort(signal, () => fail({ kind: 'timedOut' })),
      );
      request.on('error', (error) => fail(portFaultOf(error)));
      request.on('upgrade', () => fail({ kind: 'notMonitoring' }));
      request.on('response', (response) => {
        const chunks: Buffer[] = [];
        let size = 0;
        response.on('data', (chunk: Buffer) => {
          size += chunk.length;
          if (size > options.maxBytes) fail({ kind: 'tooLarge' });
          else chunks.push(chunk);
        });
        response.on('error', (error) => fail(portFaultOf(error)));
        response.on('end', () => resolve(ok({ status: response.statusCode ?? 0, body: Buffer.concat(chunks) })));
      });
    });
  }

  /** Ends all connections. A later request opens another. */
  disconnect(): void {
    for (const agent of Object.values(this.#agents)) agent.destroy();
  }
}

/** For names and ids only: it rounds large counters. */
export function readResponse<Value>(
  schema: v.GenericSchema<unknown, Value>,
  { status, body }: PortResponse,
): Value | null {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), body.toString());
  return status === 200 && parsed.success ? parsed.output : null;
}
