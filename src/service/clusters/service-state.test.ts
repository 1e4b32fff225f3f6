import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { knownServers } from '#service/known-servers.ts';
import { safeName } from '#service/state/safe-name.ts';
import { Walls } from '#service/walls/walls.ts';
import { homeOf } from './cluster-folders.ts';
import { readClusters } from './read-clusters.ts';
import { openServiceState, type StateLocation } from './service-state.ts';

const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn() };

function open(location: StateLocation, labels: readonly string[]) {
  const { env, context } = natsHome();
  for (const label of labels) context(label, { url: `nats://${label}:4222` });
  return openServiceState(location, valueOf(readClusters({ context: [...labels] }, env, terminal)), terminal);
}

/** Runs a service that reaches its clusters. Returns its folders, relative to `top`. */
async function run(top: string, location: StateLocation, ...labels: readonly string[]) {
  const { home, clusters, close } = valueOf(await open(location, labels));
  for (const { setup, state } of clusters)
    await (await knownServers(state.path, setup.target.signIn.urls, terminal.warn)).reached();
  await close();
  const folders = clusters.map(({ setup, state }) => [setup.label, relative(top, state.path)] as const);
  return { home: relative(top, home), ...Object.fromEntries(folders) };
}

describe('a given state folder', () => {
  it('stays with the cluster that had it, whatever is added, removed or reordered', async () => {
    const given = temporaryFolder();
    const serve = (...labels: readonly string[]) => run(given, { given }, ...labels);
    const us = join('clusters', 'us');
    expect(await serve('eu')).toEqual({ home: '', eu: '' });
    expect(readdirSync(given).sort()).toEqual(['audit', 'conclave-state.json', 'inventory', 'servers.json']);
    expect(await serve('us', 'eu')).toEqual({ home: '', eu: '', us });
    expect(await serve('eu', 'us')).toEqual({ home: '', eu: '', us });
    expect(await serve('us')).toEqual({ home: '', us });
    expect(await serve('asia', 'us')).toEqual({ home: '', asia: join('clusters', 'asia'), us });
    expect(await serve('eu')).toEqual({ home: '', eu: '' });
  });

  it('keeps the id of a cluster without a context when its first server changes', async () => {
    const given = temporaryFolder();
    for (const server of ['n1:4222,n2:4222', 'n2:4222,n1:4222', 'n3:4222']) {
      const setups = valueOf(readClusters({ server }, natsHome().env, terminal));
      const { clusters, close } = valueOf(await openServiceState({ given }, setups, terminal));
      await close();
      expect(clusters.map(({ setup, state }) => [setup.id, state.path])).toEqual([[safeName('n1_4222'), given]]);
    }
  });

  it('is not handed to a cluster that it was not used for, and is released after the refusal', async () => {
    const given = temporaryFolder();
    await run(given, { given }, 'eu');
    expect(await open({ given }, ['us', 'asia'])).toHaveProperty('error.problem', expect.stringContaining(given));
    expect(await run(given, { given }, 'eu')).toEqual({ home: '', eu: '' });
  });
});

describe('default state folders', () => {
  function folders() {
    const top = temporaryFolder();
    const location = { folderOf: (label: string) => join(top, label) };
    const signIn = (label: string, people: number) => {
      mkdirSync(join(top, label, 'access'), { recursive: true });
      for (let index = 0; index < people; index += 1) writeFileSync(join(top, label, 'access', String(index)), '');
    };
    return { top, location, signIn, serve: (...labels: readonly string[]) => run(top, location, ...labels) };
  }

  it('are those that each cluster has alone, and the people stay where they were', async () => {
    const { serve, signIn } = folders();
    await serve('eu');
    signIn('eu', 1);
    expect(await serve('us', 'eu')).toEqual({ home: 'eu', eu: 'eu', us: 'us' });
    expect(await serve('us')).toEqual({ home: 'us', us: 'us' });
    signIn('us', 5);
    expect(await serve('us', 'eu')).toEqual({ home: 'eu', eu: 'eu', us: 'us' });
  });

  it('keep the most walls, and say which are left behind', async () => {
    const { top, serve, signIn } = folders();
    const addWalls = async (label: string, count: number) => {
      await serve(label);
      const walls = await Walls.open({ stateFolder: join(top, label), now: Date.now, warn: terminal.warn });
      for (let index = 0; index < count; index += 1) walls.create({ name: 'Hall', query: '' }, label, 'ada');
      await walls.close();
    };
    await addWalls('eu', 1);
    signIn('eu', 3);
    await addWalls('us', 2);
    expect(await serve('eu', 'us')).toHaveProperty('home', 'us');
    expect(terminal.warn).toHaveBeenLastCalledWith(expect.stringContaining(`walls in ${join(top, 'eu')} (1)`));
    // A home that has walls stays, or each new cluster could sign them out.
    await addWalls('asia', 3);
    expect(await serve('asia', 'eu', 'us')).toHaveProperty('home', 'us');
  });

  it('each lead "conclave open" to the people of the service that is running', async () => {
    const { top, location } = folders();
    for (const [labels, home] of [
      [['eu', 'us'], 'eu'],
      [['us'], 'us'],
    ] as const) {
      const state = valueOf(await open(location, labels));
      state.announce('http://127.0.0.1:4280');
      expect(await homeOf(join(top, 'us'))).toBe(join(top, home));
      await state.close();
    }
  });
});
