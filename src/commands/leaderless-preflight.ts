import { noPreflightResult, type Preflight, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import type { ServerId } from '#domain/base/ids.ts';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { metaLogAgeReply, metaLogBody } from '#wire/ops/meta-log.ts';
import type { CommandDeps } from './deps.ts';

/** A shorter gap may be an election, or a first poll whose replies were still arriving (ms). */
const shortestLoss: DurationMs = 15_000;

/**
 * Since when a meta group has had no leader, including times in which Conclave was not running or not connected. Every
 * new leader writes to the log, so a group that was seen without one has had none for as long as no log was written.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/raft.go#L6661
 */
export async function leaderlessPreflight(
  { clock, leaderHistory }: Pick<CommandDeps, 'clock' | 'leaderHistory'>,
  { domain, peers }: Extract<Preflight, { kind: 'leaderless' }>,
  askRaftz: (server: ServerId, body: string) => Promise<Uint8Array>,
): Promise<PreflightResult> {
  const spans = leaderHistory?.(domain)?.spans ?? [];
  const gaps = spans
    .slice(spans.findLastIndex(({ kind }) => kind === 'reign') + 1)
    .filter(({ kind }) => kind === 'gap');
  // The model knows the length of one that was watched throughout.
  if (gaps.length < 2 || peers.length === 0) return noPreflightResult;
  const replies = await Promise.all(peers.map(async (peer) => metaLogAgeReply.read(await askRaftz(peer, metaLogBody))));
  const ages = replies.flatMap((reply) => (reply.ok ? (reply.value ?? []) : []));
  if (ages.length < peers.length) return noPreflightResult;
  const writtenAt = clock.now() - Math.min(...ages);
  const first = gaps.find(({ from, to }) => to !== null && to - Math.max(from, writtenAt) >= shortestLoss);
  return first ? { kind: 'leaderless', since: localMs(Math.max(first.from, writtenAt)) } : noPreflightResult;
}
