import { existsSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './run.ts';

/**
 * Makes `npm install --global <git URL>` work. npm prepares a temporary clone by running `npm install` in it, which
 * inherits `--global` and so replaces the package's new folder with a link to the clone. npm would then unpack through
 * that link, delete the clone and report success. This puts the empty folder back.
 */
export function undoGlobalLink() {
  const { _PACOTE_NO_PREPARE_: cloned, npm_config_global_prefix: prefix, npm_package_name: name } = process.env;
  // Outside such a clone, a link is what the user asked for.
  if (cloned === undefined || prefix === undefined || name === undefined) return;
  const folder = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', name);
  if (!existsSync(folder) || realpathSync(folder) !== realpathSync(root)) return;
  unlinkSync(folder);
  mkdirSync(folder);
}
