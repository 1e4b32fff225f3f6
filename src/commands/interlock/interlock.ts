/*
 * Every request that changes anything is admitted here, and lint keeps the means to send one in this folder. A change must
 * have its audit entry, must not touch a stream that a run has to itself, and is checked against what was confirmed just
 * before it is sent. See docs/internals/interlock.md.
 */
import { channelOver, JetStreamClient, type ApiChannel, type Queried } from '#collect/jetstream/client.ts';
import { notFound } from '#collect/jetstream/errors.ts';
import type { StreamConfigResult } from '#domain/account/queries.ts';
import type { AuditLog } from '#domain/actions/audit/log.ts';
import type { Holder } from '#domain/actions/commands/command.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { streamSince, type StreamIdentity } from '#domain/cluster/model/identity.ts';
import { err, ok } from '#lib/result.ts';
import { publishOver, pull, sendEachOnce, sendOnce } from '#transport/account-client.ts';
import { writeKey } from '#transport/account-keys.ts';
import { putObject } from '#transport/account-objects.ts';
import { uploadRestoreData } from '#transport/account-restore.ts';
import { replaceEntry } from '#transport/object-entries.ts';
import { openPipe } from '#transport/pipe.ts';
import { streamReply } from '#wire/ops/change.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient, type ApiAddress } from '#commands/stream-client.ts';

export type Sender = ReturnType<typeof senderOf>;

export interface Admitted<Checked> {
  readonly sender: Sender;
  /** What the check has found. */
  readonly checked: Checked;
}

/** A stream as its leader has just reported it. */
export interface Target extends StreamConfigResult {
  readonly stream: StreamKey;
}

/** For a change that removes, displaces and doubles nothing, or that carries its own condition for the server. */
export const nothingToCheck = (): Queried<null> => Promise.resolve(ok(null));

/** `check` reads again what the change touches, and fails if the change would do more than was confirmed. */
export async function admit<Checked>(
  deps: PipelineDeps,
  streams: readonly StreamKey[],
  check: () => Queried<Checked>,
): Queried<Admitted<Checked>> {
  if (deps.audited === undefined) return err({ kind: 'notSent', reason: 'auditNotSaved' });
  if (streams.some((stream) => deps.runOn?.(stream) !== undefined))
    return err({ kind: 'notSent', reason: 'heldByRun' });
  const checked = await check();
  return checked.ok ? ok({ sender: senderOf(deps), checked: checked.value }) : checked;
}

/** The same for a change of one stream, which must still be the one that was `seen`. */
export function admitTo<Checked>(
  deps: PipelineDeps,
  { stream, seen }: { readonly stream: StreamKey; readonly seen?: StreamIdentity | undefined },
  check: (target: Target) => Queried<Checked>,
): Queried<Admitted<Checked>> {
  return admit(deps, [stream], async () => {
    const found = await streamClient(deps, streamPlace(stream)).find(streamDetailReply);
    if (!found.ok) return found;
    if (found.value === null) return err(notFound('stream'));
    const sameness = seen ? streamSince(seen, found.value.stored) : 'same';
    if (sameness === 'same') return check({ ...found.value, stream });
    return err(sameness === 'replaced' ? { kind: 'notSent', reason: 'streamReplaced' } : { kind: 'silent' });
  });
}

/** For the steps of a run, which has one audit entry for them all, and has made sure that no other run has its streams. */
export function asRun<Deps extends PipelineDeps>(deps: Deps): Deps {
  return { ...deps, audited: {}, runOn: undefined };
}

/** For a run whose steps are actions with an audit entry each. Only other runs stand in their way. */
export function asStepOf<Deps extends PipelineDeps>(deps: Deps, run: Holder | undefined): Deps {
  if (!run) return deps;
  const audit: AuditLog = { ...deps.audit, keep: (entry) => deps.audit.keep(entry, true) };
  return { ...deps, audit, runOn: (stream) => deps.runOn?.(stream, run) };
}

/** A new group has to elect the leader that responds, and a purge of many messages rewrites files (ms). */
const changeDeadline: DurationMs = 8000;

/** Only for this folder. */
export function senderOf({ senders, apiPrefix }: PipelineDeps) {
  const channel = ({ account, domain }: ApiAddress): ApiChannel =>
    channelOver(apiPrefix(account, domain), (request, deadline) => {
      const over = senders.over(account, request);
      return senders.sendChange(over === null ? request : { ...request, over }, deadline);
    });
  return {
    channel,
    /** Sends one request to the JetStream API. */
    request: (api: ApiAddress, tokens: readonly string[], body: string, deadline = changeDeadline) =>
      new JetStreamClient(channel(api)).request(tokens, body, streamReply, deadline),
    sendOnce,
    sendEachOnce,
    publishOver,
    openPipe,
    pull,
    writeKey,
    putObject,
    replaceEntry,
    uploadRestoreData,
  };
}
