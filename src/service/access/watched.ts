import { statSync } from 'node:fs';
import { ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { errorCode } from '#service/state/files.ts';
import type { Terminal } from '#service/terminal.ts';

/** What some files say now. The same object until one of them changes. */
export type Watched<T> = () => Result<T, StartFailure>;

interface Source<T> {
  readonly paths: readonly string[];
  readonly read: () => Result<T, StartFailure>;
  /** What happens while the files have an error, as a sentence. */
  readonly meanwhile: string;
}

/**
 * Reads files now, and again whenever they are needed and have changed. Looks at them instead of waiting for events,
 * which are lost when a file is replaced or a link is moved, as editors and Kubernetes do.
 */
export function watch<T>(
  { paths, read, meanwhile }: Source<T>,
  { warn }: Pick<Terminal, 'warn'>,
): Result<Watched<T>, StartFailure> {
  let version = paths.map(versionOf).join();
  let content = read();
  if (!content.ok) return content;
  return ok(() => {
    const now = paths.map(versionOf).join();
    if (now === version) return content;
    const hadError = !content.ok;
    [version, content] = [now, read()];
    if (!content.ok) warn(`${content.error.problem} ${meanwhile}\n${content.error.next}`);
    else if (hadError) warn(`${paths.join(' and ')} can be used again.`);
    return content;
  });
}

function versionOf(path: string): string {
  try {
    const { ino, size, mtimeNs, ctimeNs } = statSync(path, { bigint: true });
    return [ino, size, mtimeNs, ctimeNs].join();
  } catch (error) {
    return errorCode(error);
  }
}
