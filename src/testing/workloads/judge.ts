import { consumerPlace } from '#domain/base/ids.ts';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import { plus, type Bounds } from '#domain/cluster/balance/bounds.ts';
import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import { describeCombination } from './combinations.ts';
import type { Diary, Span } from './diary.ts';
import { step, troublesOf, type TrueTrouble } from './troubles.ts';
import { consumerCounts, flows, streamCounts, transit } from './true-counts.ts';
import { whyUnrevealed } from './unrevealed.ts';
import { isAlarm, type Statement, type Testimony, type ToldFinding } from './witness.ts';

/** By how many a server's `num_pending` may drift while a limit takes a consumer's messages. */
const miscounted = 5;

/** Compares what Conclave said with what happened, workload by workload. */
export class WorkloadJudge {
  readonly unrevealed: string[] = [];
  /** The first of each kind for each workload. */
  readonly #errors = new Map<string, string>();
  readonly #tally = new Map<string, number>();

  constructor(
    private readonly traffic: Span,
    private readonly end: number,
  ) {}

  get errors(): readonly string[] {
    return [...this.#errors].map(([what, details]) => `${what}: ${details}`).sort();
  }

  get summary(): string {
    const sorted = [...this.#tally].sort(([a], [b]) => a.localeCompare(b));
    return sorted.map(([what, count]) => `${String(count).padStart(7)} ${what}`).join('\n');
  }

  hear(diary: Diary, { told, statements }: Testimony, hasAdvisories: boolean): void {
    const troubles = troublesOf(diary, this.traffic, this.end);
    const sustained = troubles.filter(({ isSustained }) => isSustained);
    const lasting = sustained.length > 0 ? 'with a sustained trouble' : 'with a brief or harmless trouble';
    this.#count(`workloads ${troubles.length === 0 ? 'healthy' : lasting}`);
    const polls = [...new Set(statements.map(({ consumers }) => consumers[0]!.asOf))];
    for (const trouble of sustained)
      this.#expectTold(diary, trouble, told, whyUnrevealed(diary, trouble, hasAdvisories, polls));
    // A healthy consumer must be left alone even if its neighbour is in trouble.
    for (const { code, severity, consumer, at } of told.filter(isAlarm))
      if (!troubles.some(({ worker }) => consumer === null || worker?.reader.name === consumer))
        this.#fail(`false ${severity} ${code}`, diary, `${consumer ?? 'stream'} ${this.#time(at)}`);
    for (const statement of statements) this.#expectWithin(diary, statement);
  }

  #expectTold(diary: Diary, trouble: TrueTrouble, told: readonly ToldFinding[], reason: string | null): void {
    const { kind, worker, tellers, symptoms } = trouble;
    const name = worker?.reader.name ?? null;
    const isTold = (by: typeof tellers) =>
      told.some(({ code, severity, consumer }) => {
        const least = by[code];
        return consumer === name && least !== undefined && compareSeverity(severity, least) <= 0;
      });
    if (isTold(tellers)) {
      this.#count(`sustained, ${kind}: found`);
      return;
    }
    this.#count(`sustained, ${kind}: ${reason === null ? 'MISSED' : `not revealed (${reason})`}`);
    const others = new Set(told.map(({ code, severity, consumer }) => `${consumer ?? 'stream'} ${severity} ${code}`));
    const what = `${kind} of ${name ?? 'stream'}`;
    const details = `${trouble.count} of ${diary.published.length}; told ${[...others].join(', ') || 'nothing'}`;
    if (reason === null || (symptoms && !isTold(symptoms))) this.#fail(`missed ${what}`, diary, details);
    else this.unrevealed.push(`not revealed: ${what}, ${describeCombination(diary.combination)}: ${details}`);
  }

  #expectWithin(diary: Diary, { stream, consumers }: Statement): void {
    if (stream.asOf < this.traffic.from) return;
    const readOf = ({ asOf }: MessageBalance): Span => ({ from: asOf - transit, to: asOf });
    const parts = diary.workers.map((worker, index) => {
      const balance = consumers[index]!;
      const truth = consumerCounts(diary, worker, readOf(balance));
      const isOverrun = truth.failed.most + truth.removedUnread.most > 0;
      if (isOverrun && balance.waiting.least > truth.waiting.most) {
        this.#count('bounds not revealed (the server counts a few removed messages as unprocessed)');
        truth.waiting = plus(truth.waiting, { least: 0, most: miscounted });
      }
      if (diary.combination.replicas > 1 && balance.accepted.most < truth.accepted.least) {
        this.#count('bounds not revealed (a delivery that is being replicated is in no count)');
        const least = truth.accepted.least - (truth.delivered.most - truth.delivered.least);
        truth.accepted = { ...truth.accepted, least };
      }
      for (const flow of flows) this.#compare(diary, balance, flow, balance[flow], truth[flow]);
      return truth;
    });
    this.#compare(diary, stream, 'accepted', stream.accepted, streamCounts(diary, readOf(stream)).accepted);
    for (const flow of flows.filter((one) => one !== 'accepted')) {
      const said = stream.isPartial ? { ...stream[flow], most: Infinity } : stream[flow];
      this.#compare(diary, stream, flow, said, parts.map((part) => part[flow]).reduce(plus));
    }
    // These are from the latest round in which all of its consumers reported.
    const times = [stream, ...consumers].map(({ asOf }) => asOf);
    const truth = streamCounts(diary, { from: Math.min(...times) - step - transit, to: Math.max(...times) });
    for (const flow of ['discarded', 'unreachable'] as const)
      this.#compare(diary, stream, flow, stream[flow], truth[flow]);
  }

  #compare(diary: Diary, balance: MessageBalance, flow: string, said: Bounds | null, truth: Bounds): void {
    const name = balance.kind === 'stream' ? 'stream' : consumerPlace(balance.key).name;
    if (balance.since > this.traffic.from) this.#fail(`restarted ${name}`, diary, this.#time(balance.since));
    if (said === null) return;
    this.#count('bounds checked');
    if (said.least === said.most) this.#count('bounds exact');
    if (truth.least === truth.most) this.#count('bounds checked against an exact count');
    if (said.least <= truth.most && truth.least <= said.most) return;
    this.#count('bounds WRONG');
    const details = `said ${said.least}..${said.most}, true ${truth.least}..${truth.most} ${this.#time(balance.asOf)}`;
    this.#fail(`wrong ${flow} of ${name}`, diary, details);
  }

  #time(at: number): string {
    return `at ${Math.round((at - this.traffic.from) / 1000)} s`;
  }

  #count(what: string): void {
    this.#tally.set(what, (this.#tally.get(what) ?? 0) + 1);
  }

  #fail(what: string, { combination }: Diary, details: string): void {
    const key = `${what}, ${describeCombination(combination)}`;
    if (!this.#errors.has(key)) this.#errors.set(key, details);
  }
}
