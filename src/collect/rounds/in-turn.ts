import type { Clock } from '#domain/base/clock.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { ok, type Result } from '#lib/result.ts';
import type { Subject } from '#transport/subject.ts';
import type { Gathered, GatherOptions, Transport, TransportError, UnpackError } from '#transport/transport.ts';
import { forServer } from '#wire/requests.ts';
import type { Roster } from './roster.ts';

export interface InTurnDeps {
  readonly transport: Pick<Transport, 'gather'>;
  readonly clock: Clock;
  readonly roster: Roster;
  /** Decides when a server is asked. */
  readonly schedule: <Value>(server: ServerName, ask: () => Promise<Value>) => Promise<Value>;
}

/**
 * Puts a round's request to one server after the other. A server sends no other system or API reply while it writes a
 * large one, and those of all servers at once could exceed what may be pending for a client.
 */
export class InTurn implements Pick<Transport, 'gather'> {
  /** The time that the servers have taken, without the pauses. */
  workMs: DurationMs = 0;

  constructor(private readonly deps: InTurnDeps) {}

  /** The replies go to `expect` only, so that each is freed before the next. */
  async gather(subject: Subject, body: string, options: GatherOptions): Promise<Result<Gathered, TransportError>> {
    const { clock, roster, schedule } = this.deps;
    const startedAt = clock.now();
    const damaged: UnpackError[] = [];
    for (const server of roster.responding()) {
      const result = await schedule(server, () => this.#ask(server, subject, body, options));
      if (!result.ok && result.error.code !== 'timeout') return result;
      if (result.ok) damaged.push(...result.value);
    }
    return ok({ replies: [], damaged, complete: true, interrupted: false, startedAt, endedAt: clock.now() });
  }

  async #ask(
    server: ServerName,
    subject: Subject,
    body: string,
    { deadlineMs, signal, expect }: GatherOptions,
  ): Promise<Result<readonly UnpackError[], TransportError>> {
    const { transport, clock, roster } = this.deps;
    if (!roster.responding().has(server)) return ok([]);
    const enough = new AbortController();
    const stopListening = roster.onUnresponsive((name) => name === server && enough.abort());
    const begun = clock.now() + roster.roundTrips.allowanceOf(server);
    const gathered = await transport.gather(subject, forServer(body, server), {
      deadlineMs,
      gzip: true,
      enough: enough.signal,
      ...(signal && { signal }),
      expect: roster.responders(server),
    });
    stopListening();
    if (!enough.signal.aborted) this.workMs += Math.max(0, clock.now() - begun);
    if (!gathered.ok) return gathered;
    if (typeof expect === 'function') for (const reply of gathered.value.replies) expect(reply);
    return ok(gathered.value.damaged);
  }
}
