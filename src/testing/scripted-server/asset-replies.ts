import type { ScriptedCluster, ScriptedConsumer, ScriptedStream } from './cluster.ts';
import { streamConfig, time } from './replies.ts';

/** The default creation time of everything in a simulated cluster. */
const created = 1_700_000_000_000;

const notFound = (code: number, description: string) => ({ error: { code: 404, err_code: code, description } });

/** `STREAM.INFO`, with per-subject counts if a filter requests them. All messages have the same subject. */
export function streamInfo(stream: ScriptedStream, body: string, now: number) {
  const messages = sequences(stream).length;
  return {
    config: streamConfig(stream),
    created: time(stream.created ?? created),
    state: {
      messages,
      bytes: messages * 10,
      first_seq: stream.firstSeq ?? 1,
      last_seq: stream.lastSeq,
      ...(stream.lastTime === undefined
        ? {}
        : { first_ts: time(timeOf(stream, stream.firstSeq ?? 1)), last_ts: time(stream.lastTime) }),
      num_deleted: stream.gone?.size ?? 0,
      consumer_count: stream.consumers.length,
      ...(body.includes('subjects_filter') && messages > 0 ? { subjects: { [subjectOf(stream)]: messages } } : {}),
    },
    ts: time(now),
  };
}

/** A message's timestamp. If the last message's time is set, messages are one second apart. */
function timeOf({ lastSeq, lastTime }: ScriptedStream, sequence: number): number {
  return lastTime === undefined ? created + sequence : lastTime - (lastSeq - sequence) * 1000;
}

/** `STREAM.MSG.GET`: by sequence, the first on a subject, or the first at or after a time. */
export function message(stream: ScriptedStream, body: string) {
  const asked = JSON.parse(body) as {
    readonly seq?: number;
    readonly next_by_subj?: string;
    readonly start_time?: string;
  };
  const all = sequences(stream);
  const since = Date.parse(asked.start_time ?? '');
  const seq =
    asked.next_by_subj === undefined ? all.find((one) => one === asked.seq || timeOf(stream, one) >= since) : all[0];
  if (seq === undefined) return notFound(10037, 'no message found');
  return { message: { subject: subjectOf(stream), seq, time: time(timeOf(stream, seq)), data: 'aGVsbG8=' } };
}

/** A subject that the stream accepts. A stream that replicates others has none of its own. */
function subjectOf(stream: ScriptedStream): string {
  const config: { readonly subjects?: readonly string[] } = streamConfig(stream);
  const [taken = `${stream.name}.>`] = config.subjects ?? [];
  return taken.replace(/>$/, 'x');
}

/** `CONSUMER.INFO` */
export function consumerInfo(cluster: ScriptedCluster, stream: ScriptedStream, name: string) {
  if (!stream.consumers.includes(name)) return notFound(10014, 'consumer not found');
  const reported: ScriptedConsumer = stream.consumerStates?.get(name) ?? {};
  const standard = { ack_policy: 'explicit', deliver_policy: 'all', replay_policy: 'instant' };
  const filled = {
    ack_wait: 30_000_000_000,
    max_deliver: -1,
    max_waiting: 512,
    max_ack_pending: 1000,
    num_replicas: 0,
  };
  return {
    stream_name: stream.name,
    name,
    created: time(reported.created ?? created),
    ts: time(cluster.now()),
    config: { durable_name: name, name, ...standard, ...filled, ...reported.config },
    delivered: { consumer_seq: reported.delivered ?? 0, stream_seq: reported.delivered ?? 0 },
    ack_floor: { consumer_seq: reported.floor ?? 0, stream_seq: reported.floor ?? 0 },
    num_ack_pending: (reported.delivered ?? 0) - (reported.floor ?? 0),
    num_pending: stream.lastSeq - (reported.delivered ?? 0),
    cluster: { name: cluster.name, ...(stream.leader === null ? {} : { leader: stream.leader }) },
    ...reported.more,
  };
}

function sequences({ firstSeq = 1, lastSeq, gone }: ScriptedStream): readonly number[] {
  const all = Array.from({ length: Math.max(0, lastSeq - firstSeq + 1) }, (_, index) => firstSeq + index);
  return all.filter((one) => gone?.has(one) !== true);
}
