import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamingLinkFacts } from '#domain/streaming/system/facts.ts';
import type { Result } from '#lib/result.ts';
import { isAuthProblem } from '#transport/connection-problem.ts';
import type { LinkProblem, Transport } from '#transport/transport.ts';
import { RepeatedPoll, type SourceDeps } from './repeated-poll.ts';

export interface StreamingLinkDeps extends SourceDeps {
  readonly dial: (signal: AbortSignal) => Promise<Result<Transport, LinkProblem>>;
  readonly hasOtherUrls: boolean;
  readonly onOpen: (transport: Transport) => void;
}

const pause: DurationMs = 2000;
const pauseIfRefused: DurationMs = 30_000;

/** The connection to a system's NATS servers. A transport reconnects by itself, but only once it has been connected. */
export class StreamingLink {
  readonly attempts: RepeatedPoll;
  readonly #deps: StreamingLinkDeps;
  readonly #closed = new AbortController();
  #transport: Transport | null = null;
  #problem: LinkProblem | null = null;
  #since: LocalMs;

  constructor(deps: StreamingLinkDeps) {
    this.#deps = deps;
    this.#since = deps.clock.now();
    this.attempts = new RepeatedPoll(deps, () => this.#attempt());
  }

  get transport(): Transport | null {
    return this.#transport;
  }

  get facts(): StreamingLinkFacts {
    const [transport, problem, since] = [this.#transport, this.#problem, this.#since];
    if (transport) return { state: transport.state, problem: transport.problem, since, hasConnected: true };
    const state = problem === null ? 'connecting' : isAuthProblem(problem) ? 'refused' : 'reconnecting';
    return { state, problem, since, hasConnected: false };
  }

  close(): void {
    this.attempts.stop();
    this.#closed.abort();
    this.#transport?.close();
  }

  async #attempt(): Promise<DurationMs> {
    const { dial, clock, hasOtherUrls, onOpen, onChange } = this.#deps;
    const { signal } = this.#closed;
    const opened = this.#transport === null && !signal.aborted ? await dial(signal) : null;
    if (opened?.ok === false) {
      this.#problem = opened.error;
      return isAuthProblem(opened.error) ? pauseIfRefused : pause;
    }
    this.attempts.stop();
    if (opened === null) return pause;
    const transport = opened.value;
    this.#transport = transport;
    this.#since = clock.now();
    if (signal.aborted) transport.close();
    transport.onState((state) => {
      this.#since = clock.now();
      // The NATS server may be part of a frozen streaming server, and only another one can tell.
      if (state === 'stale' && hasOtherUrls) clock.after(0, () => transport.state === 'stale' && transport.redial());
      onChange();
    });
    onOpen(transport);
    return pause;
  }
}
