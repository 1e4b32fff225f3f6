import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { delimiter } from 'node:path';
import { cacheDirectory, programFile, run } from '#scripts/setup/run.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { fromDebian, hasHash } from './debian.ts';
import { lines, type Line, type ReleasePin } from './lines.ts';

export interface NatsServer {
  path: string;
  version: string;
  origin: string;
}

export interface Source {
  name: string;
  version: string;
  get: (work: string) => Promise<string>;
}

const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
const binary = programFile('nats-server');

/**
 * Returns a nats-server to run. For a given release line it is the newest patch, or else the newest obtainable. Without
 * a line it is whichever 2.10 or newer is quickest to get. Searches `NATS_SERVER`, PATH and the project's cache.
 * @param options `cache`: a folder of previously fetched binaries
 * @returns rejects with the sources tried and installation instructions
 */
export async function ensureNatsServer({
  line: asked,
  say = (text) => console.log(`        ${text}`),
  cache = `${cacheDirectory}/nats-server`,
}: { line?: Line; say?: (text: string) => void; cache?: string } = {}): Promise<NatsServer> {
  const prepared = process.env['CONCLAVE_LINES'];
  const line = prepared === 'any' ? undefined : asked;
  const present = await findPresent(cache, line);
  // `npm test` has already fetched what is obtainable: never build in the middle of a test.
  if (present !== undefined && (line === undefined || prepared !== undefined)) return present;

  const tried: string[] = [];
  for (const source of sources(line, say)) {
    if (present !== undefined && !isNewer(source.version, present.version)) break;
    mkdirSync(cache, { recursive: true });
    const work = mkdtempSync(`${cache}/.new-`);
    try {
      return await keep(cache, await source.get(work), source.name, line);
    } catch (error) {
      tried.push(`${source.name}: ${error instanceof Error ? error.message : String(error)}`);
    } finally {
      rmSync(work, { recursive: true, force: true });
    }
  }
  if (present !== undefined) return present;
  throw new Error(
    `no nats-server ${line ?? '2.10 or newer'} is available. Tried:\n  ${tried.join('\n  ')}\n` +
      'Install one (https://docs.nats.io/running-a-nats-service/introduction/installation) and set NATS_SERVER=/path/to/nats-server',
  );
}

/** @returns the newest of a line, or else the first */
async function findPresent(cache: string, line: Line | undefined): Promise<NatsServer | undefined> {
  const asked = process.env['NATS_SERVER'];
  if (asked !== undefined && line === undefined) {
    const found = await versionOf(asked);
    if (found === undefined) throw new Error(`NATS_SERVER names no nats-server: ${asked}`);
    return { path: asked, version: found, origin: 'NATS_SERVER' };
  }
  const onPath = (process.env['PATH'] ?? '').split(delimiter).map((folder) => `${folder}/${binary}`);
  const places = [
    ...[asked ?? []].flat().map((path) => ({ path, origin: 'NATS_SERVER' })),
    ...onPath.map((path) => ({ path, origin: 'PATH' })),
    ...cached(cache, line).map((path) => ({ path, origin: 'the cache' })),
  ];
  let newest: NatsServer | undefined;
  for (const { path, origin } of places) {
    const version = existsSync(path) ? await versionOf(path) : undefined;
    if (version === undefined || !fits(version, line)) continue;
    if (newest === undefined || isNewer(version, newest.version)) newest = { path, version, origin };
    if (line === undefined) break;
  }
  return newest;
}

/** @returns newest first */
function cached(cache: string, line: Line | undefined): string[] {
  if (!existsSync(cache)) return [];
  return readdirSync(cache)
    .filter((name) => name.endsWith(`-${architecture}`) && fits(name, line))
    .sort((a, b) => b.localeCompare(a, 'en', { numeric: true }))
    .map((name) => `${cache}/${name}/${binary}`);
}

/**
 * Ways to obtain a server. Each puts a binary in the given folder and returns its path.
 * @returns fastest first; for a given release line, newest first and then fastest
 */
