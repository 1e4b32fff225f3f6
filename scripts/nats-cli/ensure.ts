import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';
import { natsToolVersion } from '#scripts/nats-server/lines.ts';
import { buildWithGo } from '#scripts/setup/go.ts';
import { cacheDirectory, programFile, run } from '#scripts/setup/run.ts';

const cache = `${cacheDirectory}/nats-cli`;
const module_ = 'github.com/nats-io/natscli';

/**
 * Finds the `nats` CLI in `NATS_CLI`, on PATH or in the project's cache, or builds it with Go from its published
 * module.
 * @returns rejects with installation instructions
 */
export async function ensureNatsCli(): Promise<{ path: string; version: string; origin: string }> {
  const asked = process.env['NATS_CLI'];
  if (asked !== undefined) {
    const version = await versionOf(asked);
    if (version === undefined) throw new Error(`NATS_CLI does not point to the nats CLI: ${asked}`);
    return { path: asked, version, origin: 'NATS_CLI' };
  }
  const kept = `${cache}/${natsToolVersion}/${programFile('nats')}`;
  const present = [
    ...(process.env['PATH'] ?? '')
      .split(delimiter)
      .map((folder) => ({ path: `${folder}/${programFile('nats')}`, origin: 'PATH' })),
    { path: kept, origin: 'the cache' },
  ];
  for (const { path, origin } of present) {
    const version = existsSync(path) ? await versionOf(path) : undefined;
    if (version !== undefined) return { path, version, origin };
  }
  const failure = await buildWithGo(kept, {
    module: module_,
    version: natsToolVersion,
    go: '1.25.0',
    command: `${module_}/nats`,
    ldflags: `-X main.version=${natsToolVersion}`,
  });
  if (failure !== undefined) {
    throw new Error(
      `This check needs the nats CLI ${natsToolVersion} (${module_}), or Go to build it. ${failure}\n` +
        'Install it and set NATS_CLI=/path/to/nats',
    );
  }
  return { path: kept, version: natsToolVersion, origin: 'Go' };
}

async function versionOf(path: string) {
  const { code, output } = await run(path, ['--version'], { timeoutMs: 10_000 });
  return code === 0 ? output.trim().replace(/^v/, '') : undefined;
}
