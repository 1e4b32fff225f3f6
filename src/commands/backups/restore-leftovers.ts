import type { RestoreReport } from '#domain/backups/backup.ts';
import type { RestoreCommand } from '#domain/backups/restore-draft.ts';
import {
  isPartialRestore,
  leftoversIn,
  restoredStream,
  type RestoreLeftovers,
} from '#domain/backups/restore-leftovers.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import { JetStreamClient, type Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import { successReply } from '#wire/ops/change.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { runAudited } from '#commands/interlock/audited.ts';
import { admit, type Sender } from '#commands/interlock/interlock.ts';
import { planNow } from '#commands/plan.ts';
import { runPreflight } from '#commands/preflight.ts';
import { nullIf, streamClient } from '#commands/stream-client.ts';
import { isRestoring } from './restore-lock.ts';

type Left = NonNullable<RestoreReport['left']>;

/**
 * A server abandons a restore after 5 s without data (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4027
 */
const givenUpAfter: DurationMs = 6500;
/** A leader that has responded with an error has finished (ms). */
const afterError: DurationMs = 500;
/** How long to wait for a leaderless stream (ms). It does not respond, but its name still has to be freed. */
const unresponsiveTimeout: DurationMs = 8000;
const pollInterval: DurationMs = 500;
const deleteDeadline: DurationMs = 2500;

/** What is known about a restore that did not complete. */
interface RestoreEnd {
  /** The leader reported the failure. */
  readonly hasAnswered: boolean;
  /** Timestamp of the backup's last message, or `null` if it has none. */
  readonly newest: ServerMs | null;
}

/**
 * Removes what an incomplete restore left behind. Servers do not: from five seconds after the request, a cluster keeps
 * the name in its meta group, which blocks creating a stream of that name, and 2.15 keeps the messages received.
 */
export async function removeRestoreLeftovers(
  deps: PipelineDeps,
  command: RestoreCommand,
  { hasAnswered, newest }: RestoreEnd,
): Promise<Left> {
  const { config, holding } = command;
  const stream = restoredStream(command);
  const readStream = () => runPreflight(deps, { kind: 'streamAgainst', stream, config });
  await sleep(deps.clock, hasAnswered ? afterError : givenUpAfter, deps.signal);
  await waitUntil(waitFor(deps), readStream, ({ kind }) => kind === 'streamAgainst');
  return remove(deps, stream, async () => {
    const preflight = await readStream();
    if (preflight.kind === 'streamAgainst' && preflight.comparison.present !== null) {
      // The name was free when the restore was accepted. A stream that is not part of it was created by someone else
      // since.
      return isPartialRestore(preflight.comparison, preflight.content, { holding, newest }) ? 'ours' : 'there';
    }
    // Only delete a stream unseen if its name is known to be listed. A free name may be taken by a new stream at any
    // moment.
    const isThere = await isNamed(deps, stream);
    if (isThere === null) return 'unknown';
    return isThere ? 'ours' : 'nothing';
  });
}

/**
 * Finds what is left of a restore whose end was not observed: it ran in another session, or the servers were not
 * responding.
 */
export async function findRestoreLeftovers(
  deps: PipelineDeps,
  { command }: { readonly command: RestoreCommand },
  page: QueryingPage,
): Queried<RestoreLeftovers> {
  const stream = restoredStream(command);
  // The account is unreachable, which proves nothing about the stream.
  if (deps.apiPrefix(command.account, command.domain) === null) return err({ kind: 'noAccess' });
  const isRunning = await isRestoring(deps, stream, page);
  if (isRunning === true) return ok({ kind: 'running' });
  const preflight = await runPreflight(deps, { kind: 'streamAgainst', stream, config: command.config });
  if (preflight.kind !== 'streamAgainst') return ok({ kind: 'unknown' });
  if (preflight.comparison.present !== null) {
    const remains = leftoversIn(command, preflight.comparison, preflight.content);
    return ok(remains.kind === 'part' && isRunning === null ? { ...remains, isSure: false } : remains);
  }
  const isKept = await isNamed(deps, stream);
  if (isKept === false) return ok({ kind: 'settled' });
  return ok({ kind: isKept === null || (await hasReportedMessages(deps, stream)) ? 'unknown' : 'name' });
}

/** A server that does not run its replica says that the stream is not found, although others hold its messages. */
async function hasReportedMessages(deps: PipelineDeps, stream: StreamKey): Promise<boolean> {
  const { account, name } = streamPlace(stream);
  await deps.read({ kind: 'account', account, stream: name });
  const replicas = deps.model()?.streams.get(stream)?.replicas ?? [];
  return replicas.some(({ state }) => state !== null && state.messages !== 0);
}

export async function freeRestoredName(
  deps: PipelineDeps,
  { command }: { readonly command: RestoreCommand },
  page: QueryingPage,
): Queried<null> {
  const left = await remove(deps, restoredStream(command), async () => {
    const remains = await findRestoreLeftovers(deps, { command }, page);
    if (!remains.ok || remains.value.kind === 'unknown') return 'unknown';
    return remains.value.kind === 'name' ? 'ours' : 'nothing';
  });
  return left === 'removed' || left === 'nothing' ? ok(null) : err({ kind: 'outcomeUnknown' });
}

/**
 * Audited like any deletion, but not planned as one, which would refuse a name that no server reports as
 * a stream. `whose` checks what exists now. Auditing takes time, so it is called again right before sending.
 */
async function remove(deps: PipelineDeps, stream: StreamKey, whose: () => Promise<'ours' | Left>): Promise<Left> {
  const found = await whose();
  if (found !== 'ours') return found;
  const plan = await planNow(deps, { kind: 'streamDelete', stream });
  let left: Left = 'unknown';
  const startedAt = deps.clock.now();
  await runAudited(deps, plan, async (audited) => {
    const admitted = await admit(audited, [stream], async () => ok(await whose()));
    const still = admitted.ok ? admitted.value.checked : 'unknown';
    if (!admitted.ok || still !== 'ours') {
      left = still === 'ours' ? 'unknown' : still;
      return { kind: 'aborted', reason: 'planChanged' };
    }
    left = await deleteStream(deps, admitted.value.sender, stream);
    return left === 'removed' || left === 'nothing'
      ? { kind: 'verified', result: { kind: 'deleted' }, tookMs: deps.clock.now() - startedAt }
      : { kind: 'notVerified', reason: 'timeout' };
  });
  return left;
}

async function deleteStream(deps: PipelineDeps, sender: Sender, stream: StreamKey): Promise<Left> {
  const place = streamPlace(stream);
  const client = new JetStreamClient(sender.channel(place));
  const deleted = nullIf(
    await client.request(['STREAM', 'DELETE', place.name], '', successReply, deleteDeadline),
    'streamNotFound',
  );
  if (deleted.ok) return deleted.value === null ? 'nothing' : 'removed';
  if (deleted.error.kind === 'refused') return 'there';
  // 2.10 frees the name, but no server responds.
  const isThere = await waitUntil(
    waitFor(deps),
    () => isNamed(deps, stream),
    (named) => named === false,
  );
  return isThere === null ? 'unknown' : isThere ? 'there' : 'removed';
}

const waitFor = ({ clock, signal }: PipelineDeps) => ({
  clock,
  signal,
  timeout: unresponsiveTimeout,
  pause: pollInterval,
});

/** `null`: unknown. */
async function isNamed(deps: PipelineDeps, stream: StreamKey): Promise<boolean | null> {
  const named = await streamClient(deps, streamPlace(stream)).isNamed();
  return named.ok ? named.value : null;
}
