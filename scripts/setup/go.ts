import { copyFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { run } from './run.ts';

/**
 * Equivalent to `go install`, using a temporary module that requires only that release.
 * @param target path of the binary
 * @returns why the build failed, if it did
 */
export async function buildWithGo(
  target: string,
  {
    module,
    version,
    go,
    command = module,
    source,
    ldflags = '',
  }: {
    module: string;
    /** Without the `v`. */
    version: string;
    /** The oldest Go that builds it. */
    go: string;
    /** The package to build; defaults to the module's root. */
    command?: string;
    /** A file to build instead, which imports the module. */
    source?: string;
    ldflags?: string;
  },
): Promise<string | undefined> {
  mkdirSync(dirname(target), { recursive: true });
  const work = mkdtempSync(`${dirname(target)}/.new-`);
  try {
    writeFileSync(`${work}/go.mod`, `module build\n\ngo ${go}\n\nrequire ${module} v${version}\n`);
    if (source !== undefined) copyFileSync(source, `${work}/main.go`);
    const flags = ['-mod=mod', '-trimpath', '-ldflags', ldflags, '-o', `${work}/binary`];
    const { code, output } = await run('go', ['-C', work, 'build', ...flags, source === undefined ? command : '.'], {
      env: { CGO_ENABLED: '0', GOFLAGS: '' },
    });
    if (code !== 0) return code === 127 ? 'Go is not installed.' : (output.trim().split('\n').at(-1) ?? '');
    renameSync(`${work}/binary`, target);
    return undefined;
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
