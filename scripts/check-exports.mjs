// @ts-check
/**
 * `npm run check:exports`: runs every exported `nats` command, and every exported JSON file through `--config`, on real
 * servers and compares the result with what the wizard creates. Also restores backups with the `nats` CLI. Requires the
 * CLI, or Go to build it.
 */
import { ensureNatsCli } from './nats-cli/ensure.mjs';
import { newestLine } from './nats-server/lines.mjs';
import { prepareLines } from './nats-server/tested-lines.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';
import { runPackage } from './setup/run.mjs';

requireNode();
await ensureDependencies();
const lines = await prepareLines([newestLine, '2.10']);
const cli = await ensureNatsCli().catch((error) => {
  console.error(error instanceof Error ? error.message : String(error));
  process.exit(1);
});
console.log(`nats ${cli.version} (${cli.origin}) on nats-server ${lines.CONCLAVE_LINES}`);
const { code } = await runPackage('vitest/vitest.mjs', ['run', '--config', 'vitest.exports.config.ts'], {
  env: { ...lines, CONCLAVE_FULL: '1', NATS_CLI: cli.path },
  onLine: (line) => console.log(line),
});
process.exitCode = code;
