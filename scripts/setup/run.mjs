// @ts-check
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The checkout's path, without a trailing slash. */
export const root = fileURLToPath(new URL('../..', import.meta.url)).replace(/[\\/]$/, '');

/** Everything the project generates besides `dist`. Ignored by git. */
export const cacheDirectory = `${root}/.cache`;

/**
 * @typedef {object} Options
 * @property {Record<string, string | undefined>} [env] added to this process's environment
 * @property {number} [timeoutMs] milliseconds
 * @property {NodeJS.Signals} [killSignal] sent at the timeout; defaults to SIGTERM
 * @property {(line: string) => void} [onLine]
 */

/**
 * Runs a command in the checkout and collects its output.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {Options} [options]
 * @returns {Promise<{ code: number, stdout: string, output: string }>} `output` is stdout and stderr interleaved; code 127 means not found
 */
export function run(command, args, options = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      env: { ...process.env, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: options.timeoutMs,
      killSignal: options.killSignal,
    });
    let stdout = '';
    let output = '';
    let rest = '';
    /** @param {Buffer} chunk */
    const take = (chunk) => {
      output += chunk;
      const lines = (rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) options.onLine?.(line);
    };
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
      take(chunk);
    });
    child.stderr.on('data', take);
    child.on('error', (error) => resolve({ code: 127, stdout, output: output + error.message }));
    child.on('close', (code) => resolve({ code: code ?? 1, stdout, output }));
  });
}

/**
 * Runs the npm that has started this script. On Windows `npm` is a batch file, which Node does not run without a shell.
 * @param {readonly string[]} args
 */
export function runNpm(args) {
  const started = process.env['npm_execpath'] ?? '';
  const besideNode = join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js');
  const script = [started, besideNode].find((path) => path.endsWith('npm-cli.js') && existsSync(path));
  return script === undefined ? run('npm', args) : run(process.execPath, [script, ...args]);
}

/** @param {string} name of a program @returns {string} the name of its file */
export const programFile = (name) => (process.platform === 'win32' ? `${name}.exe` : name);

/**
 * Runs an installed package's binary by its file, without a shell or `npx`.
 * @param {string} file relative to node_modules
 * @param {readonly string[]} args
 * @param {Parameters<typeof run>[2]} [options]
 */
export function runPackage(file, args, options) {
  return run(process.execPath, [`${root}/node_modules/${file}`, ...args], options);
}
