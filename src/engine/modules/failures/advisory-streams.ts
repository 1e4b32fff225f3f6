import { add, compare, max, subtract, type Count } from '#domain/base/count.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { keepsAdvisories, type AdvisoryCursor } from '#domain/failures/advisory-streams.ts';
import { maxClockSkew } from '#domain/failures/follow-model.ts';
import { maxFailedMessages } from '#domain/failures/retention.ts';
import type { SequenceRange } from '#domain/messages/reading/messages.ts';
import { oncePer } from '#lib/once-per.ts';
import type { ModuleContext } from '#engine/session/module.ts';

const retryPause: DurationMs = 60_000;

export interface AdvisoryStreamsDeps extends Pick<ModuleContext, 'clock' | 'onError'> {
  /** Whether all advisories of the account have arrived by themselves since then. */
  readonly isHeard: (account: AccountId, since: LocalMs) => boolean;
  /** Reads the start of a range into the ledger, and returns the sequence to go on with. `null`: it cannot now. */
  readonly read: (stream: StreamModel, range: SequenceRange) => Promise<Count | null>;
}

/** Reads the failures that Conclave has not been told of from the streams in which applications keep the advisories. */
export class AdvisoryStreams {
  readonly cursors = new Map<StreamKey, AdvisoryCursor>();
  readonly #failedAt = new Map<StreamKey, LocalMs>();
  #isReading = false;

  constructor(private readonly deps: AdvisoryStreamsDeps) {}

  update({ streams }: ClusterModel): void {
    if (this.#isReading) return;
    for (const known of [this.cursors, this.#failedAt])
      for (const key of known.keys()) if (!streams.has(key)) known.delete(key);
    this.#isReading = true;
    this.#readAll(advisoryStreamsIn(streams))
      .catch(this.deps.onError)
      .finally(() => (this.#isReading = false));
  }

  async #readAll(streams: readonly StreamModel[]): Promise<void> {
    for (const stream of streams) {
      const isResting = this.deps.clock.now() - (this.#failedAt.get(stream.key) ?? -Infinity) < retryPause;
      if (!isResting && stream.group.leadership.kind === 'led') await this.#catchUp(stream);
    }
  }

  async #catchUp(stream: StreamModel): Promise<void> {
    const { clock, isHeard, read } = this.deps;
    const { key, account, created, state, asOf } = stream;
    if (state === null) return;
    const known = this.cursors.get(key);
    const isSame = known !== undefined && Math.abs((known.created ?? 0) - (created ?? 0)) <= maxClockSkew;
    const { next, completeAt } = isSame ? known : { next: 1, completeAt: null };
    const to = state.lastSeq;
    let from = max(max(next, state.firstSeq), subtract(to, maxFailedMessages));
    if (isSame && compare(next, to) > 0) return;
    while (compare(from, to) <= 0 && (completeAt === null || !isHeard(account, completeAt))) {
      const reached = await read(stream, { from, to });
      if (reached === null) {
        this.#failedAt.set(key, clock.now());
        return;
      }
      from = reached;
      this.cursors.set(key, { created, next: from, completeAt: null });
    }
    this.cursors.set(key, { created, next: add(to, 1), completeAt: asOf });
  }
}

const advisoryStreamsIn = oncePer((streams: ClusterModel['streams']) => [...streams.values()].filter(keepsAdvisories));
