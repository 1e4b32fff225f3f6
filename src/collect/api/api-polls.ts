import { consumerPlace, streamPlace, type AccountId, type ServerName, type StreamName } from '#domain/base/ids.ts';
import type { ApiFacts, ListedStream } from '#domain/cluster/facts/api-facts.ts';
import type { Observation, PollPeriods, RequestKind } from '#domain/replies/observation.ts';
import { sleep } from '#lib/waiting.ts';
import { ListPace } from '#collect/polls/list-pace.ts';
import type { FreshScope, ShownConsumers, ShownStreams, StreamSource } from '#collect/polls/stream-source.ts';
import { batches } from '#collect/rounds/batches.ts';
import type { PollBudget, PollCost } from '#collect/rounds/budget.ts';
import type { Priority } from '#collect/rounds/heavy-request-queue.ts';
import { electionTime, periods } from '#collect/rounds/periods.ts';
import { liveness } from '#collect/rounds/requests.ts';
import type { Rounds } from '#collect/rounds/rounds.ts';
import { apiCost, consumersPerPage, consumerTraffic } from './api-cost.ts';
import { ApiReader, type ApiReaderDeps } from './api-reader.ts';
import type { ConsumerLookups } from './consumer-lookups.ts';
import type { EchoGuard } from './echo-guard.ts';
import { ListedEcho } from './listed-echo.ts';

export interface ApiPollsDeps extends ApiReaderDeps {
  readonly facts: () => ApiFacts | null;
  readonly budget: PollBudget;
  readonly lookups: Pick<ConsumerLookups, 'read' | 'poll'>;
  readonly echo: EchoGuard;
  readonly round: Rounds['ask'];
  readonly onError: (error: unknown) => void;
}

/** Consumers take one request for each stream, and the background sends no more than this many a second. */
const consumerListsPerSecond = 20;
/** Streams that are asked for one by one at a time: those on screen, those that changed, or any while lists fail. */
const maxSingleReads = 20;

/** Four pages. */
const maxStreamsAtOnce = 1000;

/** Reads an account's streams and consumers from its JetStream API, as `nats stream report` does. */
export class ApiPolls implements StreamSource {
  readonly #deps: ApiPollsDeps;
  readonly #reader: ApiReader;
  readonly #pace: ListPace;
  readonly #echo: ListedEcho;
  /** The streams that advisories have named, and whether only for their consumers. */
  readonly #changed = new Map<StreamName, 'stream' | 'consumers'>();
  /** The streams whose consumers are due, in order. */
  readonly #due = new Set<StreamName>();
  #sweep: Promise<void> | null = null;
  #turn = 0;
  /** When the elections are over that follow a server's coming or going. */
  #electedBy = 0;

  constructor(deps: ApiPollsDeps) {
    this.#deps = deps;
    this.#pace = new ListPace(deps.clock, deps.budget);
    this.#reader = new ApiReader(deps);
    this.#echo = new ListedEcho(deps.echo, deps.api.account.id, deps.facts);
  }

  get leastPeriods(): PollPeriods | null {
    return this.#echo.periods;
  }

