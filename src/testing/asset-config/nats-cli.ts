import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';

const { path: tool } = await ensureNatsCli();

/** The `nats` CLI as an operator of the account APP runs it: in a shell, with its own settings folder. */
export class NatsCli {
  readonly #home = mkdtempSync(join(tmpdir(), 'nats-cli-'));

  constructor(private readonly cluster: Cluster) {}

  /** Runs a command as copied from the console. Rejects with the full output if it fails or prompts for input. */
  async run(command: string): Promise<void> {
    const { servers, logins } = this.cluster;
    const child = spawn('sh', ['-c', `nats() { "$TOOL" "$@"; }\n${command}\n`], {
      cwd: this.#home,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: {
        PATH: process.env['PATH'],
        TOOL: tool,
        HOME: this.#home,
        XDG_CONFIG_HOME: this.#home,
        NATS_URL: `nats://127.0.0.1:${servers[0]!.clientPort}`,
        NATS_USER: logins.app.user,
        NATS_PASSWORD: logins.app.password,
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
