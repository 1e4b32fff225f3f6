import { copyingStream } from '#domain/streaming/move/configs.ts';
import { isPassing, stopsCopy } from '#domain/streaming/move/hindrances.ts';
import { readStreamMark } from '#domain/streaming/move/marks.ts';
import type { ChannelPlan, ChannelProgress, MoveError } from '#domain/streaming/move/move.ts';
import { gapsIn, type ChannelCopy, type TargetStream } from '#domain/streaming/move/target.ts';
import type { ChannelReport } from '#domain/streaming/system/channel.ts';
import { err, ok } from '#lib/result.ts';
import { ChannelSource } from './channel-source.ts';
import { targetSilent, type Attempt, type MoveContext } from './context.ts';
import { copyRange, purgePlaceholders, trim, type CopyCounts, type CopyEnds } from './copy-range.ts';
import { emptyProof, extendProof, type RangeProof } from './proof.ts';
import { ChannelStream } from './target-stream.ts';

/** Sequences in one turn, so that a long channel does not keep the others waiting while they expire. */
const maxTurn = 25_000;
/** Each proof takes a temporary consumer and each trim a purge, so both wait for this many messages. */
const upkeepEvery = 10_000;
/** A message that was lost on the way to a proof looks like a difference too. */
const maxMismatches = 3;

const channelReplaced: MoveError = { kind: 'obstacle', obstacle: { kind: 'channelReplaced' } };

type ChannelExtent = Pick<ChannelReport, 'firstSeq' | 'lastSeq'>;

/** Keeps one channel's stream up to date, a turn at a time. It can begin at any state that a closed page has left. */
export class ChannelMove {
  readonly ends: CopyEnds;
  step: ChannelProgress['step'];
  trouble: MoveError | null = null;
  readonly #counts: CopyCounts;
  #proof: RangeProof | null = null;
  /** The stream as it was when the proof was last extended. */
  #provenStream: TargetStream | null = null;
  #isDoubted = false;
  #seen: ChannelExtent;
  #trimmedTo: number;
  #hasCaughtUp = false;
  #mismatches = 0;
  #mayHavePlaceholders: boolean;

  constructor(
    context: MoveContext,
    private plan: ChannelPlan,
  ) {
    const { progress, firstSeq } = plan;
    this.ends = {
      context,
      source: new ChannelSource(context, plan.channel),
      stream: new ChannelStream(context, plan.stream),
      minReplicas: plan.allowance.minReplicas,
    };
    this.step = progress.kind === 'switched' ? 'switched' : 'queued';
    const through = progress.kind === 'new' ? Math.max(0, firstSeq - 1) : progress.through;
    this.#counts = { through, copied: 0, expired: 0, gaps: 0 };
    this.#seen = plan;
    this.#trimmedTo = firstSeq;
    this.#mayHavePlaceholders = progress.kind === 'begun';
    if (plan.obstacle !== null && stopsCopy(plan.obstacle))
      this.trouble = { kind: 'obstacle', obstacle: plan.obstacle };
  }

  get channel(): string {
    return this.plan.channel;
  }

  get proof(): RangeProof | null {
    return this.#proof;
  }

  get isOver(): boolean {
    return this.step === 'switched' || (this.trouble !== null && !isPassing(this.trouble));
  }

  /** Whether it has been copied and proven once, and is not far behind now. */
  get isFollowing(): boolean {
    return this.#hasCaughtUp && this.#seen.lastSeq - (this.#proof?.lastSeq ?? 0) <= 2 * maxTurn;
  }

