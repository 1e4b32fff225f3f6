import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { archiveUris } from './apt-sources.ts';
import { hasHash } from './debian.ts';
import { ensureNatsServer, sources } from './ensure.ts';

describe('apt sources', () => {
  test('finds the main archive in the deb822 format and skips security and disabled ones', () => {
    const text = [
      'Types: deb deb-src\nURIs: http://archive.example/debian/\nSuites: bookworm bookworm-updates\nComponents: main',
      'Types: deb\nURIs: http://archive.example/debian-security\nSuites: bookworm-security\nComponents: main',
      'Types: deb\nEnabled: no\nURIs: http://other.example/debian\nSuites: trixie\nComponents: main',
      '# Types: deb\n# URIs: http://comment.example/debian\n# Suites: sid',
    ].join('\n\n');
    expect(archiveUris(text, 'deb822')).toEqual(['http://archive.example/debian']);
  });

  test('parses the one-line format with and without options', () => {
    const text = [
      'deb [signed-by=/a/b.gpg arch=amd64] http://one.example/debian bookworm main',
      'deb http://two.example/debian/ trixie main contrib',
      '# deb http://three.example/debian sid main',
      'deb-src http://four.example/debian bookworm main',
      'deb https://five.example/apt something main',
    ].join('\n');
    expect(archiveUris(text, 'oneLine')).toEqual(['http://one.example/debian', 'http://two.example/debian']);
  });
});

describe('choosing a nats-server', () => {
  afterEach(() => vi.unstubAllEnvs());

  const namesOf = (line: Parameters<typeof sources>[0]) =>
    sources(line, () => undefined).map(({ name, version }) => `${name} ${version}`);

  test('for a release line, tries the newest patch first, and the quickest source among equals', () => {
    expect(namesOf('2.15')).toEqual([
      'go install 2.15.4',
      'go install 2.15.3',
      'Debian forky 2.15.1',
      'release archive 2.15.1',
    ]);
    expect(namesOf('2.12')).toEqual(['go install 2.12.15']);
    expect(namesOf('2.10')).toEqual(['Debian trixie 2.10.27', 'go install 2.10.27', 'release archive 2.10.10']);
  });

  test('without a release line, tries the quickest source first and excludes 2.9', () => {
    expect(namesOf(undefined)).toEqual([
      'Debian forky 2.15.1',
      'Debian trixie 2.10.27',
      'go install 2.15.4',
      'go install 2.15.3',
      'release archive 2.15.1',
      'release archive 2.10.10',
    ]);
  });

  test('rejects a file that does not match its pinned hash or has none', () => {
    const folder = mkdtempSync(`${tmpdir()}/conclave-pin-`);
    writeFileSync(`${folder}/file`, 'content');
    const right = 'ed7002b439e9ac845f22357d822bac1444730fbdb6016d3ec9432297b9ec9f73';
    expect(hasHash(`${folder}/file`, right)).toBe(true);
    expect(hasHash(`${folder}/file`, right.replace('e', 'f'))).toBe(false);
    expect(hasHash(`${folder}/file`, undefined)).toBe(false);
    rmSync(folder, { recursive: true });
  });

  test('fails instead of falling back when NATS_SERVER is not a nats-server', async () => {
    vi.stubEnv('NATS_SERVER', process.execPath);
    await expect(ensureNatsServer()).rejects.toThrow('NATS_SERVER names no nats-server');
  });
});

describe('the server for a release line', () => {
  const folder = mkdtempSync(`${tmpdir()}/conclave-line-`);
  const cache = `${folder}/cache`;
  const asked = `${folder}/asked`;
  const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
  afterAll(() => rmSync(folder, { recursive: true }));
  beforeEach(() => {
    for (const path of ['cache', 'asked']) rmSync(`${folder}/${path}`, { recursive: true, force: true });
    vi.stubEnv('PATH', `${folder}/bin`);
    vi.stubEnv('NATS_SERVER', undefined);
    vi.stubEnv('CONCLAVE_LINES', undefined);
  });
  afterEach(() => vi.unstubAllEnvs());

  /** @param text of a shell script */
  function program(path: string, text: string) {
    mkdirSync(path.slice(0, path.lastIndexOf('/')), { recursive: true });
    writeFileSync(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  }
  const cached = (version: string) =>
    program(`${cache}/${version}-${architecture}/nats-server`, `echo nats-server: v${version}`);
  /** A fake `go` that logs its arguments and then builds the given version, or fails. */
  function go(version: string | null) {
    program(`${folder}/built`, `echo nats-server: v${version}`);
    const install = version === null ? 'echo no network; exit 1' : `exec /bin/cp -p ${folder}/built $GOBIN/nats-server`;
    program(`${folder}/bin/go`, `echo "$@" >> ${asked}\n[ "$1" = list ] && exit 0\n${install}`);
  }

  test('is the newest patch if that is cached, without calling Go', async () => {
    go(null);
    cached('2.12.9');
    cached('2.12.15');
    expect(await ensureNatsServer({ line: '2.12', cache })).toMatchObject({ version: '2.12.15', origin: 'the cache' });
    expect(existsSync(asked)).toBe(false);
  });

  test('is built and cached if only an older patch is present', async () => {
    go('2.12.15');
    cached('2.12.9');
    expect(await ensureNatsServer({ line: '2.12', cache })).toMatchObject({ version: '2.12.15', origin: 'go install' });
    expect(readFileSync(asked, 'utf8')).toContain('install github.com/nats-io/nats-server/v2@v2.12.15');
    expect(await ensureNatsServer({ line: '2.12', cache })).toMatchObject({ version: '2.12.15', origin: 'the cache' });
  });

  test('is the older patch if Go cannot build or the tests have already started', async () => {
    go(null);
    cached('2.12.9');
    expect(await ensureNatsServer({ line: '2.12', cache })).toMatchObject({ version: '2.12.9' });
    rmSync(asked);
    vi.stubEnv('CONCLAVE_LINES', '2.15 2.12');
    expect(await ensureNatsServer({ line: '2.12', cache })).toMatchObject({ version: '2.12.9' });
    expect(existsSync(asked)).toBe(false);
  });

  test('fails with a list of all attempts if it cannot be obtained', async () => {
    go(null);
    cached('2.11.17');
    await expect(ensureNatsServer({ line: '2.12', cache })).rejects.toThrow(
      /no nats-server 2\.12 .*\n +go install: no network\n/,
    );
  });
});
