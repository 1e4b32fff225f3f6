/** Kills the service after the first request of a run that changes something, then after the second, and so on. */
import '#testing/engine/websocket.ts';
import type { NatsConnection } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serviceAccess } from '#scripts/streaming/access.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { phaseOfRun, type Run } from '#domain/runs/run.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { keyOf } from '#testing/handovers/conversion.ts';
import { startLab, type HandoverLab } from '#testing/handovers/lab.ts';
import { ask, readAll } from '#testing/handovers/traffic.ts';
import { connectNatsJs } from '#testing/resend/applications.ts';
import { bodies, leaderOf, savedRunCases, type SavedRunCase, type Scene } from './saved-runs.ts';

const isChange =
  /\.(CREATE|UPDATE|DELETE|PURGE|PAUSE|RESET|STEPDOWN|MOVE|CANCEL_MOVE|EVACUATE|REMOVE|RESTORE)\b|^K\d+$/;
const ownSettings = ['subjects', 'retention', 'storage', 'num_replicas', 'discard', 'max_msgs', 'max_bytes', 'max_age'];

let lab: HandoverLab;
let app: NatsConnection;
let system: NatsConnection;
let old: Scene['old'];
let scenes = 0;

beforeAll(async () => {
  old = await startStreamingGroup({ binary: (await ensureStreamingServer()).path, size: 1, group: false });
  lab = await startLab(newestLine, { home: { names: ['n1', 'n2', 'n3', 'n4'] } }, serviceAccess('old', old));
  app = await connectNatsJs(lab.clusters.home, 'n1');
  system = await connectNatsJs(lab.clusters.home, 'n1', 'admin');
}, 300_000);
afterAll(async () => {
  await Promise.all([app.close(), system.close()]);
  await Promise.all([lab.dispose(), old.dispose()]);
});

async function setUp({ config }: SavedRunCase): Promise<Scene> {
  const { home } = lab.clusters;
  const { streams } = await askApp(home, 'STREAM.NAMES');
  for (const earlier of (streams ?? []) as string[]) await askApp(home, `STREAM.DELETE.${earlier}`);
  const name = `K${++scenes}`;
  await createStream(home, { name, num_replicas: 3, ...config });
  const consumer = { stream_name: name, config: { durable_name: 'C', ack_policy: 'explicit' } };
  await askApp(home, `CONSUMER.CREATE.${name}.C`, consumer);
  await publishAsApp(home, name, ...bodies);
  return { lab, old, name, stream: keyOf(name), leader: await leaderOf(lab, name) };
}

/** What applications find. */
async function read(name: string) {
  const { config } = (await ask(app, `STREAM.INFO.${name}`)) as { config?: Record<string, object> };
  if (config === undefined) return null;
  const { consumers } = (await ask(app, `CONSUMER.LIST.${name}`)) as { consumers: Record<string, unknown>[] };
  const { paused = false, num_pending: pending } = consumers.find((one) => String(one['name']).endsWith('C')) ?? {};
  const stored = (await readAll(app, name)).map(({ body }) => body);
  const marks = Object.keys(config['metadata'] ?? {}).filter(
    (key) => !/^(_nats|conclave\.(failover|streaming))/.test(key),
  );
  return {
    config: Object.fromEntries(ownSettings.map((setting) => [setting, config[setting]])),
    bodies: stored,
    leftOver: { marks, paused, skipped: stored.length - Number(pending) },
  };
}

/** Resolves with `false` if the run ended with fewer requests. */
async function killAfter(
  requests: number,
  isOwn: (run: Run) => boolean,
  start: () => Promise<unknown>,
): Promise<boolean> {
  const runs = lab.page.watch('runs');
  let killed: Promise<unknown> | undefined;
  let seen = 0;
  const callback = (_: unknown, { subject }: { subject: string }) => {
    if (isChange.test(subject) && ++seen === requests) killed = lab.service.stop('SIGKILL');
  };
  const subscriptions = [system.subscribe('$JS.API.>', { callback }), app.subscribe('*', { callback })];
  await Promise.all([system.flush(), app.flush()]);
  const hasEnded = () => runs().some((run) => isOwn(run) && phaseOfRun(run) !== 'active' && run.state !== 'waiting');
  const ended = waitFor(() => killed !== undefined || hasEnded(), { what: `request ${requests}`, timeoutMs: 90_000 });
  // A killed service never responds.
  await Promise.race([ended, start().then(() => ended)]);
  for (const one of subscriptions) one.unsubscribe();
  await killed;
  return killed !== undefined;
}

/** Does what a person would with each unfinished run, until there is none. */
async function finishRuns(scene: Scene, isOwn: (run: Run) => boolean, { resume }: SavedRunCase): Promise<void> {
  const runs = lab.page.watch('runs');
  await waitFor(() => runs().some(isOwn), { what: 'the run in the list' });
  const isFinished = async () => {
    const open = runs().filter((run) => phaseOfRun(run) !== 'over');
    for (const run of open.filter((one) => phaseOfRun(one) === 'idle')) {
      if (resume && isOwn(run)) await resume(scene, run);
      // Temporary settings must be set back without a person.
      else if (run.task.kind !== 'peerChange' || run.state === 'stopped')
        await lab.call('controlRun', { id: run.id, kind: run.task.kind, control: 'cancel' });
    }
    expect(open).toEqual([]);
    return true;
  };
  await waitFor(isFinished, { what: 'the end of all runs', timeoutMs: 90_000, intervalMs: 500 });
}

const cases = Object.entries(savedRunCases).map(([kind, one]) => ({ kind, one }));

it.for(cases)('$kind goes on or is taken back, wherever it is killed', { timeout: 900_000 }, async ({ kind, one }) => {
  for (let requests = 1; ; requests += 1) {
    const scene = await setUp(one);
    const before = (await read(scene.name))!;
    const [start, begun] = [await one.plan(scene), Date.now()];
    const isOwn = ({ task, startedAt }: Run) => task.kind === kind && startedAt >= begun;
    const isKilled = await killAfter(requests, isOwn, start);
    if (isKilled) await lab.startAgain();
    await finishRuns(scene, isOwn, one);
    await one.check?.(scene);

    const { result = {}, successor = '' } = one;
    const change = typeof result === 'function' ? result(scene) : result;
    const planned = change && { ...before, ...change, config: { ...before.config, ...change.config } };
    await expect
      .poll(() => read(scene.name + successor), { timeout: 60_000, message: `after request ${requests}` })
      .toBeOneOf(isKilled && !one.resume ? [before, planned] : [planned]);
    if (isKilled) continue;
    expect(requests).toBeGreaterThan(1);
    return;
  }
});
