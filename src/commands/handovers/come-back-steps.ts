/**
 * Recovers the messages that only a failed origin holds, and makes it a mirror.
 *
 * The origin's messages after the failover are looked for in the promoted stream by their content, because sequences
 * were used twice. Those that are not found are published to it with a header that names their old sequence. That header
 * lets a later attempt find them, so none is published twice.
 */
import { serverMs, type DurationMs } from '#domain/base/time.ts';
import { failoverMarkIn, type FailoverMark } from '#domain/cluster/model/failover-mark.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import { headerValue } from '#domain/failures/copy-headers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { limitsSubjects, mirrorSettings, objectIn, settingsIn, withFailoverMark } from '#domain/handovers/settings.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { ownHeaders } from '#domain/publishing/republish.ts';
import { additionOf } from '#domain/publishing/room.ts';
import { err, ok } from '#lib/result.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { refusalOf } from '#commands/account/api-request.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { sequenceAt } from '#commands/messages/sequence-at.ts';
import { readRoom, wouldDisplace } from '#commands/publishing/room.ts';
import { asLack, compareRange, digestsOf, endOf } from './compare.ts';
import { proveLeaderIntact } from './intact-leader.ts';
import { digestAsDelivered, digested } from './read-digests.ts';
import { done, failedRequest, type HandoverAttempt } from './site-stream.ts';
import { tally, type Step, type HandoverContext } from './step.ts';

const recoveredHeader = 'Conclave-Recovered';
/** Each takes about 200 bytes of the service's memory. */
const maxStranded = 500_000;
/** Two streams that listen on one subject store a message this close together, even with a slow link (ms). */
const sameMoment: DurationMs = 2000;

/** One of the origin's messages, as the promoted stream may have it. */
interface Sought {
  readonly seq: number;
  /** `null`: any time, because an id or the header of a recovery makes its content unique. */
  readonly time: number | null;
  readonly as: 'inBoth' | 'recovered';
}

/** The origin's first sequence that the promoted stream may lack. A crash can have made the origin reuse earlier ones. */
export async function firstUnshared(
  deps: PipelineDeps,
  { origin, sequence, time }: FailoverMark,
): HandoverAttempt<number> {
  const later = await sequenceAt(
    deps,
    { stream: origin, time: serverMs(Math.floor(time) + 2) },
    new AbortController().signal,
  );
  if (!later.ok) return failedRequest(later.error);
  return ok(time > 0 ? Math.min(sequence + 1, Number(later.value ?? Infinity)) : sequence + 1);
}

export const recoverMessages: Step = async (context) => {
  const promoted = await context.to.look();
  if (!promoted.ok) return promoted;
  const mark = failoverMarkIn(promoted.value.settings['metadata']);
  if (mark === null) return err({ kind: 'edited' });
  const first = await firstUnshared(context.deps, mark);
  if (!first.ok) return first;
  const held = await findHeld(context, first.value, promoted.value, mark.sequence);
  if (!held.ok) return held;
  const counts = { recovered: 0, inBoth: 0, superseded: 0 };
  const count = (outcome: keyof typeof counts) => {
    counts[outcome] += 1;
    tally(context, counts);
  };
  return eachBatch(context, first.value, async (messages) => {
    for (const known of messages.flatMap(({ seq }) => held.value.get(Number(seq)) ?? [])) count(known);
    const missing = messages.filter(({ seq }) => !held.value.has(Number(seq)));
    while (missing.length > 0) {
      const room = await roomFor(context, missing);
      if (!room.ok) return room;
      for (const message of missing.splice(0, room.value)) {
        const outcome = await recover(context, message, promoted.value);
        if (!outcome.ok) return outcome;
        count(outcome.value);
      }
    }
    return done;
  });
};

/** How many of these the promoted stream can take now without displacing a message that a consumer needs: at least one. */
async function roomFor(context: HandoverContext, messages: readonly StoredMessage[]): HandoverAttempt<number> {
  const additions = messages.map((one) => additionOf({ ...one, headers: recoveredHeaders(context, one) }));
  const room = await readRoom(context.deps, context.to.key, additions);
  if (!room.ok) return failedRequest(room.error);
  return room.value === 0 ? failedRequest(wouldDisplace) : room;
}

