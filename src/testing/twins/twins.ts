/** Copies one of two streams on which the same applications work, and asks those whether they can tell the two apart. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { expect } from 'vitest';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import type { HandoverChoices } from '#domain/handovers/handover.ts';
import { mirrorSettings, ownSettings, without } from '#domain/handovers/settings.ts';
import { goApplication } from '#testing/go-application.ts';
import { keysOf } from '#testing/plans/case.ts';
import { planChoices } from '#testing/plans/handovers.ts';
import { planRestore } from '#testing/plans/operator.ts';
import { streamNotFound, survivor, type OpenConclave, type PlanWorld } from '#testing/plans/world.ts';
import { upstream, type Scene } from './scenes.ts';

export const twinWays = ['convert', 'failOver', 'restore'] as const;
export type TwinWay = (typeof twinWays)[number];
export const twinsProgram = goApplication(new URL('./twins.go', import.meta.url));

interface Sight {
  readonly Responses: readonly string[];
  readonly Repeats: readonly string[] | null;
  readonly Unfinished: Readonly<Record<string, number>>;
}

let pairs = 0;

function startApplications({ cluster }: PlanWorld, scene: object) {
  const { user, password } = cluster.logins.app;
  const child = spawn(twinsProgram.path, [`127.0.0.1:${cluster.server(survivor).clientPort}`, JSON.stringify(scene)], {
    env: { WORKER_USER: user, WORKER_PASSWORD: password },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const responses = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function tell(command: string) {
    child.stdin.write(`${command}\n`);
    const { done, value } = await responses.next();
    if (done) throw new Error(`the applications have ended at "${command}"`);
    return JSON.parse(value) as readonly [Sight, Sight];
  }
  return { tell, stop: () => child.kill() };
}

/** Resolves with `same`, or with why the plan refused. */
export async function playTwins(world: PlanWorld, conclave: OpenConclave, scene: Scene, way: TwinWay, seed: number) {
  const isInMemory = 'storage' in scene.settings && scene.settings.storage === 'memory';
  if (way === 'restore' && isInMemory && !isAtLeast(world.cluster.version, 2, 15)) return 'no backup';
  if (way === 'failOver' && 'consumer_limits' in scene.settings) return 'no mirror';
  // Before 2.15, a backup has no consumer that is kept in memory, as its dialog says.
  const isKept = (name: string) =>
    name !== 'memoryStorage' || way !== 'restore' || isAtLeast(world.cluster.version, 2, 15);
  const [workers, consumers] = [
    scene.workers.filter(isKept),
    Object.entries(scene.consumers).filter(([name]) => isKept(name)),
  ];
  const pair = (pairs += 1);
  const names = [`T${pair}X`, `T${pair}Y`] as const;
  const named = (settings: object, name: string) =>
    JSON.parse(jsonText(settings as JsonObject).replaceAll(/RT|HOME/g, name)) as JsonObject & { name: string };
  const [copied, other] = [named(scene.settings, names[0]), named(scene.settings, names[1])];
  const made: string[] = [`${copied.name}_CONVERTING`];
  const create = (settings: JsonObject & { name: string }) => {
    made.push(settings.name);
    return world.insist(`STREAM.CREATE.${settings.name}`, { ...settings, sealed: false });
  };
  const isFed = 'mirror' in copied || 'sources' in copied;
  for (const name of isFed ? names : []) await create(named(upstream, name));
  await Promise.all([copied, other].map(create));
  const { kind, hasIds } = scene;
  const applications = startApplications(world, {
    seed,
    kind,
    names,
    streams: [copied.name, other.name],
    workers,
    hasIds,
  });
  const { tell } = applications;

  /** `held`: what the consumer `slow` may leave unfinished. */
  const expectSame = (held: number) =>
    waitFor(
      async () => {
        const [seen, expected] = await tell('look');
        const found = differences(seen, expected);
        if (found.length > 0) throw new Error(found.join('; '));
        expect(expected.Repeats).toBeNull();
        for (const name of workers)
          expect(expected.Unfinished[name] ?? 0).toBeLessThanOrEqual(name === 'slow' ? held : 0);
        return expected;
      },
      { what: 'twins that look the same', timeoutMs: 60_000, intervalMs: 1000 },
    );
  try {
    await tell('work');
    for (const name of names)
      for (const [consumer, config] of consumers)
        await world.insist(`CONSUMER.CREATE.${name}.${consumer}`, { stream_name: name, config: named(config, name) });
    for (const command of ['consume', 'work']) await tell(command);
    for (const one of copied['sealed'] ? [copied, other] : []) await world.insist(`STREAM.UPDATE.${one.name}`, one);
    await expectSame(1);

    const home = way === 'failOver' ? `${copied.name}_NEW` : copied.name;
    if (way === 'failOver') await create({ ...mirrorSettings(copied, { name: copied.name }), name: home });
    await tell('timers');
    const { plan, run } = await (way === 'restore'
      ? planRestore(world, conclave, copied.name, 60_000)
      : planChoices(world, conclave, choicesOf(way, home, copied)));
    if (plan.permit.kind === 'refused') return plan.permit.reason;
    if (way === 'restore' ? copied['retention'] !== 'limits' : !('keepsIds' in plan)) await tell('forget');
    if (way !== 'restore') await tell('begin');
    // A restore cannot tell a message whose TTL has ended in the backup from a missing one, and says so.
    const mayHoldLess = way === 'restore' && copied['allow_msg_ttl'] === true;
    expect(JSON.stringify((await run()).outcome)).toMatch(mayHoldLess ? /"verified"|"holdsLess"/ : /"verified"/);
    for (const command of [`end ${home}`, 'work']) await tell(command);
    const settingsOf = async (name: string) => {
      const { config } = (await world.insist(`STREAM.INFO.${name}`)) as { config: JsonObject };
      return JSON.stringify(
        without(ownSettings(config), ['storage', 'compression', 'persist_mode', 'first_seq']),
      ).replaceAll(/T\d+[XY]/g, '');
    };
    if (way !== 'failOver')
      expect(JSON.parse(await settingsOf(home))).toEqual(JSON.parse(await settingsOf(other.name)));
    expect((await expectSame(0)).Responses.length).toBeGreaterThan(120);
    return 'same';
  } finally {
    applications.stop();
    for (const name of made) await world.insist(`STREAM.DELETE.${name}`, undefined, streamNotFound);
  }
}

/** Only the first of each list, because the rest follow from it. */
function differences(seen: unknown, expected: unknown, path = ''): readonly string[] {
  if (typeof seen !== 'object' || typeof expected !== 'object' || seen === null || expected === null)
    return seen === expected ? [] : [`${path}: ${JSON.stringify(seen)} instead of ${JSON.stringify(expected)}`];
  const all = Object.keys({ ...seen, ...expected }).flatMap((key) =>
    differences(seen[key as never], expected[key as never], `${path}/${key}`),
  );
  return Array.isArray(seen) ? all.slice(0, 1) : all;
}

function choicesOf(way: 'convert' | 'failOver', name: string, settings: JsonObject): HandoverChoices {
  const { stream } = keysOf(name);
  if (way === 'failOver') return { kind: way, stream, subjects: 'subjects' in settings ? [] : [name] };
  const storage = settings['storage'] === 'memory' ? 'file' : 'memory';
  const [retention, replicas] = [settings['retention'] as 'limits', Number(settings['num_replicas'])];
  return { kind: way, stream, to: { cluster: null, stream }, storage, retention, replicas };
}
