/** What has disappeared from a stream and its consumers that neither a rule of the servers nor traffic explains. */
import type { SceneConsumer } from './case.ts';
import { wasSent, type Evidence, type FoundLoss, type ReportedPosition, type SentMessage } from './evidence.ts';
import { mayBeRemoved, stateOf } from './removal-rules.ts';

/** The acknowledged messages that were stored when the plan was made or came later, and that no client can read. */
export function goneMessages({ ledger, before, after, firstOfTraffic }: Evidence): readonly SentMessage[] {
  const isGone = ({ id, seq }: SentMessage) =>
    seq !== null && (id >= firstOfTraffic || before.ids.includes(id)) && !after.ids.includes(id);
  return ledger.published.filter(isGone);
}

export const listed = (messages: readonly SentMessage[]) =>
  `${messages.length} (${messages
    .slice(0, 8)
    .map(({ seq }) => seq)
    .join(' ')}${messages.length > 8 ? ' …' : ''})`;

const ofMessages = (text: string): FoundLoss => ({ kind: 'messages', consumer: null, text });

export function lossesIn(evidence: Evidence): readonly FoundLoss[] {
  const { ledger, after, case: scene } = evidence;
  if (after.failure !== undefined) return [ofMessages(`the stream cannot be read: ${after.failure}`)];
  const lost = goneMessages(evidence).filter((one) => !mayBeRemoved(evidence, one, 'end'));
  const stored = ledger.published.filter(({ id, seq }) => seq !== null && after.ids.includes(id));
  const needed = stored.filter((one) => !mayBeRemoved(evidence, one, 'end'));
  const short = after.replicas.filter(
    ({ server, messages, firstSeq, lastSeq }) =>
      server !== evidence.intruded?.damagedOn &&
      (messages < needed.length || needed.some(({ seq }) => seq! < firstSeq || seq! > lastSeq)),
  );
  return [
    ...lost
      .slice(-1)
      .map(({ sentAt }) => ({ ...ofMessages(`acknowledged messages are gone: ${listed(lost)}`), lastSentAt: sentAt })),
    ...short.map(({ server, messages }): FoundLoss => {
      const text = `the replica on ${server} holds ${messages} and lacks some of ${needed.length}`;
      return { kind: 'replica', consumer: null, server, text };
    }),
    ...scene.readers.flatMap((reader) => lostPositions(evidence, reader, needed)),
  ];
}

function lostPositions(
  evidence: Evidence,
  reader: SceneConsumer,
  needed: readonly SentMessage[],
): readonly FoundLoss[] {
  const { ledger, after, plan, case: scene } = evidence;
  const { name: consumer } = reader;
  const { wish } = scene;
  const isSent = wasSent(evidence);
  const isTarget = isSent && reader === scene.readers[0];
  const copies = after.replicas.flatMap(({ server, consumers }) =>
    consumers.filter(({ name }) => name === consumer).map((position) => ({ server, ...position })),
  );
  if (copies.length === 0) {
    const isNamed = (isTarget && wish.kind === 'consumerDelete') || (isSent && wish.kind === 'streamDelete');
    return isNamed ? [] : [{ kind: 'position', consumer, text: `the consumer ${consumer} is gone` }];
  }

  const owed = needed.filter((one) => stateOf(evidence, reader, one, 'end', isSent) === 'needed');
  const deliveries = isTarget && wish.kind === 'consumerReset' ? undefined : ledger.deliveries.get(consumer);
  const isOwn = ({ topic }: SentMessage) =>
    (isTarget && wish.kind === 'consumerUpdate') || (reader.topic ?? topic) === topic;
  const isAcked = ({ id, seq }: SentMessage) => {
    const delivery = deliveries?.get(id);
    return seq !== null && delivery?.fate === 'acked' && delivery.isConfirmed;
  };
  // A consumer that starts again at its ack floor has to keep only what lies below it, and what it could get again.
  const holdsFloor = (one: SentMessage) => isOwn(one) && (!isAcked(one) || deliveries?.get(one.id)?.isLate);
  const floor = ledger.published.find(holdsFloor)?.id ?? Infinity;
  const redelivers = (isSent && plan.redelivers) || evidence.intruded?.hasConverted;
  const isKept = ({ id }: SentMessage) => !redelivers || (id < floor && after.ids.includes(id));
  const acked = ledger.published.filter((one) => isAcked(one) && isKept(one));
  const ackedEarly = acked.filter(({ id }) => deliveries?.get(id)?.isTraffic === false);
  // A follower's ack floor can stay behind, so a position is what was delivered and how much of that is outstanding.
  const forgets = ({ delivered, ackPending }: ReportedPosition, done: readonly SentMessage[]) => {
    const open = ledger.published.filter((one) => isOwn(one) && (one.seq ?? 0) <= delivered && !done.includes(one));
    return ackPending > open.length || done.some(({ seq }) => seq! > delivered);
  };
  // A server resets a consumer that is ahead of its replica of the stream. A move takes an R1 consumer along as it is.
  const homes = evidence.before.replicas.filter(({ consumers }) => consumers.some(({ name }) => name === consumer));
  const isDamaged = (server: string) => server === evidence.intruded?.damagedOn;
  const isReset = (server: string) => isDamaged(server) || (homes.length === 1 && isDamaged(homes[0]!.server));
  return copies.flatMap((copy): FoundLoss[] => {
    const { server, delivered, ackPending } = copy;
    if (delivered === 0 && isReset(server)) return [];
    const at = `${consumer} on ${server} (delivered ${delivered}, ${ackPending} outstanding)`;
    const passed = owed.filter(({ seq }) => seq! <= delivered);
    if (passed.length > ackPending)
      return [{ kind: 'position', consumer, server, text: `${at} has skipped some of ${listed(passed)}` }];
    if (!forgets(copy, acked)) return [];
    const kind = forgets(copy, ackedEarly) ? 'position' : 'recentAcks';
    return [{ kind, consumer, server, text: `${at} has forgotten acknowledgements among ${listed(acked)}` }];
  });
}
