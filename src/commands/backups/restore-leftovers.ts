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
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { successReply } from '#wire/ops/change.ts';
import { streamNamesPage } from '#wire/stream-names.ts';
import { runAudited } from '#commands/audited.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { runPreflight } from '#commands/preflight.ts';
import { planNow } from '#commands/run.ts';
import { errorCodes, requestApi, type Queried } from '#commands/account/api-request.ts';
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
  await sleep(deps.clock, hasAnswered ? afterError : givenUpAfter);
  for (
    let waited = 0;
    waited < unresponsiveTimeout && (await readStream()).kind !== 'streamAgainst';
    waited += pollInterval
  ) {
    await sleep(deps.clock, pollInterval);
  }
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
 * Audited like any deletion, but sent outside the action pipeline, which would refuse a name that no server reports as
 * a stream. `whose` checks what exists now. Auditing takes time, so it is called again right before sending.
 */
async function remove(deps: PipelineDeps, stream: StreamKey, whose: () => Promise<'ours' | Left>): Promise<Left> {
  const found = await whose();
  if (found !== 'ours') return found;
  const plan = await planNow(deps, { kind: 'streamDelete', stream });
  const { request } = plan;
  if (request === null) return 'unknown';
  const state: { left: Left } = { left: 'unknown' };
  const startedAt = deps.clock.now();
  await runAudited(deps, plan, async () => {
    const still = await whose();
    if (still !== 'ours') {
      state.left = still;
      return { kind: 'aborted', reason: 'planChanged' };
    }
    const answer = await deps.senders.change(request, deleteDeadline);
    const reply = answer.ok ? successReply.read(answer.value.payload) : null;
    if (reply?.ok === true) state.left = 'removed';
    else if (reply?.error.kind === 'refused')
      state.left = reply.error.refusal.errorCode === errorCodes.streamNotFound ? 'nothing' : 'there';
    // 2.10 frees the name, but no server responds.
    else state.left = await isFree(deps, stream);
    const tookMs = deps.clock.now() - startedAt;
    const isGone = state.left === 'removed' || state.left === 'nothing';
    return isGone
      ? { kind: 'verified', result: { kind: 'deleted' }, tookMs }
      : { kind: 'notVerified', reason: 'timeout' };
  });
  return state.left;
}

/** Polls the account's stream names until this one is gone. */
async function isFree(deps: PipelineDeps, stream: StreamKey): Promise<Left> {
  let left: Left = 'unknown';
  for (let waited = 0; waited < unresponsiveTimeout; waited += pollInterval) {
    const isThere = await isNamed(deps, stream);
    if (isThere === false) return 'removed';
    if (isThere === true) left = 'there';
    await sleep(deps.clock, pollInterval);
  }
  return left;
}

/** `null`: unknown. */
async function isNamed(deps: PipelineDeps, stream: StreamKey): Promise<boolean | null> {
  const place = streamPlace(stream);
  for (let offset = 0; ;) {
    const page = await requestApi(deps, place, ['STREAM', 'NAMES'], JSON.stringify({ offset }), streamNamesPage);
    if (!page.ok) return null;
    const { names, total } = page.value;
    if (names.includes(place.name)) return true;
    offset += names.length;
    if (offset >= total) return false;
    // Fewer names than the reported total.
    if (names.length === 0) return null;
  }
}
