import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { clusterName, serverId } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { KnownCluster } from '#domain/cluster/known-clusters/known-cluster.ts';
import { releasedAuditLog, releasedInventory } from '#testing/first-release.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { unusable } from './failures.ts';
import { replaceFile } from './replace-file.ts';
import { safeName } from './safe-name.ts';
import { defaultStateFolder, openStateFolder, runningAt, type StateFolder } from './state-folder.ts';

async function open(path: string, warn: (text: string) => void = expect.unreachable): Promise<StateFolder> {
  const opened = await openStateFolder(path, warn);
  if (!opened.ok) throw new Error(opened.error.problem);
  onTestFinished(() => opened.value.close());
  return opened.value;
}

async function problemOf(path: string): Promise<string | null> {
  const opened = await openStateFolder(path, expect.unreachable);
  return opened.ok ? null : opened.error.problem;
}

async function knownIn({ stores }: StateFolder): Promise<readonly KnownCluster[]> {
  let all: readonly KnownCluster[] = [];
  await stores.clusters.settle((known) => ((all = known), null));
  return all;
}

const cluster = (store: string, seenAt = 0): KnownCluster => ({
  store,
  clusters: [clusterName('C1')],
  runs: [serverId('N1')],
  seenAt: localMs(seenAt),
  inherited: false,
});
const entry = { ...releasedAuditLog[0]!, at: localMs(Date.now()) };

describe('the default state folder', () => {
  it.each([
    [{ STATE_DIRECTORY: '/var/lib/a:/var/lib/b', XDG_STATE_HOME: '/x' }, '/var/lib/a'],
    [{ XDG_STATE_HOME: '/x', HOME: '/h' }, '/x/conclave/prod'],
    [{ XDG_STATE_HOME: 'relative', HOME: '/h' }, '/h/.local/state/conclave/prod'],
  ])('follows %o', (env, path) => expect(defaultStateFolder('prod', env)).toBe(path));

  it('has a safe name of its own for any context', () => {
    const names = ['prod', 'Prod', 'a/b', 'a-b', 'a:b', '..', '', 'nul', '生产', 'x'.repeat(300), 'x'.repeat(301)];
    const safe = [...names, safeName('Prod')].map(safeName);
    expect(new Set(safe).size).toBe(safe.length);
    expect(safe.filter((name) => !/^[a-z0-9_-]{1,64}$/.test(name) || name === 'nul')).toEqual([]);
  });
});