/** The origin's sequences whose messages the promoted stream has already. Each of its messages stands for one at most. */
async function findHeld(context: HandoverContext, first: number, promoted: SeenStream, shared: number) {
  const sought = new Map<number, Sought[]>();
  const seek = (digest: number, one: Sought) => sought.get(digest)?.push(one) ?? sought.set(digest, [one]);
  let count = 0;
  const listed = await eachBatch(context, first, (messages) => {
    for (const message of messages) {
      const { seq, time, digest } = digested(message);
      seek(digest, { seq, time: headerValue(message, 'Nats-Msg-Id') === null ? time : null, as: 'inBoth' });
      const asRecovered = digestAsDelivered(message.subject, recoveredHeaders(context, message), message.body);
      seek(asRecovered, { seq, time: null, as: 'recovered' });
    }
    count += messages.length;
    return Promise.resolve(count > maxStranded ? err({ kind: 'tooManyStranded' }) : done);
  });
  if (!listed.ok) return listed;
  const held = new Map<number, Sought['as']>();
  for (let from = Math.min(first, shared + 1); count > 0 && from <= promoted.lastSeq;) {
    const range = { from, to: promoted.lastSeq };
    const window = await digestsOf(context.to, promoted, range);
    if (!window.ok) return window;
    for (const { digest, time } of window.value) {
      const same = sought
        .get(digest)
        ?.find((one) => !held.has(one.seq) && Math.abs((one.time ?? time) - time) <= sameMoment);
      if (same) held.set(same.seq, same.as);
    }
    from = endOf(range, [window.value]) + 1;
  }
  return ok(held);
}

async function eachBatch(
  context: HandoverContext,
  first: number,
  take: (messages: readonly StoredMessage[]) => HandoverAttempt,
): HandoverAttempt {
  const { deps, from, record, signal, report } = context;
  for (let next = first; next <= record.lastSeq;) {
    const request = { from: next, upTo: record.lastSeq, filter: '', maxMessages: 500, maxBytes: batchBytes };
    const scan = await scanLeader(deps, from.place, request, signal);
    if (!scan.ok) return failedRequest(scan.error);
    const taken = await take(scan.value.messages);
    if (!taken.ok) return taken;
    next = Number(scan.value.messages.at(-1)?.seq ?? record.lastSeq) + 1;
    report(next - first, record.lastSeq + 1 - first);
    if (!scan.value.more) break;
  }
  return done;
}

function recoveredHeaders({ from }: HandoverContext, message: StoredMessage): HeaderLines {
  const id = headerValue(message, 'Nats-Msg-Id');
  return [
    ...ownHeaders(message),
    ...(id === null ? [] : [['Nats-Msg-Id', id] as const]),
    [recoveredHeader, `${from.place.name} ${String(message.seq)} ${message.timeText}`],
  ];
}

async function recover(context: HandoverContext, message: StoredMessage, promoted: SeenStream) {
  const { deps, to } = context;
  const { subject, body } = message;
  if (limitsSubjects(promoted.settings)) {
    const latest = await getMessage(deps, to.place, { last_by_subj: subject });
    if (!latest.ok) return failedRequest(latest.error);
    const isNewer = latest.value !== null && latest.value.time > message.time;
    if (isNewer && headerValue(latest.value, recoveredHeader) === null) return ok('superseded' as const);
  }
  const answer = await to.site.publish(
    to.place.account,
    { subject, body, headers: recoveredHeaders(context, message) },
    10_000,
  );
  if (!answer.ok) return failedRequest(answer.error);
  const stored = pubAckReply.read(answer.value);
  if (!stored.ok) return failedRequest(refusalOf(stored.error));
  if (stored.value.stream !== to.place.name) return err({ kind: 'otherStream' } as const);
  return ok(stored.value.duplicate ? ('inBoth' as const) : ('recovered' as const));
}

/** Proves that the old origin has no message that only it holds, beyond those that the plan counted, and that its mirror can be made. */
export async function proveReplaceable(
  context: HandoverContext,
  original: SeenStream,
  copy: SeenStream,
): HandoverAttempt {
  const { deps, from, record } = context;
  if (record.tally.superseded > 0) return err({ kind: 'superseded' });
  const mark = failoverMarkIn(copy.settings['metadata']);
  if (mark === null) return err({ kind: 'streamGone' });
  const intact = await proveLeaderIntact(context, original);
  if (!intact.ok) return intact;
  const unshared = await firstUnshared(deps, mark);
  if (!unshared.ok) return unshared;
  // Servers check the settings before they find that the name is in use.
  const checked = await from.create(mirrorOfOrigin(context));
  if (!checked.ok) return checked;
  const shared = { from: Math.max(original.firstSeq, 1), to: Math.min(unshared.value - 1, original.lastSeq) };
  const comparison = { ...shared, original, copy, withFollowers: false, skipsOlder: record.mayStrand };
  return asLack(await compareRange(context, comparison));
}

/** An earlier version has saved settings that no mirror can have. */
function mirrorOfOrigin({ record }: HandoverContext): JsonObject {
  const wanted = settingsIn(record.wanted);
  return mirrorSettings(wanted, objectIn(wanted['mirror']));
}

/** A stream cannot become a mirror, so the old origin has been deleted, and is created anew. */
export const mirrorAgain: Step = async (context) => {
  const { from, to } = context;
  const found = await from.find();
  if (!found.ok) return found;
  const created = found.value === null ? await from.create(mirrorOfOrigin(context)) : done;
  const mirror = created.ok ? await from.look() : created;
  if (!mirror.ok) return mirror;
  if (mirror.value.settings['mirror'] === undefined) return err({ kind: 'nameTaken' });
  const promoted = await to.look();
  return promoted.ok ? to.update(withFailoverMark(promoted.value.settings, null)) : promoted;
};
