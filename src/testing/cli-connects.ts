import { execFile } from 'node:child_process';
import { expect } from 'vitest';
import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';
import { isVerify } from '#scripts/test/suite.ts';

/** It takes Go to build, so only `npm run verify` compares with it. */
const cli = isVerify ? await ensureNatsCli() : null;

/** Expects whether the `nats` CLI can connect with the context `prod` and no other variables than these. */
export async function expectCliConnects(variables: NodeJS.ProcessEnv, connects: boolean): Promise<void> {
  if (cli === null) return;
  // The CLI does not take the home folder from HOME.
  const env = { ...variables, XDG_CONFIG_HOME: `${variables['HOME']}/.config` };
  const error = await new Promise<Error | null>((resolve) => {
    execFile(cli.path, ['--context', 'prod', 'publish', '$SYS.REQ.USER.INFO', ''], { env }, resolve);
  });
  expect(error?.message ?? 'connected').toMatch(connects ? /^connected$/ : /x509|Authorization Violation/);
}
