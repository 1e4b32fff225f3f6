import { copyingStream } from '../../domain/streaming/move/configs';
import { isPassing } from '../../domain/streaming/move/hindrances';
import { readStreamMark } from '../../domain/streaming/move/marks';
import type { ChannelPlan, ChannelProgress, MoveTrouble } from '../../domain/streaming/move/move';
import type { ChannelCopy } from '../../domain/streaming/move/plan';
import type { ChannelReport } from '../../domain/streaming/system/channel';
import { err, ok } from '../../lib/result';
import { ChannelSource } from './channel-source';
import { targetSilent, type Attempt, type MoveContext } from './context';
import { copyRange, purgePlaceholders, trim, type CopyCounts, type CopyEnds } from './copy-range';
import { emptyProof, extendProof, type RangeProof } from './proof';
import { StreamApi } from './target-stream';

/** Sequences in one turn, so that a long channel does not keep the others waiting while they expire. */
const maxTurn = 25_000;
/** Each proof takes a temporary consumer and each trim a purge, so both wait for this many messages. */
const upkeepEvery = 10_000;
/** A message that was lost on the way to a proof looks like a difference too. */
const maxMismatches = 3;
/** "Account requires a stream config to have max bytes set." */
const maxBytesRequired = 10113;

/** Keeps one channel's stream up to date, a turn at a time. It can begin at any state that a closed page has left. */
export class ChannelMove {
  readonly ends: CopyEnds;
  step: ChannelProgress['step'];
  trouble: MoveTrouble | null = null;
  readonly #counts: CopyCounts;
  #proof: RangeProof | null = null;
  #seen: Pick<ChannelReport, 'firstSeq' | 'lastSeq'>;
  #trimmedTo: number;
  #hasCaughtUp = false;
  #mismatches = 0;
  #mayHavePlaceholders: boolean;

  constructor(
    context: MoveContext,
    private readonly plan: ChannelPlan,
  ) {
    const { progress, firstSeq } = plan;
    this.ends = {
      context,
      source: new ChannelSource(context, plan.channel),
      stream: new StreamApi(context, plan.stream),
    };
    this.step = progress.kind === 'switched' ? 'switched' : 'queued';
    const through = progress.kind === 'new' ? Math.max(0, firstSeq - 1) : progress.through;
    this.#counts = { through, copied: 0, expired: 0, gaps: 0 };
    this.#seen = plan;
    this.#trimmedTo = firstSeq;
    this.#mayHavePlaceholders = progress.kind === 'begun';
    if (plan.obstacle !== null) this.trouble = { kind: 'obstacle', obstacle: plan.obstacle };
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

  see(report: Pick<ChannelReport, 'firstSeq' | 'lastSeq'>): void {
    this.#seen = report;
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
    return unproven > 0 && (isFinal || !this.#hasCaughtUp || unproven >= upkeepEvery);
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
    return this.#isProofDue(isFinal) ? this.#prove() : ok(null);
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
    if (stream.lastSeq > channel.lastSeq) return err({ kind: 'obstacle', obstacle: { kind: 'streamAhead' } });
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

  async #create(firstSeq: number, needsMaxBytes = false): Attempt<ChannelCopy | null> {
    const { context, stream } = this.ends;
    const { account, domain, replicas } = context.choices;
    const config = copyingStream({ ...this.plan, firstSeq }, { clusterId: context.clusterId, replicas, needsMaxBytes });
    const created = await stream.act(stream.name, { kind: 'streamCreate', account, domain, config });
    if (created.ok) {
      this.#counts.expired += Math.max(0, firstSeq - 1 - this.#counts.through);
      this.#proof = null;
      return this.copy();
    }
    const outcome = created.error.kind === 'actionFailed' ? created.error.outcome : null;
    const isLimitMissing = outcome?.kind === 'failed' && outcome.code === maxBytesRequired && !needsMaxBytes;
    return isLimitMissing && this.plan.maxBytes > 0 ? this.#create(firstSeq, true) : created;
  }

  async #prove(): Attempt {
    const { through } = this.#counts;
    const proof = this.#proof ?? emptyProof(Math.max(1, Math.min(this.#seen.firstSeq, through + 1)));
    if (!this.#hasCaughtUp) this.step = 'proving';
    const from = Math.max(proof.lastSeq, this.#seen.firstSeq - 1);
    const extended = await extendProof(this.ends, proof, Math.min(through, from + maxTurn));
    if (!extended.ok) return extended;
    this.#proof = extended.value;
    this.#hasCaughtUp ||= extended.value.lastSeq === through;
    if (this.#hasCaughtUp) this.step = 'caughtUp';
    return ok(null);
  }
}
