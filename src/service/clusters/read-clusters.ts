import { invariant } from '#lib/invariant.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { isMonitorAlone, namingServer, readMonitors, type MonitorAddress } from '#service/monitoring/read-monitors.ts';
import { resolveAccountTarget, resolveTarget, type NatsTarget } from '#service/nats/target.ts';
import { readSettings, type ClusterConfig } from '#service/settings.ts';
import { safeName } from '#service/state/safe-name.ts';
import { terminalOf, type Terminal } from '#service/terminal.ts';
import { manualFile } from '#service/manual.ts';
import { ambiguousClusters, ambiguousOptions, foreignAccount, type LabelledTarget } from './ambiguity.ts';
import { forCluster, splitLabel } from './labels.ts';
import { readStreaming, type StreamingSetup } from './read-streaming.ts';

/** What the command line says about one cluster. */
export interface ClusterSetup extends ClusterConfig {
  /** Names its path and its state. Derived from the label, unless the state folder has kept an earlier one. */
  readonly id: string;
  /** As given, or else the target's name. */
  readonly label: string;
  readonly target: NatsTarget;
  /** Otherwise there are only monitoring ports, and the target has just their name and their CA. */
  readonly hasUser: boolean;
  readonly monitors: readonly MonitorAddress[];
  /** Users of accounts, for publishing, keys, objects and backups. */
  readonly accounts: readonly NatsTarget[];
  readonly streaming: readonly StreamingSetup[];
  /** The limit for the metrics of its streams and consumers. 0: there are none. */
  readonly maxSeries: number;
  /** The service starts even if it has never been reached. */
  readonly isAwaited: boolean;
}

/** In the order of the command line. */
export type ClusterSetups = readonly [ClusterSetup, ...ClusterSetup[]];

export function readClusters(
  flags: ServiceFlags,
  env: NodeJS.ProcessEnv,
  terminal: Terminal,
): Result<ClusterSetups, StartFailure> {
  const named = readTargets(flags, env);
  if (!named.ok) return named;
  const labels = named.value.map(({ label }) => label);
  const accounts = (flags['account-context'] ?? []).map((word) => forCluster(word, labels));
  if (labels.length > 1 && accounts.some(({ label }) => label === null))
    return err({
      problem: 'With several clusters, each --account-context must say which one it belongs to.',
      next: `Write --account-context LABEL=CONTEXT, where LABEL is one of these: ${labels.join(', ')}.`,
    });
  const configs = (flags.config ?? []).map((word) => forCluster(word, labels));
  // A misspelt label looks like a file for all clusters, which another such file would replace unnoticed.
  if (labels.length > 1 && configs.length > new Set(configs.map(({ label }) => label)).size)
    return err({
      problem: '--config is given twice for the same clusters.',
      next: `Give --config FILE once for all, and --config LABEL=FILE once for any of these: ${labels.join(', ')}.`,
    });
  const maxSeries = Number(flags['metrics-series'] ?? 0);
  if (!Number.isInteger(maxSeries) || maxSeries < 0 || maxSeries > 100_000)
    return err({
      problem: '--metrics-series must be a number from 0 to 100000.',
      next: `See ${manualFile('metrics')}`,
    });
  const systems = readStreaming(flags, env, labels);
  if (!systems.ok) return systems;
  const isAwaited = flags['wait-for-cluster'] === true;
  const clusters: ClusterSetup[] = [];
  for (const { label, target } of named.value) {
    const { warn } = terminalOf(labels.length > 1 ? label : null, terminal);
    const users: NatsTarget[] = [];
    for (const { value } of accounts.filter((one) => (one.label ?? label) === label)) {
      const account = resolveAccountTarget(value, env);
      if (!account.ok) return account;
      const foreign = foreignAccount(account.value, label, named.value);
      if (foreign !== null) return err(foreign);
      users.push(account.value);
    }
    const streaming = systems.value.filter((one) => (one.label ?? label) === label);
    const targets = [target, ...users, ...streaming.map((one) => one.target)];
    for (const note of targets.flatMap(({ notes }) => notes)) warn(note);
    const config = configs.findLast((one) => one.label === label) ?? configs.findLast((one) => one.label === null);
    const settings = readSettings(config?.value, warn);
    if (!settings.ok) return settings;
    for (const { cluster } of settings.value.labels ?? [])
      if (!labels.includes(cluster))
        warn(`"labels" in --config names "${cluster}", which is none of these clusters: ${labels.join(', ')}.`);
    const monitors = readMonitors(flags, labels, label);
    if (!monitors.ok) return monitors;
    const sources = { target, hasUser: !isMonitorAlone(flags, env), monitors: monitors.value };
    clusters.push({
      id: safeName(label),
      label,
      ...sources,
      accounts: users,
      streaming,
      maxSeries,
      isAwaited,
      ...settings.value,
    });
  }
  const [first, ...rest] = clusters;
  invariant(first !== undefined, 'there is a target even without --context');
  return ok([first, ...rest]);
}

function readTargets(flags: ServiceFlags, env: NodeJS.ProcessEnv): Result<readonly LabelledTarget[], StartFailure> {
  const words = flags.context ?? [undefined];
  const refusal = words.length > 1 ? ambiguousOptions(flags, env) : null;
  if (refusal !== null) return err(refusal);
  if (isMonitorAlone(flags, env) && flags['account-context'] !== undefined)
    return err({
      problem: '--account-context cannot be used with --monitor alone, which is read-only.',
      next: 'Give the first user with --context instead.',
    });
  const server = namingServer(flags, env);
  if (!server.ok) return server;
  const named: LabelledTarget[] = [];
  for (const { label, context } of words.map((word) => splitLabel(word, env))) {
    const target = resolveTarget({ ...flags, context, server: server.value }, env);
    if (!target.ok) return target;
    named.push({ label: label ?? target.value.name, target: target.value });
  }
  const clash = ambiguousClusters(named);
  return clash === null ? ok(named) : err(clash);
}
