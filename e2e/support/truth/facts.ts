import type { Fact, Moment } from '#testing/truthfulness.ts';
import type { Cluster } from '#e2e/support/world.ts';

/** The sampling interval, and how long a running server may take to respond (ms). */
const period = 250;
const patience = 2_000;
/** Time allowed for a follower to reach its leader's position (ms). */
const underWay = 1_000;
/** How long an upstream may be inactive before the server contacts it again (ms). */
const originSilent = 10_000;
/** How long a leader may go without hearing from a follower: two heartbeats and a half (ms). */
const followerSilent = 2_500;

interface Word {
  readonly lastSeq: number;
  readonly leads: boolean;
  /** Whether it has lately heard from every other replica. Only a leader does. */
  readonly reachesAll: boolean;
  /** When the least recently seen upstream was last seen; `null` if one was never seen. */
  readonly silentSince: number | null;
}

interface Origin {
  /** Nanoseconds; -1 if never seen. */
  readonly active: number;
  readonly error?: unknown;
}

interface Follower {
  /** Nanoseconds; 0 if this leader has never seen it. */
  readonly active: number;
}

interface Detail {
  readonly name: string;
  readonly cluster?: {
    readonly leader?: string;
    readonly replicas?: readonly Follower[];
  };
  readonly mirror?: Origin;
  readonly sources?: readonly Origin[];
  readonly state: { readonly last_seq: number };
}

interface Jsz {
  readonly account_details?: readonly { readonly name: string; readonly stream_detail?: readonly Detail[] }[];
}

/** The true state of a cluster's streams over time, based on its processes and on what each server reports over HTTP. */
export class Facts {
  readonly streams = new Map<string, Moment<Fact>[]>();
  /** The number of streams that have no replica on a running server. */
  readonly lost: Moment<number>[] = [];
  /** States set by the scenario, because the servers do not report them. */
  readonly #told = new Map<string, Fact>();
  readonly #holders = new Map<string, Set<string>>();
  readonly #positions = new Map<string, Moment<number>[]>();
  /** When each stream was first observed with an upstream that it has never seen. */
  readonly #unheard = new Map<string, number>();
  readonly #stopping = new AbortController();
  readonly #done: Promise<void>;

  constructor(private readonly cluster: Cluster) {
    this.#done = this.#watch();
  }

  /** Overrides a row's state from now on. `null` reverts to what the servers report. */
  tell(row: string, fact: Fact | null): void {
    if (fact === null) this.#told.delete(row);
    else this.#told.set(row, fact);
    if (fact !== null) this.#note(row, fact);
  }

  /** Since when all streams have been healthy; `null` if they are not. */
  wellSince(): number | null {
    const latest = [...this.streams.values()].map((moments) => moments.at(-1));
    const isWell = latest.every((moment) => moment?.value === 'well' || moment?.value === 'behind');
    return isWell ? Math.max(...latest.map((moment) => moment?.at ?? 0)) : null;
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#done;
  }

  async #watch(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      const begun = Date.now();
      await this.#look();
      await new Promise((resolve) => setTimeout(resolve, Math.max(begun + period - Date.now(), 0)));
    }
  }

  async #look(): Promise<void> {
    const running = this.cluster.servers.filter(({ state }) => state === 'running').map(({ name }) => name);
    const words = new Map(await Promise.all(running.map(async (name) => [name, await this.#ask(name)] as const)));
    // A server that was stopped in the meantime is not expected to respond.
    const still = new Set(this.cluster.servers.filter(({ state }) => state === 'running').map(({ name }) => name));
    const isMute = [...words].some(([name, told]) => told === null && still.has(name));
    const known = new Set(this.cluster.servers.map(({ name }) => name));
    for (const holders of this.#holders.values())
      for (const name of holders) if (!known.has(name)) holders.delete(name);
    for (const [name, told] of words) if (told !== null) this.#place(name, told);
    let lost = 0;
    for (const [stream, holders] of this.#holders) {
      const fact = this.#factOf(stream, holders, words, still);
      if (fact === 'lost') lost += 1;
      this.#note(stream, this.#told.get(stream) ?? (isMute && fact !== 'well' ? 'open' : fact));
    }
    this.lost.push({ at: Date.now(), value: lost });
  }

  async #ask(name: string): Promise<ReadonlyMap<string, Word> | null> {
    const jsz = (await this.cluster.monitor(name, '/jsz?streams=true', patience).catch(() => null)) as Jsz | null;
    if (jsz === null) return null;
    const details = (jsz.account_details ?? []).flatMap((account) =>
      (account.stream_detail ?? []).map((detail) => [`${account.name}/${detail.name}`, wordOf(detail, name)] as const),
    );
    return new Map(details);
  }

  /** A server that responds without listing a stream has no replica of it. */
  #place(name: string, told: ReadonlyMap<string, Word>): void {
    for (const stream of told.keys()) {
      const holders = this.#holders.get(stream) ?? new Set<string>();
      this.#holders.set(stream, holders.add(name));
    }
    for (const [stream, holders] of this.#holders) if (!told.has(stream)) holders.delete(name);
  }

  #factOf(
    stream: string,
    holders: ReadonlySet<string>,
    words: ReadonlyMap<string, ReadonlyMap<string, Word> | null>,
    running: ReadonlySet<string>,
  ): Fact {
    // No server lists the stream any more, so it was deleted.
    if (holders.size === 0) return 'open';
    const copies = [...holders].flatMap((name) => (running.has(name) ? (words.get(name)?.get(stream) ?? []) : []));
    if (copies.length === 0) return 'lost';
    const leader = copies.find(({ leads }) => leads);
    if (leader === undefined || copies.length * 2 <= holders.size) return 'leaderless';
    if (copies.length < holders.size) return 'reduced';
    if (leader.silentSince !== null) this.#unheard.delete(stream);
    else if (!this.#unheard.has(stream)) this.#unheard.set(stream, Date.now());
    if (Date.now() - (leader.silentSince ?? this.#unheard.get(stream) ?? 0) > originSilent) return 'refusing';
    const isLagging = copies.some(({ lastSeq }) => lastSeq < this.#earlier(stream, leader.lastSeq));
    return isLagging || !leader.reachesAll ? 'behind' : 'well';
  }

  /** The leader's earlier position, which followers should have reached by now. */
  #earlier(stream: string, lastSeq: number): number {
    const now = Date.now();
    const positions = this.#positions.get(stream) ?? [];
    positions.push({ at: now, value: lastSeq });
    this.#positions.set(stream, positions.slice(-20));
    return positions.findLast(({ at }) => at <= now - underWay)?.value ?? 0;
  }

  #note(row: string, fact: Fact): void {
    const moments = this.streams.get(row) ?? [];
    if (moments.at(-1)?.value !== fact) moments.push({ at: Date.now(), value: fact });
    this.streams.set(row, moments);
  }
}

/** An R1 stream has no Raft group and is its own leader. */
function wordOf({ cluster, state, mirror, sources = [] }: Detail, name: string): Word {
  const now = Date.now();
  const origins = [...(mirror === undefined ? [] : [mirror]), ...sources];
  const silences = origins.map(({ active, error }) => (error === undefined ? now - active / 1e6 : 0));
  return {
    lastSeq: state.last_seq,
    leads: cluster?.leader === undefined ? !cluster?.replicas : cluster.leader === name,
    reachesAll: (cluster?.replicas ?? []).every(({ active }) => active > 0 && active / 1e6 < followerSilent),
    silentSince: origins.some(({ active }) => active < 0) ? null : Math.min(now, ...silences),
  };
}