  get progress(): ChannelProgress {
    const { channel, stream } = this.plan;
    const { through } = this.#counts;
    const isSwitched = this.step === 'switched';
    const lastSeq = Math.max(this.#seen.lastSeq, through);
    return {
      ...{ channel, stream, step: this.step, trouble: this.trouble, ...this.#counts, lastSeq },
      provenThrough: isSwitched ? through : (this.#proof?.lastSeq ?? 0),
      left: isSwitched ? 0 : lastSeq - Math.max(through, this.#seen.firstSeq - 1),
    };
  }

  see(report: ChannelExtent): void {
    this.#seen = report;
  }

  /** Takes a newer plan. An idle channel has no turns, so a change that no new message explains shows only here. */
  update(plan: ChannelPlan): void {
    const before = this.plan;
    const isIdle = plan.firstSeq === before.firstSeq && plan.lastSeq === before.lastSeq;
    const isShort = (plan.stored ?? -1) < plan.messages;
    if (isIdle && (isShort || plan.bytes !== before.bytes)) this.doubt();
    if (this.trouble?.kind === 'obstacle' && stopsCopy(before.obstacle) && !stopsCopy(plan.obstacle))
      this.trouble = null;
    // A new channel with a similar name changes the name that is planned for a stream.
    this.plan = { ...plan, stream: before.stream };
  }

  /** Has the next turn check the proof against both sides, even if there is nothing new. */
  doubt(): void {
    this.#isDoubted = true;
  }

  /** Whether the proof covers the channel and the stream as they are now. Changes neither. */
  async isProven(): Attempt<boolean> {
    const both = await this.#readBoth();
    if (!both.ok) return both;
    const { stream, channel } = both.value;
    const proof = this.#proof;
    if (stream === null || proof === null || !this.#isIntact(stream, channel)) return ok(false);
    if (stream.lastSeq !== proof.lastSeq || channel.lastSeq !== proof.lastSeq) return ok(false);
    if (channel.messages === 0) return ok(true);
    if (proof.ofChannel.last === null) return ok(false);
    const found = await this.ends.source.find(proof.ofChannel.last);
    return found.ok ? ok(found.value === 'kept') : found;
  }

  /** `isFinal`: everything that was seen has to be proven. */
  isDue(isFinal: boolean): boolean {
    if (this.isOver) return false;
    const isBehind = this.#seen.lastSeq !== this.#counts.through;
    return isBehind || this.trouble !== null || this.#isProofDue(isFinal) || this.#isTrimDue(isFinal);
  }

  async turn(isFinal: boolean): Promise<void> {
    const result = await this.#work(isFinal);
    if (this.ends.context.signal.aborted) return;
    const isMismatch = !result.ok && result.error.kind === 'differs';
    this.#mismatches = isMismatch ? this.#mismatches + 1 : 0;
    this.trouble = result.ok || (isMismatch && this.#mismatches < maxMismatches) ? null : result.error;
  }

  /** The stream as it is now. `null`: it does not exist. */
  async copy(): Attempt<ChannelCopy | null> {
    const info = await this.ends.stream.info();
    if (!info.ok || info.value === null) return info.ok ? ok(null) : info;
    const mark = readStreamMark(info.value.config.metadata);
    const isOurs = mark?.clusterId === this.ends.context.clusterId && mark.channel === this.channel;
    return isOurs ? ok({ stream: info.value, mark }) : err({ kind: 'obstacle', obstacle: { kind: 'streamExists' } });
  }

  #isProofDue(isFinal: boolean): boolean {
    const unproven = this.#counts.through - (this.#proof?.lastSeq ?? -1);
    return this.#isDoubted || (unproven > 0 && (isFinal || !this.#hasCaughtUp || unproven >= upkeepEvery));
  }

  #isTrimDue(isFinal: boolean): boolean {
    const { firstSeq } = this.#seen;
    return firstSeq > this.#counts.through + 1 || firstSeq - this.#trimmedTo >= (isFinal ? 1 : upkeepEvery);
  }

  async #work(isFinal: boolean): Attempt {
    const { source } = this.ends;
    // A server lists a message just before it is on disk. One from an earlier look is safe from a crash.
    const settled = this.#seen.lastSeq;
    const channel = await source.look();
    if (!channel.ok) return channel;
    this.see(channel.value);
    const prepared = await this.#prepare(channel.value, isFinal);
    if (!prepared.ok || this.step === 'switched') return prepared;
    const goal = Math.min(settled, channel.value.lastSeq);
    if (this.#counts.through < goal) {
      this.step = this.#hasCaughtUp ? 'caughtUp' : 'copying';
      this.#mayHavePlaceholders = true;
      const copied = await copyRange(this.ends, this.#counts, Math.min(goal, this.#counts.through + maxTurn));
      this.#mayHavePlaceholders = !copied.ok;
      if (!copied.ok || this.#counts.through < goal) return copied;
    }
    return this.#isProofDue(isFinal) ? this.#prove(isFinal) : ok(null);
  }

  /** Creates the stream or finds where it ends, and removes what does not belong in it. */
  async #prepare(channel: ChannelReport, isFinal: boolean): Attempt {
    const found = await this.copy();
    const copy = found.ok && found.value === null ? await this.#create(channel.firstSeq) : found;
    if (!copy.ok || copy.value === null) return copy.ok ? err(targetSilent) : copy;
    const { stream, mark } = copy.value;
    this.#counts.through = mark.proof?.lastSeq ?? stream.lastSeq;
    if (mark.proof !== null) {
      this.step = 'switched';
      return ok(null);
    }
    const isSame = stream.lastSeq > channel.lastSeq ? err(channelReplaced) : await this.#checkOrigin();
    if (!isSame.ok) return isSame;
    if ((this.#proof?.lastSeq ?? 0) > stream.lastSeq) this.#proof = null;
    const cleaned = this.#mayHavePlaceholders ? await purgePlaceholders(this.ends.stream) : ok(null);
    if (!cleaned.ok) return cleaned;
    this.#mayHavePlaceholders = false;
    this.#trimmedTo = Math.max(1, stream.firstSeq);
    if (!this.#isTrimDue(isFinal)) return cleaned;
    const trimmed = await trim(this.ends.stream, this.#counts, channel.firstSeq);
    if (trimmed.ok) this.#trimmedTo = channel.firstSeq;
    return trimmed;
  }

  /** Before anything is written: the stream may be all that is left of a channel that has started over. */
  async #checkOrigin(): Attempt {
    const last = await this.ends.stream.lastCopied(this.channel);
    if (!last.ok) return last;
    const found = last.value && (await this.ends.source.find(last.value));
    if (found?.ok === false) return found;
    return found?.value === 'replaced' ? err(channelReplaced) : ok(null);
  }

  async #create(firstSeq: number): Attempt<ChannelCopy | null> {
    const { context, stream } = this.ends;
    const { account, domain, replicas } = context.choices;
    const config = copyingStream({ ...this.plan, firstSeq }, { clusterId: context.clusterId, replicas });
    const created = await stream.act(stream.name, { kind: 'streamCreate', account, domain, config });
    if (!created.ok) return created;
    this.#counts.expired += Math.max(0, firstSeq - 1 - this.#counts.through);
    this.#proof = null;
    return this.copy();
  }

  /** The stream first, so that it cannot have been trimmed to a later state of the channel. */
  async #readBoth(): Attempt<{ readonly stream: TargetStream | null; readonly channel: ChannelReport }> {
    const stream = await this.ends.stream.info();
    if (!stream.ok) return stream;
    const channel = await this.ends.source.look();
    return channel.ok ? ok({ stream: stream.value, channel: channel.value }) : channel;
  }

  /** Stored messages cannot change. So what was read back is still there if it is the same stream, and has lost none. */
  #isIntact(stream: TargetStream, channel: ChannelReport): boolean {
    const before = this.#provenStream;
    const hasFirst = channel.messages === 0 || stream.firstSeq <= channel.firstSeq;
    return before?.created === stream.created && gapsIn(before) === gapsIn(stream) && hasFirst;
  }

  async #prove(isFinal: boolean): Attempt {
    const both = await this.#readBoth();
    if (!both.ok) return both;
    const { stream, channel } = both.value;
    if (stream === null) return err(targetSilent);
    // A channel's count and sequences are read one after the other, so they agree only without publishers.
    const hasOtherGaps = isFinal && this.#isDoubted && gapsIn(channel) !== gapsIn(stream);
    if (hasOtherGaps || !this.#isIntact(stream, channel)) {
      this.#proof = null;
      this.#hasCaughtUp = false;
    }
    this.#provenStream = stream;
    const { through } = this.#counts;
    const proof = this.#proof ?? emptyProof(1);
    if (!this.#hasCaughtUp) this.step = 'proving';
    const from = Math.max(proof.lastSeq, this.#seen.firstSeq - 1);
    const extended = await extendProof(this.ends, proof, Math.min(through, from + maxTurn));
    if (!extended.ok) return extended;
    this.#proof = extended.value;
    this.#isDoubted = false;
    this.#hasCaughtUp ||= extended.value.lastSeq === through;
    if (this.#hasCaughtUp) this.step = 'caughtUp';
    return ok(null);
  }
}
