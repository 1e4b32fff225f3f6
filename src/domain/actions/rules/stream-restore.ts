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

/** Makes a stream out of a backup, with what making one needs: nothing of that name is ever replaced. */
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
 * A server looks for consumers that nobody has assigned once, 30 s after it has found its place in the meta group, and deletes
 * them. From 2.15 on those of a restore are there from its first piece on, and are assigned after the last.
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

/** Of a start, its place in the meta group, and the look for what nobody assigned (ms). */
const orphanCheckDelay: DurationMs = 45_000;

/** The `nats` tool restores under the same name alone, out of a folder. */
function cliOf(
  { config, original }: StreamRestoreCommand,
  comparison: ConfigComparison | null,
): Pick<Plan, 'cli' | 'olderCli'> {
  if (comparison === null || nameInConfig(config, 'name') !== original) return { cli: '' };
  const restore = (call: string) =>
    natsCommand(call, [`./${original}-backup`], [`--replicas=${String(comparison.replicas)}`]);
  return cliWithFallback(restore('backup restore stream'), restore('stream restore'));
}

/** A sealed stream comes back sealed: servers take that of a restore alone. */
function restorable(comparison: ConfigComparison | null): ConfigComparison | null {
  return (
    comparison && { ...comparison, problems: comparison.problems.filter(({ rule }) => rule !== 'sealedAtCreation') }
  );
}
