import { ensureBuild, serviceBuild } from '#scripts/setup/build.ts';

/** A global set-up: the `conclave` program. */
export default async function prepareService(): Promise<void> {
  await ensureBuild(serviceBuild);
}
