import type { Clock } from '#domain/base/clock.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { RequestKind } from '#domain/replies/observation.ts';
import type { Result } from '#lib/result.ts';
import type { Subject } from '#transport/subject.ts';
import type { Gathered, Reply, Transport, TransportError } from '#transport/transport.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import type { ReplyFamily } from '#collect/intake/intake.ts';

/** One scatter-gather request: what to send and which servers to wait for. */
export interface RoundSpec {
  readonly request: RequestKind;
  readonly family: ReplyFamily;
  readonly subject: Subject;
  readonly body: string;
  readonly deadlineMs: DurationMs;
  /** The servers to wait for. */
  readonly expected: ReadonlySet<ServerName>;
  /** Ends the round this long after the latest reply. For initial discovery, when no servers are known yet. */
  readonly quietMs?: DurationMs;
  /** Ends such a round early, once this many servers have responded. */
  readonly serverCount?: () => number;
  readonly gzip?: boolean;
  /** Shows the results immediately instead of batching them. `whole`: once all are there. */
  readonly urgent?: boolean | 'whole';
  /** Told of every reply, also of one that comes after the round from a server that nobody waited for. */
  readonly onReply?: (server: ServerName, tookMs: DurationMs) => void;
}

export interface RoundResult {
  readonly answered: ReadonlySet<ServerName>;
  readonly replies: number;
  /** Time taken by the servers that were awaited to the end. Excludes their distance, and those that went down. */
  readonly tookMs: DurationMs;
  /** Of all replies, after decompression. */
  readonly bytes: number;
  /** The link broke, which a server does to a client with too much pending, or a reply was too large to read. */
  readonly isCutOff: boolean;
  /** Why there was no reply, or `null` if there was one. */
  readonly failure: TransportError | null;
  /**
   * The connection was not live throughout, or no server responded. The round then proves nothing about individual
   * servers.
   */
  readonly interrupted: boolean;
}

export interface RoundDeps {
  readonly transport: Pick<Transport, 'gather'>;
  readonly clock: Clock;
  readonly take: Ingest;
  readonly signal: AbortSignal;
  /** How much longer than the deadline a server may take, because of its distance. */
  readonly allowanceOf: (server: ServerName) => DurationMs;
  /** Reports servers that stop responding during the round, which are then no longer awaited. */
  readonly onUnresponsive?: (listener: (server: ServerName) => void) => () => void;
}

/** Round counter, unique for the lifetime of the engine. */
let rounds = 0;

/** Runs a round. Each reply is ingested as it arrives, so a slow server does not delay the others. */
export async function runRound(deps: RoundDeps, spec: RoundSpec): Promise<RoundResult> {
  const { clock, take } = deps;
  rounds += 1;
  const round = rounds;
  const answered = new Set<ServerName>();
  const waiting = new Set(spec.expected);
  const urgent = spec.urgent === true;
  const enough = new AbortController();
  const begun = clock.now();
  let longestWork = 0;
  let replies = 0;
  let bytes = 0;
  /** Until the first reply, the request may not even have left the connected server. */
  let firstReplyAfter = 0;
  const stopListening = deps.onUnresponsive?.((server) => {
    if (waiting.delete(server) && waiting.size === 0) enough.abort();
  });
  const isComplete = () => spec.expected.size > 0 && waiting.size === 0;
  const ingest = ({ receivedAt: at, payload }: Reply) => {
    const { server } = take({ kind: 'reply', at, round, family: spec.family, payload }, urgent);
    if (server !== null) spec.onReply?.(server, Math.max(at - begun, 0));
    return server;
  };
  take({ kind: 'roundBegin', at: begun, round, request: spec.request, subject: spec.subject, body: spec.body }, urgent);
  const gathered = await deps.transport.gather(spec.subject, spec.body, {
    deadlineMs: spec.deadlineMs,
    signal: deps.signal,
    enough: enough.signal,
    gzip: spec.gzip ?? false,
    ...(spec.quietMs === undefined ? {} : { quietMs: spec.quietMs }),
    extraMs: () => Math.max(firstReplyAfter, ...[...waiting].map(deps.allowanceOf)),
    late: {
      isPossible: () => !isComplete() || spec.onReply !== undefined,
      take: (reply) => {
        if (!deps.signal.aborted) ingest(reply);
      },
    },
    expect(reply) {
      if (replies === 0) firstReplyAfter = reply.receivedAt - begun;
      replies += 1;
      bytes += reply.payload.length;
      const server = ingest(reply);
      if (server === null) return false;
      longestWork = Math.max(longestWork, reply.receivedAt - begun - deps.allowanceOf(server));
      answered.add(server);
      waiting.delete(server);
      return isComplete() || answered.size >= (spec.serverCount?.() ?? Infinity);
    },
  });
  stopListening?.();
  const failure = gathered.ok ? null : gathered.error;
  const interrupted = !gathered.ok || gathered.value.interrupted || replies === 0;
  const damaged = gathered.ok ? gathered.value.damaged.length : 0;
  take({ kind: 'roundEnd', at: clock.now(), round, interrupted, damaged }, Boolean(spec.urgent));
  const tookMs = waiting.size === 0 ? longestWork : clock.now() - begun;
  return { answered, replies: replies + damaged, tookMs, bytes, isCutOff: isCutOff(gathered), failure, interrupted };
}

function isCutOff(gathered: Result<Gathered, TransportError>): boolean {
  if (!gathered.ok) return gathered.error.code === 'interrupted';
  return gathered.value.interrupted || gathered.value.damaged.some(({ code }) => code === 'tooLarge');
}
