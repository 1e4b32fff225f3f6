import { streamPlace, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { lacksMessages, restartedSince } from '#domain/handovers/restarted-replicas.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';

export interface ReplicaCheck {
  readonly stream: StreamKey;
  /** The servers that hold the stream, according to its leader. */
  readonly servers: readonly ServerName[];
  readonly since: LocalMs;
}

/** A restarted server runs its replicas before it has applied the changes of their settings that it has missed (ms). */
const settlingTime: DurationMs = 5000;

/** The servers that have restarted since that time, and whose replicas lack messages. `null`: one of them does not respond. */
export async function readShortReplicas(
  deps: PipelineDeps,
  { stream: key, servers, since }: ReplicaCheck,
): Promise<readonly ServerName[] | null> {
  const { account, name } = streamPlace(key);
  const read = async () => {
    const answered = await deps.read({ kind: 'account', account, stream: name });
    const model = deps.model();
    const restarted = model ? restartedSince(model, servers, since, answered) : [];
    const isComplete = restarted.every((server) => answered.has(server));
    return { restarted, stream: isComplete ? model?.streams.get(key) : undefined };
  };
  const first = await read();
  if (first.restarted.length === 0) return [];
  if (first.stream === undefined) return null;
  await sleep(deps.clock, settlingTime, deps.signal);
  const [{ stream: earlier }, { stream: later, restarted }] = [await read(), await read()];
  return earlier && later ? restarted.filter((server) => lacksMessages(server, earlier, later)) : null;
}
