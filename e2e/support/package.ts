import * as v from 'valibot';
import { runNpm as npm } from '#scripts/setup/run.ts';

const packedSchema = v.object({
  filename: v.string(),
  size: v.number(),
  files: v.array(v.object({ path: v.string() })),
});

/** Runs npm in the checkout and returns what it printed. */
export async function runNpm(...args: readonly string[]): Promise<string> {
  const { code, stdout, output } = await npm(args);
  if (code !== 0) throw new Error(`npm ${args.join(' ')} failed:\n${output.trim()}`);
  return stdout;
}

/** Packs the checkout, which builds whatever is out of date. */
export async function pack(...args: readonly string[]) {
  const printed = await runNpm('pack', '--json', '--foreground-scripts=false', ...args);
  return v.parse(v.tuple([packedSchema]), JSON.parse(printed))[0];
}
