import type { InstallationSettings } from '../../engine/protocol';
import { ok, type Result } from '../../lib/result';
import type { ServiceFlags } from '../command-line';
import type { StartFailure } from '../failure';
import { resolveAccountTarget, resolveTarget, type NatsTarget } from '../nats/target';
import { readSettings } from '../settings';
import { safeName } from '../state/safe-name';
import type { Terminal } from '../terminal';

/** What the command line says about one cluster. */
export interface ClusterSetup {
  readonly id: string;
  readonly target: NatsTarget;
  readonly accounts: readonly NatsTarget[];
  readonly settings: InstallationSettings;
}

export type ClusterSetups = readonly [ClusterSetup, ...ClusterSetup[]];

export function readClusters(
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
  terminal: Terminal,
): Result<ClusterSetups, StartFailure> {
  const target = resolveTarget(flags, env);
  if (!target.ok) return target;
  const accounts: NatsTarget[] = [];
  for (const context of flags['account-context'] ?? []) {
    const account = resolveAccountTarget(context, env);
    if (!account.ok) return account;
    accounts.push(account.value);
  }
  for (const note of [target.value, ...accounts].flatMap(({ notes }) => notes)) terminal.warn(note);
  const settings = readSettings(flags.config, terminal.warn);
  if (!settings.ok) return settings;
  return ok([{ id: safeName(target.value.name), target: target.value, accounts, settings: settings.value }]);
}
