import { natsCommand } from '../../base/shell';
import type { DurationMs } from '../../base/time';
import { isAtLeast } from '../../base/version';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import type { ConfigComparison } from '../../config/schema/compare-config';
import { cliWithFallback, type Action, type PermitContext, type Verification } from '../commands/action';
import type { Command, Plan } from '../commands/command';
import { nameInConfig } from '../commands/config-name';
import { containsAll } from '../commands/stream-totals';
import { consumersFirstSince } from '../preconditions/min-versions';
import { assetPlan } from './asset';
import { comparisonIn, newStreamKey, newStreamParts, verifyConfig } from './stream-config';

type StreamRestoreCommand = Extract<Command, { kind: 'streamRestore' }>;

/**
 * Creates a stream from a backup, with the same preconditions as any creation. Never replaces an existing stream.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3793
 */
export const streamRestore: Action<StreamRestoreCommand> = {
  reply: 'info',
  verifyWithin: 30_000,
  changesPeers: false,
  preflight: (_model, command) => ({ kind: 'streamAgainst', stream: newStreamKey(command), config: command.config }),
  plan: (model, command, context) => {
    const comparison = restorable(comparisonIn(context));
    const parts = newStreamParts(model, command, comparison, context);
    return assetPlan(command, newStreamKey(command), context, {
      ...parts,
      reason: parts.reason ?? (isAnyRecentlyStarted(model, command, context) ? 'serverYoung' : null),
      request:
        comparison?.body == null
          ? null
          : {
              tokens: ['STREAM', 'RESTORE', comparison.name],
              body: `{"config":${comparison.body},"state":${command.state}}`,
            },
      ...cliOf(command, comparison),
    });
  },
  verdict: (_model, plan, { holding }, preflight): Verification => {
    const verdict = verifyConfig(preflight, plan.basis.asked);
    if (verdict.kind !== 'done' || preflight.kind !== 'streamAgainst') return verdict;
    const { content } = preflight;
    if (content == null) return { kind: 'open', reason: 'timeout' };
    return containsAll(content, holding)
      ? { kind: 'done', result: { kind: 'restored', messages: content.messages } }
      : { kind: 'open', reason: 'holdsLess' };
  },
};

/**
 * A server deletes unassigned consumers once, 30 s after it has joined the meta group. From 2.15 on, a restore's
 * consumers exist from the first chunk but are assigned only after the last.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L1891
 */
function isAnyRecentlyStarted(
  { servers }: ClusterModel,
  { domain }: StreamRestoreCommand,
  { now }: PermitContext,
): boolean {
  return [...servers.values()].some(
    (server) =>
      server.domain === domain &&
      server.jetstream !== false &&
      isAtLeast(server.version, consumersFirstSince) &&
      server.upSince !== null &&
      now - server.upSince < orphanCheckDelay,
  );
}

/** Covers startup, joining the meta group, and the check for unassigned assets (ms). */
const orphanCheckDelay: DurationMs = 45_000;

/** The `nats` CLI restores only from a folder and under the original name. */
function cliOf(
  { config, original }: StreamRestoreCommand,
  comparison: ConfigComparison | null,
): Pick<Plan, 'cli' | 'olderCli'> {
  if (comparison === null || nameInConfig(config, 'name') !== original) return { cli: '' };
  const restore = (call: string) =>
    natsCommand(call, [`./${original}-backup`], [`--replicas=${String(comparison.replicas)}`]);
  return cliWithFallback(restore('backup restore stream'), restore('stream restore'));
}

/** A sealed stream is restored sealed, which servers allow only for a restore. */
function restorable(comparison: ConfigComparison | null): ConfigComparison | null {
  return (
    comparison && { ...comparison, problems: comparison.problems.filter(({ rule }) => rule !== 'sealedAtCreation') }
  );
}