  get fitsOneRequest(): boolean {
    return (this.#deps.facts()?.streams.size ?? 0) <= maxStreamsAtOnce;
  }

  observe(observation: Observation): void {
    if (observation.kind !== 'advisory' || !('stream' in observation.advisory)) return;
    const { stream, consumer } = observation.advisory;
    const isNoted = this.#changed.size <= maxSingleReads || this.#echo.isStoring(stream);
    if (isNoted && this.#changed.get(stream) !== 'stream')
      this.#changed.set(stream, consumer === null ? 'stream' : 'consumers');
  }

  async placement(): Promise<PollCost> {
    if (this.#echo.mayList()) return this.#list();
    await this.#readChanged([]);
    return 0;
  }

  async #list(): Promise<PollCost> {
    const { clock, take, budget, onError } = this.#deps;
    const askedAt = clock.now();
    this.#changed.clear();
    const list = await this.#reader.streams();
    const { requests: pages, failure, workMs } = list;
    this.#echo.listed(list, failure !== null);
    if (failure !== null)
      await this.#reader.infos(this.#nextInTurn().filter((name) => this.#echo.mayRead(name, 'stream')));
    take({ kind: 'api', what: 'end', askedAt, at: clock.now(), pages, failure }, true);
    if (failure !== null) return 0;
    this.#readConsumers((stream) => areConsumersInDoubt(stream, this.#electedBy)).catch(onError);
    await this.#confirm('placement');
    return apiCost(budget, list, workMs);
  }

  /** Those that were read a moment ago, because they are new or on screen, are left out. */
  async configuration(): Promise<PollCost> {
    const recently = this.#deps.clock.now() - periods.details;
    await this.#readConsumers(({ consumers }) => consumers === null || consumers.askedAt < recently);
    if (this.#deps.facts()?.failure === null) await this.#confirm('configuration');
    return [...(this.#deps.facts()?.streams.values() ?? [])].reduce((sum, stream) => sum + this.#listCostOf(stream), 0);
  }

  async details(shown: ShownStreams): Promise<PollCost> {
    const streams = namesIn(shown)
      .slice(0, maxSingleReads)
      .filter((name) => this.#echo.mayRead(name, this.#isCrowded(name) ? 'stream' : 'both'));
    return streams.length === 0 ? 0 : (await this.#read(streams)).cost;
  }

  async consumers({ consumers }: ShownStreams): Promise<PollCost> {
    let cost = 0;
    for (const shown of consumers.slice(0, maxSingleReads))
      cost += (await this.#pace.run(shown, () => this.#readCrowded(shown, 'poll'))) ?? 0;
    return cost;
  }

  unread(): Promise<PollCost> {
    return Promise.resolve(0);
  }

  /** A burst of advisories waits for the next list. */
  async changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean> {
    if (accounts === null) {
      this.#electedBy = this.#deps.clock.now() + electionTime;
      return false;
    }
    await this.#readChanged(namesIn(shown));
    return true;
  }

  /** A stream for which the echo leaves no room stays noted. */
  async #readChanged(shown: readonly StreamName[]): Promise<void> {
    const isBurst = this.#changed.size > maxSingleReads;
    const changed = [...this.#changed].filter(
      ([name, what]) =>
        this.#echo.isStoring(name) || (!isBurst && (what !== 'stream' || this.#echo.mayRead(name, 'stream'))),
    );
    for (const [name] of changed) this.#changed.delete(name);
    const hasList = (name: StreamName) => shown.includes(name) && !this.#isCrowded(name) && !this.#echo.isStored;
    await Promise.all([
      this.#reader.infos(changed.flatMap(([name, what]) => (what === 'stream' ? [name] : []))),
      this.#reader.consumers(changed.map(([name]) => name).filter(hasList)),
    ]);
  }

  /** For what a person has asked for, so it does not wait for room in the echo. */
  async fresh(_: Priority, { stream, consumer, withAllConsumers }: FreshScope): Promise<ReadonlySet<ServerName>> {
    if (consumer !== undefined) await this.#readCrowded(consumerPlace(consumer), 'read');
    if (stream !== undefined) return (await this.#read([stream])).answered;
    await this.#list();
    if (this.fitsOneRequest && !this.#echo.isStored) await this.configuration();
    else if (this.fitsOneRequest && withAllConsumers) {
      const all = [...(this.#deps.facts()?.streams ?? [])].flatMap(([name, one]) => (hasConsumers(one) ? [name] : []));
      for (const batch of batches(all, consumerListsPerSecond, () => 1)) await this.#reader.consumers(batch);
    }
    return this.#confirm('account');
  }

  async #read(streams: readonly StreamName[]) {
    const leaders = await this.#reader.infos(streams);
    const known = this.#deps.facts()?.streams;
    const consumers = await this.#reader.consumers(
      streams.filter((name) => hasConsumers(known?.get(name)) && !this.#isCrowded(name)),
    );
    const alive = await this.#confirm('account');
    // A leader that runs but has not answered for its stream must not count.
    const mute = streams.flatMap((name) => known?.get(name)?.report?.detail.group?.leader ?? []);
    const answered = [...alive, ...consumers.leaders].filter((name) => !mute.includes(name));
    return { answered: new Set([...answered, ...leaders]), cost: apiCost(this.#deps.budget, consumers) };
  }

  /** Up to one page of them, a stream's consumers are read whenever the stream is. */
  #isCrowded(stream: StreamName): boolean {
    return (this.#deps.facts()?.streams.get(stream)?.report?.detail.state.consumers ?? 0) > consumersPerPage;
  }

  /** What `#read` leaves out. */
  async #readCrowded(shown: Omit<ShownConsumers, 'count'>, how: 'read' | 'poll'): Promise<PollCost> {
    const { budget, lookups, facts } = this.#deps;
    const { name } = streamPlace(shown.stream);
    if (!this.#isCrowded(name) || !hasConsumers(facts()?.streams.get(name))) return 0;
    const cost = shown.name === undefined ? null : await lookups[how]({ ...shown, count: 1 });
    if (cost !== null) return cost;
    const mayRead = how === 'read' || this.#echo.mayRead(name, 'consumers');
    return mayRead ? apiCost(budget, await this.#reader.consumers([name])) : 0;
  }

  #listCostOf({ consumers }: ListedStream): PollCost {
    return apiCost(this.#deps.budget, consumerTraffic([consumers?.items.size ?? 0], this.#echo.consumerBytes));
  }

  /** The API does not say which servers a read covers, so a round of the liveness poll stands for it. */
  async #confirm(request: RequestKind): Promise<ReadonlySet<ServerName>> {
    return (await this.#deps.round({ ...liveness(false), request })).answered;
  }

  #readConsumers(isDue: (stream: ListedStream) => boolean): Promise<void> {
    for (const [name, stream] of this.#deps.facts()?.streams ?? [])
      if (hasConsumers(stream) && isDue(stream)) this.#due.add(name);
    this.#sweep ??= this.#sweepConsumers().finally(() => (this.#sweep = null));
    return this.#sweep;
  }

  async #sweepConsumers(): Promise<void> {
    const { clock, signal, budget, facts } = this.#deps;
    while (this.#due.size > 0 && !signal.aborted && facts()?.failure === null) {
      const batch = this.#echo.toSweep([...this.#due].slice(0, consumerListsPerSecond));
      if (batch.length === 0) {
        await sleep(clock, 1000, signal);
        continue;
      }
      const begun = clock.now();
      const counts = () =>
        batch.reduce((sum, name) => sum + (facts()?.streams.get(name)?.consumers?.items.size ?? 0), 0);
      const isFirst = counts() === 0;
      const traffic = await this.#reader.consumers(batch);
      if (traffic.bytes > 0) this.#echo.consumerBytes = traffic.bytes / Math.max(1, counts());
      for (const name of batch) this.#due.delete(name);
      const paidIn = isFirst ? 0 : apiCost(budget, traffic) / budget.share;
      const pause = Math.max(paidIn, (traffic.requests * 1000) / consumerListsPerSecond);
      await sleep(clock, Math.max(0, begun + pause - clock.now()), signal);
    }
  }

  #nextInTurn(): readonly StreamName[] {
    const names = [...(this.#deps.facts()?.streams.keys() ?? [])];
    const from = this.#turn < names.length ? this.#turn : 0;
    this.#turn = from + maxSingleReads;
    return names.slice(from, this.#turn);
  }
}

/** A list would wait 4 s for the consumers of a missing stream. */
function hasConsumers(stream: ListedStream | undefined): boolean {
  return stream?.missing === null && !stream.consumers?.isDenied && (stream.report?.detail.state.consumers ?? 0) > 0;
}

function areConsumersInDoubt({ consumers, report }: ListedStream, electedBy: number): boolean {
  if (consumers === null || consumers.askedAt < electedBy) return true;
  const { items } = consumers;
  return items.size !== report?.detail.state.consumers || [...items.values()].some(({ missing }) => missing !== null);
}

const namesIn = ({ streams }: ShownStreams) => streams.map((stream) => streamPlace(stream).name);
