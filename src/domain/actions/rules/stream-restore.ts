import { processSince } from '#domain/cluster/model/identity.ts';
import { isRecord } from '#lib/is-record.ts';
import { add, approximate, compare, subtract } from '#domain/base/count.ts';
import type { Removal } from '#domain/base/removal.ts';
import { natsCommand } from '#domain/base/shell.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { hasFault } from '#domain/base/version.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { asRemoval, between } from '#domain/config/removal/stored-messages.ts';
import { readRequestedConfig, type ConfigComparison } from '#domain/config/schema/compare-config.ts';
import { millisecond } from '#domain/config/schema/duration.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import { plain } from '#domain/config/schema/write.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { refusedSettings } from '#domain/copying/settings.ts';
import {
  cliWithFallback,
  type Action,
  type PermitContext,
  type Verification,
} from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import { containsAll } from '#domain/actions/commands/stream-totals.ts';
import { assetPlan } from './asset.ts';
import { comparisonIn, newStreamKey, newStreamParts, verifyConfig } from './stream-config.ts';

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
      reason:
        parts.reason ?? copyRefusal(command) ?? (isAnyRecentlyStarted(model, command, context) ? 'serverYoung' : null),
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
  verdict: (_model, plan, command, preflight): Verification => {
    const verdict = verifyConfig(preflight, plan.basis.asked);
    if (verdict.kind !== 'done' || preflight.kind !== 'streamAgainst') return verdict;
    const { content } = preflight;
    if (content == null) return { kind: 'open', reason: 'timeout' };
    const { holding } = command;
    const expired = expiredIn(command, plan.madeAt);
    const least = subtract(holding.messages, expired?.atMost ?? 0);
    if (!containsAll(content, { ...holding, messages: least })) return { kind: 'open', reason: 'holdsLess' };
    // Servers store the expired messages first, and remove them a moment later.
    const withNew = add(holding.messages, subtract(content.lastSeq, holding.lastSeq));
    if (expired && compare(content.messages, subtract(withNew, expired.atLeast)) > 0)
      return { kind: 'open', reason: 'timeout' };
    return { kind: 'done', result: { kind: 'restored', messages: content.messages } };
  },
};

/** Under another name, a setting that Conclave does not know might make the copy act for its original. */
function copyRefusal({ config, original }: StreamRestoreCommand): 'unknownSetting' | null {
  const { reading } = readRequestedConfig(config, readStreamConfig);
  const isRefused = reading && reading.config.name !== original && refusedSettings('restore', reading).length > 0;
  return isRefused ? 'unknownSetting' : null;
}

/** Restored messages keep their times, so `max_age` and their own TTLs remove those that have grown too old. */
export function expiredIn({ config, state, holding }: StreamRestoreCommand, now: LocalMs): Removal | undefined {
  const settings = readRequestedConfig(config, readStreamConfig).reading?.config;
  const parsed = parseJsonText(state);
  const times = parsed.ok ? plain(parsed.value) : null;
  if (settings === undefined || holding.messages === 0) return undefined;
  // A TTL of its own may remove any message, or exempt it.
  if (settings.allowMsgTtl) return asRemoval(between(0, holding.messages));
  if (settings.maxAge === 0 || !isRecord(times)) return undefined;
  const cutoff = now - approximate(settings.maxAge) / millisecond;
  const isExpired = (time: unknown) => typeof time === 'string' && Date.parse(time) <= cutoff;
  if (!isExpired(times['first_ts'])) return undefined;
  const isAll = isExpired(times['last_ts']);
  const atMost = isAll ? holding.messages : subtract(holding.messages, 1);
  return asRemoval(between(isAll ? atMost : 1, atMost));
}

/** A server deletes unassigned consumers once, 30 s after it has joined the meta group. */
function isAnyRecentlyStarted(
  { servers }: ClusterModel,
  { domain }: StreamRestoreCommand,
  { now }: PermitContext,
): boolean {
  return [...servers.values()].some(
    (server) =>
      server.domain === domain &&
      server.jetstream !== false &&
      hasFault(server.version, 'restoreOrphans') &&
      processSince(server, now - orphanCheckDelay) === 'replaced',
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
