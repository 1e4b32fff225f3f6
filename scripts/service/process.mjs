// @ts-check
import { spawn } from 'node:child_process';
import { serviceProgram } from '../setup/build.mjs';

/**
 * @typedef {object} ServiceProcess
 * @property {number} pid
 * @property {string} url without a trailing slash
 * @property {string} oneTimeAddress as printed; empty if none is
 * @property {() => string} output everything printed so far
 * @property {(signal?: NodeJS.Signals) => Promise<number | null>} stop SIGTERM by default; resolves with the exit code
 */

/**
 * @typedef {object} LaunchOptions
 * @property {string} [program] defaults to the checkout's build
 * @property {string} [input] its standard input
 * @property {Record<string, string>} [env] added to this process's environment, less its `NATS_` and `CONCLAVE_` variables
 */

const readyLine = /(?:^|"message":")Conclave is ready(?:: ((\S+)\/#\S+)\n| at (\S+)\. )/m;

/**
 * Starts the built `conclave` program and waits until it is ready. Rejects with its output if it exits instead.
 * @param {readonly string[]} args
 * @param {LaunchOptions} [options]
 * @returns {Promise<ServiceProcess>}
 */
export function launchService(args, options) {
  const child = spawnProgram(args, options);
  /** @type {Promise<number | null>} */
  const exited = new Promise((resolve) => child.once('close', resolve));
  let output = '';
  return new Promise((resolve, reject) => {
    /** @param {Buffer} chunk */
    const take = (chunk) => {
      output += chunk;
      const [, oneTimeAddress = '', ownUrl, url = ownUrl] = readyLine.exec(output) ?? [];
      if (url === undefined) return;
      /** @param {NodeJS.Signals} signal */
      const stop = (signal = 'SIGTERM') => {
        child.kill(signal);
        return exited;
      };
      resolve({ pid: child.pid ?? 0, url, oneTimeAddress, output: () => output, stop });
    };
    child.stdout?.on('data', take);
    child.stderr?.on('data', take);
    child.once('error', reject);
    void exited.then((code) => reject(new Error(`conclave exited with code ${code}:\n${output.trim()}`)));
  });
}

/**
 * Runs the built `conclave` program to its end, which is forced if it starts to serve.
 * @param {readonly string[]} args
 * @param {LaunchOptions} [options]
 * @returns {Promise<{ code: number | null, stdout: string, stderr: string }>}
 */
export function runConclave(args, options) {
  const child = spawnProgram(args, options);
  const printed = { stdout: '', stderr: '' };
  child.stderr?.on('data', (chunk) => (printed.stderr += chunk));
  child.stdout?.on('data', (chunk) => {
    printed.stdout += chunk;
    if (printed.stdout.includes('Conclave is ready')) child.kill();
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('close', (code) => resolve({ code, ...printed }));
  });
}

/** @param {readonly string[]} args @param {LaunchOptions} [options] */
function spawnProgram(args, { program = serviceProgram, env = {}, input } = {}) {
  // Playwright sets FORCE_COLOR, and Node warns on stderr if the user has set NO_COLOR too.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(NATS_|CONCLAVE_|FORCE_COLOR$)/.test(name));
  const preload = new URL('./exit-with-parent.mjs', import.meta.url).href;
  const child = spawn(process.execPath, ['--import', preload, program, ...args], {
    env: { ...Object.fromEntries(inherited), ...env },
    stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe', 'ipc'],
  });
  // The program may refuse its arguments and exit without reading.
  child.stdin?.on('error', () => undefined).end(input);
  return child;
}
