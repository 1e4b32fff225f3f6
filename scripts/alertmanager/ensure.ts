import { existsSync } from 'node:fs';
import { buildWithGo } from '#scripts/setup/go.ts';
import { cacheDirectory } from '#scripts/setup/run.ts';

const source = 'github.com/prometheus/alertmanager';
/** Go alone builds this release. The module of 0.34 lacks the compiled web pages that it embeds. */
const version = '0.31.1';

/**
 * Finds Alertmanager in `ALERTMANAGER` or in the project's cache, or builds it with Go from its published module.
 * @returns its path; rejects with installation instructions
 */
export async function ensureAlertmanager(): Promise<string> {
  const asked = process.env['ALERTMANAGER'];
  const path = asked ?? `${cacheDirectory}/alertmanager/${version}/alertmanager`;
  if (existsSync(path)) return path;
  if (asked !== undefined) throw new Error(`ALERTMANAGER does not point to a file: ${asked}`);
  const command = `${source}/cmd/alertmanager`;
  const failure = await buildWithGo(path, { module: source, version, go: '1.24.0', command });
  if (failure === undefined) return path;
  throw new Error(
    `Cannot build Alertmanager ${version}. ${failure}\n` +
      'Install Go (https://go.dev/dl), or install Alertmanager and set ALERTMANAGER=/path/to/alertmanager',
  );
}
