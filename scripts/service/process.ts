import { spawn } from 'node:child_process';
import { serviceProgram } from '#scripts/setup/build.ts';

export interface ServiceProcess {
  pid: number;
  /** Without a trailing slash. */
  url: string;
  /** As printed; empty if none is. */
  oneTimeAddress: string;
  /** Everything printed so far. */
  output: () => string;
  /** SIGTERM by default; resolves with the exit code. */
  stop: (signal?: NodeJS.Signals) => Promise<number | null>;
}

export interface LaunchOptions {
  /** Defaults to the checkout's build. */
  program?: string;
  /** Its standard input. */
  input?: string;
  /** Added to this process's environment, less its `NATS_` and `CONCLAVE_` variables. */
  env?: Record<string, string>;
}

const readyLine = /(?:^|"message":")Conclave is ready(?:: ((\S+)\/#\S+)\n| at (\S+)\. )/m;

/** Starts the built `conclave` program and waits until it is ready. Rejects with its output if it exits instead. */
export function launchService(args: readonly string[], options?: LaunchOptions): Promise<ServiceProcess> {
  const child = spawnProgram(args, options);
  const exited: Promise<number | null> = new Promise((resolve) => child.once('close', resolve));
  let output = '';
  return new Promise((resolve, reject) => {
    const take = (chunk: Buffer) => {
      output += chunk;
      const [, oneTimeAddress = '', ownUrl, url = ownUrl] = readyLine.exec(output) ?? [];
      if (url === undefined) return;
      const stop = (signal: NodeJS.Signals = 'SIGTERM') => {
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

/** Runs the built `conclave` program to its end, which is forced if it starts to serve. */
export function runConclave(
  args: readonly string[],
  options?: LaunchOptions,
): Promise<{ code: number | null; stdout: string; stderr: string }> {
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

function spawnProgram(args: readonly string[], { program = serviceProgram, env = {}, input }: LaunchOptions = {}) {
  // Playwright sets FORCE_COLOR, and Node warns on stderr if the user has set NO_COLOR too.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(NATS_|CONCLAVE_|FORCE_COLOR$)/.test(name));
  const preload = new URL('./exit-with-parent.ts', import.meta.url).href;
  const child = spawn(process.execPath, ['--import', preload, program, ...args], {
    env: { ...Object.fromEntries(inherited), ...env },
    stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe', 'ipc'],
  });
  // The program may refuse its arguments and exit without reading.
  child.stdin?.on('error', () => undefined).end(input);
  return child;
}
