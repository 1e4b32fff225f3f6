import type { ReportedStreamConfig, SourceFacts } from '#domain/replies/jsz.ts';
import { Watch } from './rule-table.ts';
import { link, twoStreams, work } from './work-states.ts';

interface CopyLabOptions {
  /** `source`: as from 2.15 on, with its position. `older source`: without. */
  readonly kind: 'mirror' | 'source' | 'older source';
  readonly upstream?: Partial<ReportedStreamConfig>;
  readonly stream?: Partial<ReportedStreamConfig>;
  readonly link?: Partial<SourceFacts>;
  /** The rest of the link's configuration. */
  readonly settings?: object;
}

interface Traffic {
  readonly messages?: number;
  readonly direct?: number;
  /** `stuck`: heartbeats arrive, and messages do not. `away`: cut, and Conclave cannot see the upstream either. */
  readonly connection?: 'up' | 'cut' | 'away' | 'stuck';
}

/** Simulates the stream `S`, which copies `UP`, and lets the rules watch both. */
export class CopyLab {
  readonly watch = new Watch();
  /** What has really happened. */
  readonly truth = { copied: 0, skipped: 0 };
  #last = 0;
  #position = 0;
  #direct = 0;
  #silentFor = 0;

  constructor(private readonly options: CopyLabOptions) {
    this.run(20);
  }

  get balance() {
    const { replay } = this.watch;
    return replay.balances.copies.all(replay.model)[0]!;
  }

  balanceOf(name: string) {
    const { replay } = this.watch;
    return replay.balances.stream(replay.stream(name)!.key)!;
  }

  get findings() {
    return this.watch.replay.findings.map(({ code, severity }) => `${code} ${severity}`);
  }

  /** Publishes `messages` evenly over this time. `direct` more reach `S` on its own subjects. */
  run(seconds: number, { messages = 0, direct = 0, connection = 'up' }: Traffic = {}): this {
    const [last, own, silent] = [this.#last, this.#direct, this.#silentFor];
    const state = work(
      (_, elapsed) => {
        const share = Math.min(1, (elapsed + 2000) / (seconds * 1000));
        this.#last = last + Math.round(messages * share);
        this.#direct = own + Math.round(direct * share);
        this.#silentFor = connection === 'cut' || connection === 'away' ? silent + elapsed + 2000 : 0;
        if (connection === 'up') this.#copy();
        return { S: this.#stream(), UP: this.#upstream() };
      },
      connection === 'away' ? twoStreams.kill('n2') : twoStreams,
    );
    this.watch.keep(state, seconds * 1000);
    return this;
  }

  /** The link begins again at an earlier message, and the stream stores these a second time. */
  repeat(messages: number): this {
    this.truth.copied += messages;
    return this;
  }

  get #gone(): number {
    const { maxMessages = 'unlimited', retention } = this.options.upstream ?? {};
    const byLimit = maxMessages === 'unlimited' ? 0 : Math.max(0, this.#last - Number(maxMessages));
    return retention === 'workqueue' ? Math.max(byLimit, this.#position) : byLimit;
  }

  #copy(): void {
    const skipped = Math.max(0, this.#gone - this.#position);
    this.truth.skipped += skipped;
    this.truth.copied += this.#last - this.#position - skipped;
    this.#position = this.#last;
  }

  #upstream() {
    const state = { firstSeq: this.#gone + 1, lastSeq: this.#last, messages: this.#last - this.#gone, deleted: 0 };
    return { config: { subjects: ['up.>'], maxAge: 1e12, ...this.options.upstream }, state };
  }

  #stream() {
    const { kind, stream, settings } = this.options;
    const sequence = kind === 'source' && this.#position > 0 ? { sequence: this.#position } : {};
    const report = link({ active: 500 + this.#silentFor, ...sequence, ...this.options.link });
    const entry = { name: 'UP', ...(report.external && { external: { api: report.external } }), ...settings };
    const stored = this.truth.copied + this.#direct;
    const messages = Math.min(stored, Number(stream?.maxMessages ?? Infinity));
    const config = { subjects: [], maxAge: 1e12, ...stream };
    if (kind !== 'mirror') {
      const state = { firstSeq: stored - messages + 1, lastSeq: stored, messages, deleted: 0 };
      return {
        sources: [report],
        state,
        config: { ...config, sourcesOf: ['UP'], other: { sources: [entry], ...stream?.other } },
      };
    }
    const deleted = messages < stored ? 0 : this.truth.skipped;
    const state = { firstSeq: this.#position - messages - deleted + 1, lastSeq: this.#position, messages, deleted };
    return { mirror: report, state, config: { ...config, mirrorOf: 'UP', other: { mirror: entry } } };
  }
}
