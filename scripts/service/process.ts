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

/**
 * Preloaded, so that the program does not outlive a killed script. A file of TypeScript would load Node's type stripping
 * into it, which takes 14 MB and 0.1 s.
 */
const exitWithParent = `data:text/javascript,${encodeURIComponent(
  "process.on('disconnect', () => process.kill(process.pid, 'SIGTERM')); process.channel?.unref();",
)}`;

const readyLine = /(?:^|"message":")Conclave is ready(?:: ((\S+)\/#\S+)\n| at (\S+)\. )/m;

/** Starts the built `conclave` program and waits until it is ready. Rejects with its output if it exits instead. */
export function launchService(args: readonly string[], options?: LaunchOptions): Promise<ServiceProcess> {
  const child = spawnProgram(args, options);
  const exited = new Promise<number | null>((resolve) => child.once('close', resolve));
  let output = '';
  return new Promise((resolve, reject) => {
    const take = (chunk: Buffer) => {
      output += chunk.toString();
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
  child.stderr?.on('data', (chunk: Buffer) => (printed.stderr += chunk.toString()));
  child.stdout?.on('data', (chunk: Buffer) => {
    printed.stdout += chunk.toString();
    if (printed.stdout.includes('Conclave is ready')) child.kill();
  });
  return new Promise((resolve, reject) => {
    child.once('error', reject).once('close', (code) => resolve({ code, ...printed }));
  });
}

function spawnProgram(args: readonly string[], { program = serviceProgram, env = {}, input }: LaunchOptions = {}) {
  // Playwright sets FORCE_COLOR, and Node warns on stderr if the user has set NO_COLOR too.
  const inherited = Object.entries(process.env).filter(([name]) => !/^(NATS_|CONCLAVE_|FORCE_COLOR$)/.test(name));
  const child = spawn(process.execPath, ['--import', exitWithParent, program, ...args], {
    env: { ...Object.fromEntries(inherited), ...env },
    stdio: [input === undefined ? 'ignore' : 'pipe', 'pipe', 'pipe', 'ipc'],
  });
  // The program may refuse its arguments and exit without reading.
  child.stdin?.on('error', () => undefined).end(input);
  return child;
}
