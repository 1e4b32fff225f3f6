import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ConfigTestbed } from './cluster.ts';

/** The `nats` CLI as an operator runs it: in a shell, with its own settings folder. */
export class NatsCli {
  readonly #home = mkdtempSync(join(tmpdir(), 'nats-cli-'));
  /** Number of commands run so far. */
  ran = 0;

  constructor(
    readonly tool: string,
    readonly login: { readonly url: string; readonly user: string; readonly password: string },
  ) {}

  /** Runs a command as copied from the console. Rejects with the full output if it fails or prompts for input. */
  async run(command: string): Promise<void> {
    this.ran += 1;
    const child = spawn('sh', ['-c', `nats() { "$TOOL" "$@"; }\n${command}\n`], {
      cwd: this.#home,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        PATH: process.env['PATH'],
        TOOL: this.tool,
        HOME: this.#home,
        XDG_CONFIG_HOME: this.#home,
        NATS_URL: this.login.url,
        NATS_USER: this.login.user,
        NATS_PASSWORD: this.login.password,
        // Times must not depend on the shell's time zone.
        TZ: 'Asia/Tokyo',
      },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    const code = await new Promise<number | null>((resolve, reject) => {
      child.on('error', reject);
      child.on('close', resolve);
    });
    if (code !== 0) throw new Error(`${command}\n${output}`);
  }

  /** Writes the text to a file for `--config` and returns its path. */
  file(text: string): string {
    const path = join(this.#home, 'config.json');
    writeFileSync(path, text);
    return path;
  }

  dispose(): void {
    rmSync(this.#home, { recursive: true, force: true });
  }
}

/** The CLI, signed in to the APP account of the test cluster. */
export function cliFor({ cluster }: ConfigTestbed): NatsCli {
  const tool = process.env['NATS_CLI'];
  if (tool === undefined) throw new Error('this runs by `npm run verify exports`');
  const url = `nats://127.0.0.1:${cluster.servers[0]!.clientPort}`;
  return new NatsCli(tool, { url, ...cluster.logins.app });
}
