import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';

/** A global set-up: the `nats` CLI, which each worker would otherwise build for itself. */
export default async function prepareNatsCli(): Promise<void> {
  await ensureNatsCli();
}