export function sources(line: Line | undefined, say: (text: string) => void): Source[] {
  const packages: Source[] = [];
  const archives: Source[] = [];
  const wanted = lines.filter((one) => fits(`${one.line}.0`, line));
  for (const { debian, release } of wanted) {
    if (debian !== undefined)
      packages.push({
        name: `Debian ${debian.suite}`,
        version: debian.version,
        get: (work) => fromDebian(debian, work, say),
      });
    if (release !== undefined)
      archives.push({ name: 'release archive', version: release.version, get: (work) => fromRelease(release, work) });
  }
  const built: Source[] = (wanted[0]?.patches ?? []).map((patch) => ({
    name: 'go install',
    version: patch,
    get: (work: string) => fromGo(patch, work),
  }));
  const quickest = [...packages, ...built, ...archives];
  if (line === undefined) return quickest;
  return quickest.sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
}

async function fromGo(version: string, work: string) {
  const module_ = `github.com/nats-io/nats-server/v2@v${version}`;
  // Without a network, the download itself would keep retrying for minutes.
  const isKnown = await run('go', ['list', '-m', module_], { timeoutMs: 10_000 });
  if (isKnown.code === 127) throw new Error('Go is not installed');
  if (isKnown.code !== 0) throw new Error(lastLine(isKnown.output) || 'no response within 10 s');
  const { code, output } = await run('go', ['install', module_], { env: { GOBIN: work, CGO_ENABLED: '0' } });
  if (code !== 0) throw new Error(lastLine(output));
  return `${work}/${binary}`;
}

async function fromRelease({ version, sha256 }: ReleasePin, work: string) {
  const platform = `${process.platform}-${architecture}`;
  const wanted = sha256[platform];
  if (wanted === undefined) throw new Error(`no SHA-256 of version ${version} for ${platform} is pinned`);
  const name = `nats-server-v${version}-${platform}`;
  const response = await fetch(`https://github.com/nats-io/nats-server/releases/download/v${version}/${name}.tar.gz`, {
    signal: AbortSignal.timeout(120_000),
  });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const archive = `${work}/archive.tar.gz`;
  writeFileSync(archive, await response.bytes());
  if (!hasHash(archive, wanted)) throw new Error('the archive is not the pinned one: its SHA-256 differs');
  const { code, output } = await run('tar', ['-xzf', archive, '-C', work]);
  if (code !== 0) throw new Error(output.trim());
  return `${work}/${name}/${binary}`;
}

/** Moves a binary into the cache atomically, so that concurrent runs never see a partial file. */
async function keep(cache: string, path: string, origin: string, line: Line | undefined): Promise<NatsServer> {
  const version = existsSync(path) ? await versionOf(path) : undefined;
  if (version === undefined || !fits(version, line)) throw new Error(`got ${version ?? 'no nats-server'}`);
  const folder = `${cache}/${version}-${architecture}`;
  mkdirSync(folder, { recursive: true });
  const temporary = `${folder}/.${process.pid}`;
  copyFileSync(path, temporary);
  chmodSync(temporary, 0o755);
  renameSync(temporary, `${folder}/${binary}`);
  return { path: `${folder}/${binary}`, version, origin };
}

/** @returns such as `2.15.1` */
async function versionOf(path: string): Promise<string | undefined> {
  const { stdout } = await run(path, ['--version'], { timeoutMs: 10_000 });
  return /^nats-server: v(\d+\.\d+\.\d+)/.exec(stdout)?.[1];
}

/** @param line without one, 2.10 is the first whose accounts can be administered over the system account */
function fits(version: string, line: Line | undefined) {
  return line === undefined ? isAtLeast(version, 2, 10) : version.startsWith(`${line}.`);
}

function isNewer(version: string, than: string) {
  return version.localeCompare(than, 'en', { numeric: true }) > 0;
}

function lastLine(text: string) {
  return text.trim().split('\n').at(-1) ?? '';
}
