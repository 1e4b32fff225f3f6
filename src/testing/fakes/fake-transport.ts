import type { Clock } from '#domain/base/clock.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject as subjectOf, type Subject } from '#transport/subject.ts';
import type {
  Gathered,
  GatherOptions,
  Reply,
  SubscriptionHandler,
  Transport,
  TransportError,
} from '#transport/transport.ts';
import { answer, type ScriptedEvent } from '#testing/scripted-server/answer.ts';
import type { ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { matches } from '#testing/scripted-server/match.ts';

/** A transport without a network: a simulated cluster responds immediately, and requests that it ignores time out. */
export interface FakeTransport extends Transport {
  readonly requests: { readonly at: number; readonly subject: string; readonly body: string; readonly gzip: boolean }[];
  /** The peak number of concurrent heavy requests. */
  readonly peakHeavy: () => number;
  readonly redials: () => number;
  /** No server responds, but the socket stays open. */
  silent: boolean;
  /** Delay of the replies to heavy requests (ms). */
  heavyMs: number;
  setState(state: ConnectionState): void;
  readonly emit: (event: ScriptedEvent) => void;
}

/** Changes a reply on its way. `null` drops it. */
export type ReplyFilter = (subject: string, json: unknown) => unknown;

export function fakeTransport(
  cluster: ScriptedCluster,
  clock: Clock,
  filter: ReplyFilter = (_, json) => json,
): FakeTransport {
  const requests: { at: number; subject: string; body: string; gzip: boolean }[] = [];
  const handlers = new Set<{ readonly subject: Subject; readonly handler: SubscriptionHandler }>();
  const listeners = new Set<(state: ConnectionState) => void>();
  let state: ConnectionState = 'live';
  let redials = 0;
  let heavy = 0;
  let peakHeavy = 0;

  function emit({ subject, json }: ScriptedEvent): void {
    const message = replyOf(subject, json);
    for (const one of handlers) if (matches(one.subject, subject)) one.handler.message(message);
  }

  function replyOf(subject: string, json: unknown): Reply {
    const payload = new TextEncoder().encode(JSON.stringify(json));
    return { subject, payload, receivedAt: clock.now() };
  }

  function wait(ms: number): Promise<void> {
    return new Promise((resolve) => void clock.after(ms, resolve));
  }

  async function gather(
    subject: Subject,
    body: string,
    options: GatherOptions,
  ): Promise<Result<Gathered, TransportError>> {
    requests.push({ at: clock.now(), subject, body, gzip: options.gzip ?? false });
    const startedAt = clock.now();
    const events: ScriptedEvent[] = [];
    const answered = transport.silent
      ? { kind: 'replies' as const, replies: [] }
      : answer(cluster, subject, body, { user: 'admin', account: '$SYS', server: transport.server?.id }, (event) =>
          events.push(event),
        );
    if (answered.kind === 'noResponders') return err({ code: 'noResponders' });
    const isHeavy = /"streams":true|"consumer":true/.test(body);
    if (isHeavy) {
      heavy += 1;
      peakHeavy = Math.max(peakHeavy, heavy);
      await wait(transport.heavyMs);
      heavy -= 1;
    }
    const replies: Reply[] = [];
    let complete = false;
    for (const { json } of answered.replies) {
      const filtered = filter(subject, json);
      if (filtered === null) continue;
      const reply = replyOf(subject, filtered);
      replies.push(reply);
      if (typeof options.expect === 'function') complete = options.expect(reply) || complete;
      else complete = replies.length === options.expect;
      if (complete) break;
    }
    const enough = new Promise<void>((resolve) => {
      options.enough?.addEventListener('abort', () => resolve());
    });
    const patience = replies.length > 0 && options.quietMs ? options.quietMs : options.deadlineMs;
    if (!complete) await Promise.race([wait(patience), enough]);
    events.forEach(emit);
    if (replies.length === 0) return err({ code: 'timeout' });
    return ok({ replies, damaged: [], complete, interrupted: false, startedAt, endedAt: clock.now() });
  }

  const transport: FakeTransport = {
    requests,
    silent: false,
    heavyMs: 10,
    peakHeavy: () => peakHeavy,
    redials: () => redials,
    emit,
    setState(next) {
      state = next;
      listeners.forEach((listener) => listener(next));
    },
    get state() {
      return state;
    },
    get server() {
      const [node] = [...cluster.nodes.values()].filter(({ up }) => up);
      return node ? { url: 'ws://fake', name: node.name, id: node.id, version: cluster.version } : null;
    },
    link: null,
    problem: null,
    nextAttemptIn: null,
    onState(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    gather,
    async request(subject, body, options) {
      const gathered = await gather(subject, body, { ...options, expect: 1 });
      if (!gathered.ok) return gathered;
      const [first] = gathered.value.replies;
      return first ? ok(first) : err({ code: 'timeout' });
    },
    sendChange: (subject, body, options) => transport.request(subject, body, options),
    subscribe(subject, handler) {
      const entry = { subject, handler };
      handlers.add(entry);
      return () => handlers.delete(entry);
    },
    inbox: () => subjectOf('_INBOX', 'fake'),
    redial: () => void (redials += 1),
    renew: () => Promise.resolve(ok(null)),
    rtt: () => Promise.resolve(ok(1)),
    close: () => undefined,
    traffic: () => ({ requests: requests.length, bytesIn: 0 }),
  };
  return transport;
}
