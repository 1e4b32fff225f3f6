import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Clock } from '#domain/base/clock.ts';
import { localMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import { explainProblem } from '#service/nats/explain-problem.ts';
import { serviceTransport, type AdvertisedServers } from '#service/nats/service-transport.ts';
import { resolveTarget, type NatsTarget } from '#service/nats/target.ts';

/** An empty home folder for the current test, to put `nats` contexts and their files in. */
export function natsHome() {
  const dir = mkdtempSync(join(tmpdir(), 'conclave-home-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const env = { HOME: dir };
  const write = (name: string, content: string | Uint8Array) => {
    const path = join(dir, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
    return path;
  };
  const context = (name: string, fields: object) => write(`.config/nats/context/${name}.json`, JSON.stringify(fields));
  const target = (fields: object, name = 'prod') => {
    context(name, fields);
    return valueOf(resolveTarget({ context: name }, env));
  };
  return { dir, env, write, context, target };
}

export function valueOf<T>(result: Result<T, unknown>): T {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

/** Real time, but with a jitter that shortens the pauses between dials to a fiftieth. */
export const hastyClock: Clock = {
  now: () => localMs(Date.now()),
  after(delay, run) {
    const timer = setTimeout(run, delay);
    return () => clearTimeout(timer);
  },
  random: () => -0.48,
};

export const noAdvertisedServers: AdvertisedServers = { remembered: [], remember: () => undefined };

/** Connects as the service does, until the current test ends. */
export async function dialTarget(target: NatsTarget, advertised = noAdvertisedServers) {
  const dialled = await serviceTransport(target, [], advertised)(
    target.signIn,
    hastyClock,
    new AbortController().signal,
  );
  if (dialled.ok) onTestFinished(() => dialled.value.close());
  return dialled;
}

/** What the terminal says about a target that cannot connect. */
export async function dialFailure(target: NatsTarget): Promise<string> {
  const dialled = await dialTarget(target);
  if (dialled.ok) throw new Error('connected');
  const { problem, next } = explainProblem(dialled.error, target);
  return `${problem} ${next}`;
}
