import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it } from 'vitest';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { verificationLab } from './lab.ts';

// Its first use builds it, which can take longer than a test may.
const { path } = await ensureNatsCli();

async function timed(act: () => Promise<void>): Promise<number> {
  const from = performance.now();
  await act();
  return performance.now() - from;
}

it.each([
  [150_000, 128],
  [20_000, 4096],
])(
  'reads a replica of %i messages of %i bytes at least half as fast as the CLI',
  { timeout: 200_000 },
  async (count, size) => {
    const { create, flood, serve, server, envOf, stateOf } = await verificationLab(newestLine);
    await create('S');
    await flood((at) => `S.${at % 100}`, count, 'x'.repeat(size));
    expect(await stateOf('S')).toMatchObject({ messages: count });
    const { verify } = await serve();
    const read = async () => {
      const args = `--no-context -s ${server} bench js ordered --stream S --no-progress --msgs ${count}`.split(' ');
      const child = spawn(path, args, { env: { ...process.env, ...envOf('app') }, stdio: 'ignore', timeout: 20_000 });
      expect(await once(child, 'exit')).toEqual([0, null]);
    };
    const compare = async () =>
      expect(await verify('S')).toMatchObject({ attempt: null, comparison: { messages: count, faults: [] } });
    const cli: number[] = [];
    const own: number[] = [];
    for (let run = 0; run < 7; run += 1) {
      cli.push(await timed(read));
      own.push((await timed(compare)) / 3);
    }
    const reading = report(`nats CLI reads ${count} x ${size} B`, 'ms', cli);
    const verifying = report(`verifying ${count} x ${size} B, for each replica`, 'ms', own);
    reportRatio(`verifying ${count} x ${size} B against the CLI`, [verifying.median / reading.median], 2);
  },
);
