import { headers } from 'nats.ws';
import type { Random } from '#testing/asset-config/random.ts';
import type { WorkClient } from '#testing/findings/work-client.ts';
import { subjects } from './combinations.ts';
import type { Diary } from './diary.ts';
import type { Shift } from './shift.ts';

/** About three messages in four seconds, on subjects and with sizes that vary. */
export function startPublisher(app: WorkClient, diary: Diary, random: Random, shift: Shift): void {
  const { name, limit, publisher } = diary.combination;

  async function publish() {
    const subject = random.pick(subjects);
    const options = { timeout: 20_000, headers: headers() };
    if (limit === 'ttl' && random.chance(0.7)) options.headers.set('Nats-TTL', '40s');
    const isRollup = limit === 'rollup' && random.chance(0.2);
    if (isRollup) options.headers.set('Nats-Rollup', 'sub');
    const from = Date.now();
    const reply = await app.connection.request(`${name}.${subject}`, 'x'.repeat(random.integer(60, 120)), options);
    const { seq, error } = reply.json<{ seq: number; error?: unknown }>();
    if (error) diary.refusedAt.push(from);
    else diary.published.push({ seq, subject, isRollup, accepted: { from, to: Date.now() }, keptAt: from });
  }

  const size = publisher === 'steady' ? 1 : random.integer(6, 12);
  const pause = size * random.integer(1200, 1500);
  shift.after(random.integer(0, 5000), () =>
    shift.repeat(pause, async () => {
      for (let sent = 0; sent < size; sent++) await publish();
    }),
  );
}

/** Notes which of the published messages are no longer among the stream's sequences. */
export async function noteRemovals(app: WorkClient, { combination, published }: Diary): Promise<void> {
  const kept = published.filter(({ removed }) => removed === undefined);
  if (kept.length === 0) return;
  const from = Date.now();
  const { state } = await app.api(`STREAM.INFO.${combination.name}`, { deleted_details: true });
  const { first_seq: first, deleted = [] } = state as { first_seq: number; deleted?: number[] };
  for (const message of kept) {
    if (message.seq >= first && !deleted.includes(message.seq)) message.keptAt = from;
    else message.removed = { from: message.keptAt, to: Date.now() };
  }
}

/** The sequences of the messages that can really be read. */
export async function readStream({ connection }: WorkClient, name: string): Promise<readonly number[]> {
  const found: number[] = [];
  for (;;) {
    const body = JSON.stringify({ seq: (found.at(-1) ?? 0) + 1, next_by_subj: `${name}.*` });
    const reply = await connection.request(`$JS.API.STREAM.MSG.GET.${name}`, body, { timeout: 20_000 });
    const { message } = reply.json<{ message?: { seq: number } }>();
    if (message === undefined) return found;
    found.push(message.seq);
  }
}
