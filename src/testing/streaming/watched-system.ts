import '#testing/engine/websocket.ts';
import { onTestFinished } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';
import type { StreamingSignIn, StreamingSystem } from '#domain/streaming/system/system.ts';
import { StreamingModule } from '#engine/modules/streaming/module.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { systemClock } from '#engine/system-clock.ts';
import { connectTransport } from '#transport/connect.ts';

/** Such as `served: stan-1 active, stan-2 standby`. */
export function summaryOf({ service, members }: StreamingSystem): string {
  const roles = members.map(({ name, role }) => `${name} ${role}`).join(', ');
  return `${service.kind === 'unserved' ? service.reason : service.kind}: ${roles}`;
}

export function signInTo({ clusterId, servers, user, password }: StreamingServers): StreamingSignIn {
  return {
    ...{ name: 'legacy', clusterId, urls: servers.map(({ wsUrl }) => wsUrl) },
    monitors: servers.map(({ monitorUrl }) => monitorUrl),
    ...{ credentials: { kind: 'password', user, password }, inboxPrefix: null },
  };
}

/** Stops the servers when the test ends. */
export async function forThisTest<Servers extends { dispose(): Promise<void> }>(starting: Promise<Servers>) {
  const servers = await starting;
  onTestFinished(() => servers.dispose());
  return servers;
}

/** Watches a system as the service does, until the test ends. */
export function watchSystem(label: string, signIn: StreamingSignIn) {
  const errors: unknown[] = [];
  const engine = { clock: systemClock(), connectTransport, streaming: [signIn] };
  const view = new StreamingModule({
    engine,
    onError: (error: unknown) => void errors.push(error),
  } as unknown as ModuleContext);
  /** Every summary that differed from the one before. */
  const shown: string[] = [];
  onTestFinished(() => {
    view.stop();
    if (errors.length > 0) throw new AggregateError(errors, 'the engine has reported errors');
  });

  async function look(): Promise<StreamingSystem> {
    const system = await view.look(signIn.name);
    if (system === null) throw new Error('the system is not connected');
    if (shown.at(-1) !== summaryOf(system)) shown.push(summaryOf(system));
    return system;
  }

  function until(what: string, holds: (system: StreamingSystem) => boolean): Promise<StreamingSystem> {
    return waitFor(
      async () => {
        const system = await look();
        if (holds(system)) return system;
        throw new Error(`shown:\n${shown.join('\n')}`);
      },
      { what: `${label}: ${what}` },
    );
  }

  /** Waits for a summary. */
  function shows(summary: string | RegExp): Promise<StreamingSystem> {
    const matches = (text: string) => (typeof summary === 'string' ? text === summary : summary.test(text));
    return until(String(summary), (one) => matches(summaryOf(one)));
  }

  async function source() {
    const found = await view.source(signIn.name);
    if (found === null) throw new Error('the system is not connected');
    return found;
  }

  return { shown, until, shows, source };
}
