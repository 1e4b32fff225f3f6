import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { run } from '#scripts/setup/run.ts';
import { machineArchives } from './apt-sources.ts';
import type { DebianPin } from './lines.ts';

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/**
 * Fetches Debian's package for one suite through a private apt root. Only the system's archive address and keyring are
 * read, and nothing on the system is changed. apt verifies the signatures.
 * @param work an empty folder to work in
 * @returns path of the unpacked binary, inside `work`; throws with the reason
 */
export async function fromDebian(pin: DebianPin, work: string, say: (line: string) => void): Promise<string> {
  const [archive] = machineArchives();
  if (archive === undefined) throw new Error('this machine has no Debian archive in its apt sources');
  if (!existsSync(keyring)) throw new Error('no keyring of the Debian archive is installed');

  const options = prepareRoot(work, `deb [signed-by=${keyring}] ${archive} ${pin.suite} main\n`);
  const architecture = (await run('dpkg', ['--print-architecture'])).stdout.trim();
  const stale = await update(options);
  if (stale && pin.sha256[architecture] === undefined && process.env['CONCLAVE_ALLOW_STALE_INDEX'] !== '1') {
    throw new Error(`the index of ${pin.suite} is past its validity date, and no hash is known for ${architecture}`);
  }
  const download = await run('sh', [
    '-c',
    'cd "$1" && shift && exec apt-get "$@" download nats-server',
    'sh',
    work,
    ...options,
  ]);
  rmSync(`${work}/state`, { recursive: true, force: true });
  const file = readdirSync(work).find((name) => name.endsWith('.deb'));
  if (file === undefined) throw new Error(`${pin.suite}: ${lastLine(download.output)}`);
  if (stale) acceptStale(pin, `${work}/${file}`, architecture, say);

  const { code, output } = await run('dpkg-deb', ['-x', `${work}/${file}`, `${work}/package`]);
  if (code !== 0) throw new Error(lastLine(output));
  return (
    ['usr/sbin', 'usr/bin'].map((folder) => `${work}/package/${folder}/nats-server`).find((path) => existsSync(path)) ??
    ''
  );
}

/** @returns options that keep apt inside `work` */
function prepareRoot(work: string, sources: string): string[] {
  mkdirSync(`${work}/state/lists/partial`, { recursive: true });
  mkdirSync(`${work}/cache/archives/partial`, { recursive: true });
  writeFileSync(`${work}/sources.list`, sources);
  writeFileSync(`${work}/status`, '');
  const settings = {
    'Dir::State': `${work}/state`,
    'Dir::State::status': `${work}/status`,
    'Dir::Cache': `${work}/cache`,
    'Dir::Etc::sourcelist': `${work}/sources.list`,
    'Dir::Etc::sourceparts': '/dev/null',
    // Set explicitly, because apt also reads the machine's settings, which may be less strict.
    'Acquire::Check-Valid-Until': 'true',
    'Acquire::Check-Date': 'true',
    'Acquire::AllowInsecureRepositories': 'false',
    'APT::Get::AllowUnauthenticated': 'false',
    'Acquire::Languages': 'none',
    'Acquire::IndexTargets::deb::DEP-11::DefaultEnabled': 'false',
    // apt's sandbox user cannot enter a folder owned by another user.
    'APT::Sandbox::User': 'root',
  };
  return Object.entries(settings).flatMap(([name, value]) => ['-o', `${name}=${value}`]);
}

/**
 * Fetches the index. An expired one is accepted only after apt has rejected it for that reason. The signature is
 * verified either way.
 * @returns whether the index is past its validity date
 */
async function update(options: readonly string[]): Promise<boolean> {
  const strict = ['-o', 'APT::Update::Error-Mode=any'];
  const first = await run('apt-get', [...options, ...strict, 'update']);
  if (first.code === 0) return false;
  if (!/is not valid anymore|Release file .* expired|invalid since/i.test(first.output))
    throw new Error(lastLine(first.output));
  const second = await run('apt-get', [...options, ...strict, '-o', 'Acquire::Check-Valid-Until=false', 'update']);
  if (second.code !== 0) throw new Error(lastLine(second.output));
  return true;
}

function acceptStale(pin: DebianPin, file: string, architecture: string, say: (line: string) => void) {
  if (hasHash(file, pin.sha256[architecture])) {
    say(
      `Debian's package list for ${pin.suite} has expired, so nats-server was checked against its pinned SHA-256 instead`,
    );
  } else if (process.env['CONCLAVE_ALLOW_STALE_INDEX'] === '1') {
    say(`the index of ${pin.suite} is past its validity date; taken because CONCLAVE_ALLOW_STALE_INDEX=1`);
  } else {
    throw new Error(`the index of ${pin.suite} is past its validity date, and the package is not the pinned one`);
  }
}

/** @param wanted SHA-256, hexadecimal */
export function hasHash(file: string, wanted: string | undefined): boolean {
  return wanted !== undefined && createHash('sha256').update(readFileSync(file)).digest('hex') === wanted;
}

function lastLine(text: string) {
  return (text.trim().split('\n').at(-1) ?? '').replace(/\w+:\/\/[^\s/]+/g, 'the archive');
}
