import { second, type WorkClient } from '#testing/findings/work-client.ts';
import { ackWait, inboxOf, maxDeliver, type Behaviour } from './combinations.ts';
import type { Received, WorkerDiary } from './diary.ts';
import type { Shift } from './shift.ts';

interface Job {
  readonly seq: number;
  readonly reply: string;
  readonly record: Received;
}

/** Runs the client of one consumer, and writes down each delivery and each ack. */
export function startWorker({ connection }: WorkClient, stream: string, diary: WorkerDiary, shift: Shift): void {
  const { received, reader } = diary;
  const { name, behaviour, ackPolicy, mode } = reader;
  if (behaviour === 'absent') return;
  const inbox = inboxOf(stream, name);
  const diesAfter = Date.now() + 20_000;
  let held = 0;

  async function ack({ seq, reply, record }: Job) {
    if (ackPolicy === 'none') return;
    const acked = { from: Date.now(), to: Infinity };
    record.acked ??= acked;
    if (ackPolicy === 'all') for (const [earlier, other] of received) if (earlier < seq) other.acked ??= acked;
    await connection.request(reply, '+ACK', { timeout: 20_000 });
    acked.to = Date.now();
  }
  const failsOnce = (word: string) => (job: Job) =>
    job.seq % 4 === 0 && job.record.deliveries.length === 1 ? connection.publish(job.reply, word) : ack(job);

  const handlers: Readonly<Record<Exclude<Behaviour, 'absent'>, (job: Job) => unknown>> = {
    prompt: ack,
    paused: ack,
    batch: ack,
    slow: (job) => shift.after(0.7 * ackWait, () => ack(job)),
    longJobs: (job) => {
      for (const share of [0.5, 1, 1.5]) shift.after(share * ackWait, () => connection.publish(job.reply, '+WPI'));
      shift.after(1.8 * ackWait, () => ack(job));
    },
    nak: failsOnce('-NAK'),
    delayedNak: failsOnce(`-NAK {"delay":${18 * second}}`),
    poison: (job) => {
      if (job.seq % 4 !== 0) return ack(job);
      if (job.record.deliveries.length === maxDeliver) job.record.givenUp = { from: Date.now(), to: Date.now() + 1000 };
      connection.publish(job.reply, '-NAK');
      return null;
    },
    neverAcks: () => undefined,
    diesHolding: (job) => {
      if (Date.now() < diesAfter) return ack(job);
      held += 1;
      // No delivery may go unrecorded. Draining does not wait for those that another server has sent, so a burst ends first.
      if (held === 3) shift.after(500, () => subscription.drain().then(() => (diary.diedAt = Date.now())));
      return null;
    },
  };

  const subscription = connection.subscribe(inbox, {
    callback: (_, { reply }) => {
      if (!reply) return;
      const seq = Number(reply.split('.').at(-4));
      received.get(seq)?.deliveries.push(Date.now());
      const record = received.get(seq) ?? { deliveries: [Date.now()] };
      received.set(seq, record);
      shift.now(() => handlers[behaviour]({ seq, reply, record }));
    },
  });
  const pull = (request: object) =>
    connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`, JSON.stringify(request), { reply: inbox });
  if (behaviour === 'batch') shift.repeat(22_000, () => pull({ batch: 1000, no_wait: true }));
  else if (mode === 'pull') shift.repeat(10_000, () => held < 3 && pull({ batch: 1000, expires: 11 * second }));
}
