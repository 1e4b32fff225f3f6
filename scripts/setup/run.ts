import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** The checkout's path, without a trailing slash. */
export const root = join(import.meta.dirname, '../..');

/** Everything the project generates besides `dist`. Ignored by git. */
export const cacheDirectory = `${root}/.cache`;

export interface Options {
  /** Added to this process's environment. */
  env?: Record<string, string | undefined>;
  timeoutMs?: number;
  onLine?: (line: string) => void;
}

/**
 * Runs a command in the checkout and collects its output.
 * @returns `output` is stdout and stderr interleaved; code 127 means not found
 */
export function run(
  command: string,
  args: readonly string[],
  options: Options = {},
): Promise<{ code: number; stdout: string; output: string }> {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      cwd: root,
      env: { ...process.env, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: options.timeoutMs,
    });
    let stdout = '';
    let output = '';
    let rest = '';
    const take = (chunk: string) => {
      output += chunk;
      const lines = (rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) options.onLine?.(line);
    };
    child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
      stdout += chunk;
      take(chunk);
    });
    child.stderr.setEncoding('utf8').on('data', take);
    child.on('error', (error) => resolve({ code: 127, stdout, output: output + error.message }));
    child.on('close', (code) => resolve({ code: code ?? 1, stdout, output }));
  });
}

/** Runs the npm that has started this script. On Windows `npm` is a batch file, which Node does not run without a shell. */
export function runNpm(args: readonly string[]) {
  const started = process.env['npm_execpath'] ?? '';
  const besideNode = join(dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js');
  const script = [started, besideNode].find((path) => path.endsWith('npm-cli.js') && existsSync(path));
  return script === undefined ? run('npm', args) : run(process.execPath, [script, ...args]);
}

/**
 * @param name of a program
 * @returns the name of its file
 */
export const programFile = (name: string): string => (process.platform === 'win32' ? `${name}.exe` : name);

/**
 * Runs an installed package's binary by its file, without a shell or `npx`.
 * @param file relative to node_modules
 */
export function runPackage(file: string, args: readonly string[], options?: Options) {
  return run(process.execPath, [`${root}/node_modules/${file}`, ...args], options);
}
