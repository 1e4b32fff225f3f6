import type { StreamingSource } from '#collect/streaming/streaming-source.ts';
import { SystemWatch } from '#collect/streaming/system-watch.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { StreamingSignIn, StreamingSystem } from '#domain/streaming/system/system.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { checkMonitorOrigin } from '#transport/monitor-request.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';

/** The NATS Streaming systems of one session. Those that the service names are connected on first use. */
export class StreamingModule implements EngineModule {
  readonly #deps: ModuleContext;
  readonly #systems = new Map<string, SystemWatch>();
  #isStopped = false;

  constructor(deps: ModuleContext) {
    this.#deps = deps;
    for (const signIn of deps.engine.streaming ?? []) this.#systems.set(signIn.name, this.#watch(signIn));
  }

  readonly operations: Partial<OpHandlers> = {
    findStreaming: async () => {
      const found = await this.#deps.modules.get(UsageModule).finder.find();
      return ok({ found, connected: [...this.#systems.keys()] });
    },
    streamingSystem: async (name) => ok(await this.look(name)),
    connectStreaming: (signIn, { signal }) => this.connect(signIn, signal),
    disconnectStreaming: (name) => {
      this.disconnect(name);
      return ok(null);
    },
  };

  async look(name: string): Promise<StreamingSystem | null> {
    return (await this.#systems.get(name)?.look()) ?? null;
  }

  async source(name: string): Promise<StreamingSource | null> {
    const system = this.#systems.get(name) ?? null;
    await system?.connect();
    return system;
  }

  /** A failure leaves an earlier system of that name connected. */
  async connect(signIn: StreamingSignIn, signal: AbortSignal): Promise<Result<null, OpError>> {
    const monitors = new Set<string>();
    for (const origin of signIn.monitors.map(checkMonitorOrigin)) {
      if (!origin.ok) return err({ code: 'connect', problem: origin.error });
      monitors.add(origin.value);
    }
    const system = this.#watch({ ...signIn, monitors: [...monitors] });
    const close = () => system.close();
    signal.addEventListener('abort', close);
    const problem = await system.connect();
    signal.removeEventListener('abort', close);
    const isUnwanted = signal.aborted || this.#isStopped;
    if (isUnwanted || system.transport === null) {
      close();
      return err(isUnwanted || problem === null ? { code: 'aborted' } : { code: 'connect', problem });
    }
    this.#systems.get(signIn.name)?.close();
    this.#systems.set(signIn.name, system);
    return ok(null);
  }

  disconnect(name: string): void {
    this.#systems.get(name)?.close();
    this.#systems.delete(name);
  }

  stop(): void {
    this.#isStopped = true;
    for (const name of this.#systems.keys()) this.disconnect(name);
  }

  #watch({ name, clusterId, urls, monitors, credentials, inboxPrefix }: StreamingSignIn): SystemWatch {
    const { engine, onError } = this.#deps;
    return new SystemWatch({
      address: { name, clusterId, urls, monitors },
      clock: engine.clock,
      dial: (signal) => engine.connectTransport({ urls, credentials, inboxPrefix }, engine.clock, signal),
      onError,
    });
  }
}
