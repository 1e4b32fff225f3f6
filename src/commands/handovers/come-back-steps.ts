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
import { headerValue, isUnrepeatable } from '#domain/failures/copy-headers.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { limitsSubjects, mirrorSettings, objectIn, settingsIn, withFailoverMark } from '#domain/handovers/settings.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { ownHeaders } from '#domain/publishing/republish.ts';
import { additionOf } from '#domain/publishing/room.ts';
import { refusalOf } from '#collect/jetstream/errors.ts';
import { pubAckReply } from '#wire/ops/pub-ack.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';
import { batchBytes, scanLeader } from '#commands/messages/scan-forward.ts';
import { sequenceAt } from '#commands/messages/sequence-at.ts';
import { readRoom, wouldDisplace } from '#commands/publishing/room.ts';
import { asLack, compareRange, digestsOf, endOf } from './compare.ts';
import { proveLeaderIntact } from './intact-leader.ts';
import { digested, digestOf } from '#commands/verification/digest.ts';
import { must, stopStep } from './step-error.ts';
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
export async function firstUnshared(deps: PipelineDeps, { origin, sequence, time }: FailoverMark): Promise<number> {
  const later = must(await sequenceAt(deps, { stream: origin, time: serverMs(Math.floor(time) + 2) }, deps.signal));
  return time > 0 ? Math.min(sequence + 1, Number(later ?? Infinity)) : sequence + 1;
}

export const recoverMessages: Step = async (context) => {
  const promoted = await context.to.look();
  const mark = failoverMarkIn(promoted.settings['metadata']) ?? stopStep('edited');
  const first = await firstUnshared(context.deps, mark);
  const held = await findHeld(context, first, promoted, mark.sequence);
  const counts = { recovered: 0, inBoth: 0, superseded: 0 };
  const count = (outcome: keyof typeof counts) => {
    counts[outcome] += 1;
    tally(context, counts);
  };
  for await (const messages of batchesFrom(context, first)) {
    for (const known of messages.flatMap(({ seq }) => held.get(Number(seq)) ?? [])) count(known);
    const missing = messages.filter(({ seq }) => !held.has(Number(seq)));
    while (missing.length > 0)
      for (const message of missing.splice(0, await roomFor(context, missing)))
        count(await recover(context, message, promoted));
  }
};

/** How many of these the promoted stream can take now without displacing a message that a consumer needs: at least one. */
async function roomFor(context: HandoverContext, messages: readonly StoredMessage[]): Promise<number> {
  const additions = messages.map((one) => additionOf({ ...one, headers: recoveredHeaders(context, one) }));
  return (
    must(await readRoom(context.deps, context.to.key, additions)) ||
    stopStep({ kind: 'request', failure: wouldDisplace })
  );
}

/** The origin's sequences whose messages the promoted stream has already. Each of its messages stands for one at most. */
async function findHeld(context: HandoverContext, first: number, promoted: SeenStream, shared: number) {
  const sought = new Map<number, Sought[]>();
  const seek = (digest: number, one: Sought) => sought.get(digest)?.push(one) ?? sought.set(digest, [one]);
  let count = 0;
  for await (const messages of batchesFrom(context, first)) {
    for (const message of messages) {
      const { seq, time, digest } = digested(message);
      seek(digest, { seq, time: headerValue(message, 'Nats-Msg-Id') === null ? time : null, as: 'inBoth' });
      const asRecovered = digestOf(message.subject, recoveredHeaders(context, message), message.body);
      seek(asRecovered, { seq, time: null, as: 'recovered' });
    }
    count += messages.length;
    if (count > maxStranded) stopStep('tooManyStranded');
  }
  const held = new Map<number, Sought['as']>();
  for (let from = Math.min(first, shared + 1); count > 0 && from <= promoted.lastSeq;) {
    const range = { from, to: promoted.lastSeq };
    const window = await digestsOf(context.to, promoted, range);
    for (const { digest, time } of window) {
      const same = sought
        .get(digest)
        ?.find((one) => !held.has(one.seq) && Math.abs((one.time ?? time) - time) <= sameMoment);
      if (same) held.set(same.seq, same.as);
    }
    from = endOf(range, [window]) + 1;
  }
  return held;
}

async function* batchesFrom(context: HandoverContext, first: number): AsyncGenerator<readonly StoredMessage[]> {
  const { deps, from, record, signal, report } = context;
  for (let next = first; next <= record.lastSeq;) {
    const request = { from: next, upTo: record.lastSeq, filter: '', maxMessages: 500, maxBytes: batchBytes };
    const { messages, more } = must(await scanLeader(deps, from.place, request, signal));
    yield messages;
    next = Number(messages.at(-1)?.seq ?? record.lastSeq) + 1;
    report(next - first, record.lastSeq + 1 - first);
    if (!more) break;
  }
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
  if (isUnrepeatable(message)) stopStep('unrepeatable');
  if (limitsSubjects(promoted.settings)) {
    const latest = must(await getMessage(deps, to.place, { last_by_subj: subject }));
    if (latest !== null && latest.time > message.time && headerValue(latest, recoveredHeader) === null)
      return 'superseded';
  }
  const headers = recoveredHeaders(context, message);
  const stored = pubAckReply.read(must(await to.site.publish(to.place.account, { subject, body, headers }, 10_000)));
  if (!stored.ok) stopStep({ kind: 'request', failure: refusalOf(stored.error) });
  if (stored.value.stream !== to.place.name) stopStep('otherStream');
  return stored.value.duplicate ? 'inBoth' : 'recovered';
}

/** Proves that the old origin has no message that only it holds, beyond those that the plan counted, and that its mirror can be made. */
export async function proveReplaceable(
  context: HandoverContext,
  original: SeenStream,
  copy: SeenStream,
): Promise<void> {
  const { deps, from, record } = context;
  if (record.tally.superseded > 0) stopStep('superseded');
  const mark = failoverMarkIn(copy.settings['metadata']) ?? stopStep('streamGone');
  await proveLeaderIntact(context, original);
  const unshared = await firstUnshared(deps, mark);
  // Servers check the settings before they find that the name is in use.
  await from.create(mirrorOfOrigin(context));
  const shared = { from: Math.max(original.firstSeq, 1), to: Math.min(unshared - 1, original.lastSeq) };
  const comparison = { ...shared, original, copy, withFollowers: false, skipsOlder: record.mayStrand };
  await asLack(() => compareRange(context, comparison));
}

/** An earlier version has saved settings that no mirror can have. */
function mirrorOfOrigin({ record }: HandoverContext): JsonObject {
  const wanted = settingsIn(record.wanted);
  return mirrorSettings(wanted, objectIn(wanted['mirror']));
}

/** A stream cannot become a mirror, so the old origin has been deleted, and is created anew. */
export const mirrorAgain: Step = async (context) => {
  const { from, to } = context;
  if ((await from.find()) === null) await from.create(mirrorOfOrigin(context));
  if ((await from.look()).settings['mirror'] === undefined) stopStep('nameTaken');
  await to.update(withFailoverMark((await to.look()).settings, null));
};
