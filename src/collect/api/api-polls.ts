import type { AccountId, ServerName, StreamName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { ApiFacts, ListedStream } from '../../domain/cluster/facts/api-facts';
import type { PollPeriods } from '../../domain/cluster/trends/sampler';
import type { Observation, RequestKind } from '../../domain/replies/observation';
import { sleep } from '../../lib/waiting';
import type { ShownStreams, StreamSource } from '../polls/stream-source';
import type { Priority } from '../rounds/heavy-request-queue';
import { configurationPeriod, maxReplicasPerRequest, periods, placementPeriod } from '../rounds/periods';
import { liveness } from '../rounds/requests';
import type { Rounds } from '../rounds/rounds';
import { ApiReader, type ApiReaderDeps } from './api-reader';

export interface ApiPollsDeps extends ApiReaderDeps {
  readonly facts: () => ApiFacts | null;
  readonly round: Rounds['ask'];
  readonly onError: (error: unknown) => void;
}

/** Consumers take one request for each stream, and the background sends no more than this many a second. */
const consumerListsPerSecond = 20;
/** Streams that are asked for one by one at a time: those on screen, those that changed, or any while lists fail. */
const maxSingleReads = 20;

const electionTime: DurationMs = 10_000;
/** In replicas: a listed stream comes uncompressed and with its configuration. */
const streamWeight = 3;

/** How often each of this many streams is read at least, and its consumers. */
export function listedPeriods(streams: number): PollPeriods {
  const weight = streamWeight * streams;
  const sweep = (streams * 1000) / consumerListsPerSecond;
  return { streams: placementPeriod(weight), consumers: Math.max(configurationPeriod(weight), sweep) };
}

/** Reads an account's streams and consumers from its JetStream API, as `nats stream report` does. */
export class ApiPolls implements StreamSource {
  readonly #deps: ApiPollsDeps;
  readonly #reader: ApiReader;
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
    this.#reader = new ApiReader(deps);
  }

  get fitsOneRequest(): boolean {
    return this.weight <= maxReplicasPerRequest;
  }

  get weight(): number {
    return streamWeight * (this.#deps.facts()?.streams.size ?? 0);
  }

  observe(observation: Observation): void {
    if (observation.kind !== 'advisory' || !('stream' in observation.advisory)) return;
    const { stream, consumer } = observation.advisory;
    if (this.#changed.size <= maxSingleReads && this.#changed.get(stream) !== 'stream')
      this.#changed.set(stream, consumer === null ? 'stream' : 'consumers');
  }

  async placement(): Promise<DurationMs> {
    const { clock, take, onError } = this.#deps;
    const askedAt = clock.now();
    this.#changed.clear();
    const { pages, failure, workMs } = await this.#reader.streams();
    if (failure !== null) await this.#reader.infos(this.#nextInTurn());
    take({ kind: 'api', what: 'end', askedAt, at: clock.now(), pages, failure }, true);
    if (failure !== null) return 0;
    this.#readConsumers((stream) => areConsumersInDoubt(stream, this.#electedBy)).catch(onError);
    await this.#confirm('placement');
    return workMs;
  }

  /** Those that were read a moment ago, because they are new or on screen, are left out. */
  async configuration(): Promise<DurationMs> {
    const recently = this.#deps.clock.now() - periods.details;
    await this.#readConsumers(({ consumers }) => consumers === null || consumers.askedAt < recently);
    if (this.#deps.facts()?.failure === null) await this.#confirm('configuration');
    return 0;
  }

  async details({ streams }: ShownStreams): Promise<DurationMs> {
    if (streams.length === 0) return 0;
    const { requests } = await this.#read(streams.slice(0, maxSingleReads));
    // Many pages of consumers are then read less often.
    return (requests * 200) / consumerListsPerSecond;
  }

  unread(): Promise<DurationMs> {
    return Promise.resolve(0);
  }

  /** A burst of advisories waits for the next list. */
  async changed(accounts: ReadonlySet<AccountId> | null, shown: ShownStreams): Promise<boolean> {
    if (accounts === null) {
      this.#electedBy = this.#deps.clock.now() + electionTime;
      return false;
    }
    if (this.#changed.size > maxSingleReads) return true;
    const changed = [...this.#changed];
    this.#changed.clear();
    await Promise.all([
      this.#reader.infos(changed.flatMap(([name, what]) => (what === 'stream' ? [name] : []))),
      this.#reader.consumers(changed.flatMap(([name]) => (shown.streams.includes(name) ? [name] : []))),
    ]);
    return true;
  }

  async fresh(_: Priority, __: AccountId, stream?: StreamName): Promise<ReadonlySet<ServerName>> {
    if (stream !== undefined) return (await this.#read([stream])).answered;
    await this.placement();
    if (this.fitsOneRequest) await this.configuration();
    return this.#confirm('account');
  }

  async #read(streams: readonly StreamName[]) {
    const leaders = await this.#reader.infos(streams);
    const known = this.#deps.facts()?.streams;
    const consumers = await this.#reader.consumers(streams.filter((name) => hasConsumers(known?.get(name))));
    const alive = await this.#confirm('account');
    // A leader that runs but has not answered for its stream must not count.
    const mute = streams.flatMap((name) => known?.get(name)?.report?.detail.group?.leader ?? []);
    const answered = [...alive, ...consumers.leaders].filter((name) => !mute.includes(name));
    return { answered: new Set([...answered, ...leaders]), requests: consumers.requests };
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
    const { clock, signal, facts } = this.#deps;
    while (this.#due.size > 0 && !signal.aborted && facts()?.failure === null) {
      const batch = [...this.#due].slice(0, consumerListsPerSecond);
      const begun = clock.now();
      const { requests } = await this.#reader.consumers(batch);
      for (const name of batch) this.#due.delete(name);
      await sleep(clock, Math.max(0, begun + (requests * 1000) / consumerListsPerSecond - clock.now()), signal);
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