describe('a state folder', () => {
  it('has everything that was pending when it was closed, for its user alone', async () => {
    const path = temporaryFolder();
    chmodSync(path, 0o755);
    const first = await open(path);
    void first.stores.clusters.settle(() => cluster('~A'));
    void first.stores.inventory.save('~A', releasedInventory.blocks, []);
    void first.stores.audit.put('~A', entry);
    void replaceFile(join(path, 'access', 'key'), 'secret');
    await first.close();
    expect(readFileSync(join(path, 'access', 'key'), 'utf8')).toBe('secret');
    await expect(first.stores.audit.put('~A', entry)).rejects.toThrow('closed');

    const second = await open(path);
    expect(await knownIn(second)).toEqual([cluster('~A')]);
    expect(await second.stores.inventory.load('~A')).toEqual(releasedInventory);
    expect(await second.stores.audit.load('~A')).toEqual([entry]);
    for (const name of ['.', ...readdirSync(path, { recursive: true, encoding: 'utf8' })]) {
      const found = statSync(join(path, name));
      expect([name, found.mode & 0o777]).toEqual([name, found.isDirectory() ? 0o700 : 0o600]);
    }
  });

  it('tells where its service listens, but only while it does', async () => {
    const path = join(temporaryFolder(), 'state');
    expect(await runningAt(path)).toBeNull();
    expect(existsSync(path)).toBe(false);
    const folder = await open(path);
    expect(await problemOf(path)).toContain(`(process ${process.pid}, still starting)`);
    folder.announce('http://127.0.0.1:7000');
    expect(await runningAt(path)).toBe('http://127.0.0.1:7000');
    await folder.close();
    expect(await runningAt(path)).toBeNull();
  });

  it.each([
    ['notes.txt', 'mine', 'is not a Conclave state folder'],
    ['conclave-state.json', '{"version":2}', 'a newer version'],
  ])('is left untouched if it contains %s with %s', async (name, content, problem) => {
    const path = temporaryFolder();
    writeFileSync(join(path, name), content);
    chmodSync(path, 0o755);
    const look = () => [statSync(path).ctimeMs, statSync(path).mode, readdirSync(path), readFileSync(join(path, name))];
    const before = look();
    expect(await problemOf(path)).toContain(problem);
    expect(look()).toEqual(before);
  });

  it.each(['file', 'file/below'])('cannot be at %s', async (name) => {
    const parent = temporaryFolder();
    writeFileSync(join(parent, 'file'), '');
    expect(await problemOf(join(parent, name))).toContain('a file is where a folder must be');
  });

  it('is not left locked by a start that fails', async () => {
    const path = temporaryFolder();
    writeFileSync(join(path, 'conclave-state.json'), '{"version":1}');
    writeFileSync(join(path, 'audit'), '');
    expect(await problemOf(path)).toContain('not writable');
    expect(await problemOf(path)).toContain('not writable');
  });

  it.each([
    ['EROFS', 'read-only'],
    ['ENOSPC', 'disk is full'],
    ['EIO', 'cannot be used (EIO)'],
  ])('explains %s', (code, problem) => {
    expect(unusable('/state', Object.assign(new Error('failed'), { code })).problem).toContain(problem);
  });

  it('reports each damaged file once, and continues', async () => {
    const path = temporaryFolder();
    mkdirSync(join(path, 'inventory'));
    const files = ['conclave-state.json', 'clusters.json', 'inventory/a.json'].map((name) => join(path, name));
    for (const file of files) writeFileSync(file, '{"vers');
    const warnings: string[] = [];
    for (let start = 1; start <= 2; start += 1) {
      const folder = await open(path, (text) => warnings.push(text));
      expect(await knownIn(folder)).toEqual([]);
      expect((await folder.stores.inventory.load('a')).blocks.size).toBe(0);
      await folder.close();
    }
    expect(warnings.map((text) => text.split(' is damaged')[0])).toEqual(files);
    expect(readFileSync(join(path, 'clusters.json.damaged'), 'utf8')).toBe('{"vers');
  });

  it('evicts the least recently seen cluster with its inventory and history, but not its audit log', async () => {
    const path = temporaryFolder();
    const first = await open(path);
    for (const key of ['~0', '~1']) {
      await first.stores.inventory.save(key, releasedInventory.blocks, []);
      await first.stores.audit.put(key, entry);
      await replaceFile(join(path, 'history', `${safeName(key)}.json`), '{}');
    }
    await first.close();
    const known = Array.from({ length: 50 }, (_, index) => cluster(`~${index}`, index));
    writeFileSync(join(path, 'clusters.json'), JSON.stringify(known));

    const second = await open(path);
    await second.stores.clusters.settle(() => cluster('~50', 50));
    expect(new Set(await knownIn(second))).toEqual(new Set([...known.slice(1), cluster('~50', 50)]));
    expect(readdirSync(join(path, 'inventory'))).toEqual([`${safeName('~1')}.json`]);
    expect(readdirSync(join(path, 'history'))).toEqual([`${safeName('~1')}.json`]);
    expect(await second.stores.audit.load('~0')).toEqual([entry]);
  });
});

describe('replacing a file', () => {
  it('applies calls in order, also after one that failed, and leaves nothing else', async () => {
    const folder = temporaryFolder();
    const path = join(folder, 'file');
    mkdirSync(join(folder, 'taken', 'inside'), { recursive: true });
    await expect(replaceFile(join(folder, 'taken'), 'text')).rejects.toThrow('rename');
    const failing = replaceFile(path, 1 as never);
    await Promise.allSettled([failing, replaceFile(path, new Uint8Array(1_000_000)), replaceFile(path, 'last')]);
    expect(readFileSync(path, 'utf8')).toBe('last');
    expect(readdirSync(folder).sort()).toEqual(['file', 'taken']);
  });
});
