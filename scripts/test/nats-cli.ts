import { ensureNatsCli } from '#scripts/nats-cli/ensure.ts';

/** A global set-up: the `nats` CLI, which each worker would otherwise build at the same time. */
export default async function prepareNatsCli(): Promise<void> {
  await ensureNatsCli();
}
