import { setTimeout as sleep } from 'node:timers/promises';
import type { connectAs } from '#scripts/demo/client.ts';

type Connection = Awaited<ReturnType<typeof connectAs>>;

/** Repeats a step at an interval until the returned function is called. That resolves with how many steps succeeded. */
function repeat(everyMs: number, step: (count: number) => Promise<unknown>) {
  const stopping = new AbortController();
  const steps: Promise<boolean>[] = [];
  const loop = async () => {
    while (!stopping.signal.aborted) {
      steps.push(
        step(steps.length).then(
          () => true,
          () => false,
        ),
      );
      await sleep(everyMs, null, stopping).catch(() => null);
    }
  };
  const looping = loop();
  return async () => {
    stopping.abort();
    await looping;
    return (await Promise.all(steps)).filter(Boolean).length;
  };
}

async function ask(connection: Connection, what: string, body: object | null = null) {
  const reply = await connection.request(`$JS.API.${what}`, body ? JSON.stringify(body) : '', { timeout: 5000 });
  const { error } = reply.json<{ error?: { description: string } }>();
  if (error) throw new Error(error.description);
}

/** Three new ephemeral consumers a second, each for 5 s. The servers replicate those of an interest stream. */
export function churnConsumers(connection: Connection, stream: string) {
  const config = { ack_policy: 'explicit', inactive_threshold: 5e9 };
  return repeat(333, () => ask(connection, `CONSUMER.CREATE.${stream}`, { stream_name: stream, config }));
}

/** Every 8 s, an R3 stream is created, and deleted after 4 s. */
export function churnStreams(connection: Connection, prefix = 'BRIEF') {
  return repeat(8000, async (count) => {
    const name = `${prefix}${count}`;
    await ask(connection, `STREAM.CREATE.${name}`, { name, num_replicas: 3 });
    await sleep(4000);
    await ask(connection, `STREAM.DELETE.${name}`);
  });
}

export const interestStream = (name: string) => ({ name, subjects: [name], num_replicas: 3, retention: 'interest' });
