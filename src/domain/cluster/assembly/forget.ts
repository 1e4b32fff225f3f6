import { streamKey, type AccountId, type DomainName, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import { upSinceOf } from '#domain/cluster/facts/facts.ts';
import { latestResponses } from '#domain/cluster/facts/listing.ts';
import type { AssemblyContext } from './server-snapshots.ts';

/**
 * A starting server lists its streams late (measured: 3.8 s for 3,300). Until this has passed, a stream's absence means
 * nothing.
 */
export const startupGracePeriod: DurationMs = 60_000;
/**
 * The leader announces a deletion before its followers apply it, so they may report the stream for this much longer
 * (ms).
 */
const deletionDelay: DurationMs = 3000;

/** A domain's meta group peers. */
export interface MembershipView {
  /** `null`: no leader's peer list is known. */
  readonly names: ReadonlySet<ServerName> | null;
  /** When that list was received. */
  readonly at: LocalMs | null;
}

export interface ForgetCandidate {
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly name: StreamName;
  readonly holders: readonly ServerName[];
  readonly created: ServerMs | null;
  readonly lastSeen: LocalMs;
  /** `STREAM.NAMES` covers only one domain. */
  readonly namesApply: boolean;
}

/**
 * Whether to drop a stream that no responding server reports. Only if it was deleted, its account's stream list omits
 * it, or every last known holder that is still a peer responded twice without it.
 */
export function isForgotten(stream: ForgetCandidate, peers: MembershipView, context: AssemblyContext): boolean {
  return isDeleted(stream, context) || isUnlisted(stream, context) || isAbsentFromHolders(stream, peers, context);
}

/** A stream created after the deletion is a different one, and is shown from its first report. */
export function isDeleted(
  { domain, account, name, created, lastSeen }: ForgetCandidate,
  { facts }: AssemblyContext,
): boolean {
  const deletion = facts.deletions.get(streamKey(domain, account, name));
  if (!deletion) return false;
  const isSameStream = created !== null && deletion.time !== null && created < deletion.time;
  return lastSeen < deletion.at + (isSameStream ? deletionDelay : 0);
}

function isUnlisted({ account, name, lastSeen, namesApply }: ForgetCandidate, { facts }: AssemblyContext): boolean {
  const names = facts.accounts.get(account)?.names;
  return namesApply && !!names && names.at > lastSeen && !names.value.has(name);
}

function isAbsentFromHolders(stream: ForgetCandidate, peers: MembershipView, context: AssemblyContext): boolean {
  return (
    context.live &&
    stream.holders.length > 0 &&
    stream.holders.every((holder) => leftGroup(holder, stream, peers) || isAbsentFrom(holder, stream, context))
  );
}

function leftGroup(holder: ServerName, { lastSeen }: ForgetCandidate, { names, at }: MembershipView): boolean {
  return names !== null && at !== null && at > lastSeen && !names.has(holder);
}

function isAbsentFrom(
  holder: ServerName,
  { account, name, lastSeen }: ForgetCandidate,
  { snapshots }: AssemblyContext,
): boolean {
  const snapshot = snapshots.get(holder);
  const statsz = snapshot?.facts?.statsz[0];
  if (!snapshot?.responding || !snapshot.facts || !statsz) return false;
  const answers = latestResponses(snapshot.facts, account, name);
  // A stream that was reported since this process started is not one that it has yet to load.
  const gracePeriod = lastSeen > upSinceOf(statsz) ? 0 : startupGracePeriod;
  return (
    answers.length === 2 &&
    answers.every(
      ({ stamp, named }) => !named && stamp.id === statsz.stamp.id && stamp.time - statsz.started > gracePeriod,
    )
  );
}
