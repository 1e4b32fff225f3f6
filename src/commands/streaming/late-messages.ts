import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ChannelPlan, MovePlan } from '#domain/streaming/move/move.ts';
import { ChannelSource } from './channel-source.ts';
import { inParallel, type SourceContext } from './context.ts';

/** Each reading is a subscription, so one of a channel that looks the same is used for this long (ms). */
const maxAge: DurationMs = 60_000;
/** What one plan spends on readings (ms). The next plan continues with the oldest. */
const maxReadingTime: DurationMs = 2000;

interface FirstMessageReading {
  readonly at: LocalMs;
  readonly extent: string;
  readonly timestamp: bigint;
}

const extentOf = ({ firstSeq, lastSeq, bytes }: ChannelPlan): string => [firstSeq, lastSeq, bytes].join();

/** Finds the late messages that sequences hide: those of a channel that has started over since its switch. */
export class LateMessages {
  readonly #readings = new Map<string, FirstMessageReading>();

  async countIn(context: SourceContext, plan: MovePlan): Promise<MovePlan> {
    const switched = plan.channels.filter(({ messages, lastMovedAt }) => messages > 0 && lastMovedAt !== null);
    await this.#read(context, switched);
    return { ...plan, channels: plan.channels.map((one) => ({ ...one, progress: this.#progressOf(one) })) };
  }

  #progressOf(plan: ChannelPlan): ChannelPlan['progress'] {
    const { progress, messages, lastMovedAt } = plan;
    if (progress.kind !== 'switched' || messages === 0 || lastMovedAt === null) return progress;
    const first = this.#readingOf(plan);
    if (first === null) return progress.late === 0 ? { ...progress, late: null } : progress;
    const areAllLate = first.timestamp > BigInt(lastMovedAt);
    return areAllLate ? { ...progress, late: Math.max(progress.late ?? 0, messages) } : progress;
  }

  #readingOf(plan: ChannelPlan): FirstMessageReading | null {
    const reading = this.#readings.get(plan.channel);
    return reading?.extent === extentOf(plan) ? reading : null;
  }

  async #read(context: SourceContext, channels: readonly ChannelPlan[]): Promise<void> {
    const { clock } = context.deps;
    const at = clock.now();
    const readAt = (plan: ChannelPlan) => this.#readingOf(plan)?.at ?? 0;
    const due = channels.filter((plan) => at - readAt(plan) >= maxAge).sort((a, b) => readAt(a) - readAt(b));
    await inParallel(due, async (plan) => {
      if (clock.now() - at > maxReadingTime) return;
      const source = new ChannelSource(context, plan.channel);
      const channel = await source.look();
      const first = channel.ok ? await source.firstFrom(1) : channel;
      if (first.ok) this.#readings.set(plan.channel, { at, extent: extentOf(plan), timestamp: first.value.timestamp });
    });
  }
}
