import { buildWithGo } from '#scripts/setup/go.ts';
import { cacheDirectory, run } from '#scripts/setup/run.ts';

const lastVersion = '0.25.6';

/**
 * Finds nats-streaming-server in `NATS_STREAMING_SERVER` or in the project's cache, or builds it with Go from its
 * published module.
 * @returns rejects with installation instructions
 */
export async function ensureStreamingServer({
  version: older,
  say,
}: {
  /** Of an older release, which `NATS_STREAMING_SERVER` does not replace. */
  version?: string | undefined;
  /** Told when a build begins. */
  say?: (line: string) => void;
} = {}): Promise<{ path: string; version: string }> {
  const release = { module: 'github.com/nats-io/nats-streaming-server', version: older ?? lastVersion, go: '1.20' };
  const asked = older === undefined ? process.env['NATS_STREAMING_SERVER'] : undefined;
  const path = asked ?? `${cacheDirectory}/nats-streaming-server/${release.version}/nats-streaming-server`;
  const version = await versionOf(path);
  if (version !== undefined) return { path, version };
  if (asked !== undefined) throw new Error(`NATS_STREAMING_SERVER does not point to nats-streaming-server: ${asked}`);
  if ((await run('go', ['version'])).code === 0) say?.(`building nats-streaming-server ${release.version} with Go`);
  const failure = await buildWithGo(path, release);
  if (failure === undefined) return { path, version: release.version };
  throw new Error(
    `Cannot build nats-streaming-server ${release.version}. ${failure}\n` +
      `Install Go (https://go.dev/dl), or download the server from https://${release.module}/releases ` +
      'and set NATS_STREAMING_SERVER=/path/to/nats-streaming-server',
  );
}

async function versionOf(path: string) {
  const { output } = await run(path, ['--version'], { timeoutMs: 10_000 });
  return /^nats-streaming-server version ([\d.]*\d)/.exec(output)?.[1];
}
