/** One case on real servers, with the truth about its messages. */
import type { Shift } from '#testing/workloads/shift.ts';
import type { Deployment } from './deployment.ts';
import {
  bodySize,
  copierConfig,
  rate,
  subjectOf,
  upstreamConfig,
  upstreamName,
  type FlowCase,
  type FlowSite,
} from './flow-cases.ts';

/** Of the messages that one upstream accepted for the link. */
export interface TrueCounts {
  readonly copied: number;
  readonly skipped: number;
  readonly waiting: number;
  readonly twice: number;
  /** How often the link delivered a message that it had delivered before. */
  readonly repeated: number;
  /** The link has copied a later message than all that wait, so it has left those behind and is not stalled. */
  readonly hasMovedOn: boolean;
}

export class Flow {
  /** The sequence of each accepted message that the link should take, by its id. 0 for an upstream that was deleted. */
  readonly #accepted = new Map<FlowSite, Map<string, number>>();
  /** By how each id came: through the link, or directly. */
  readonly #stored = { copied: new Set<string>(), direct: new Set<string>() };
  /** The id of each message that came through the link again. */
  readonly #repeated: string[] = [];
  #sent = 0;

  constructor(
    private readonly deployment: Deployment,
    readonly one: FlowCase,
  ) {}

  async create(): Promise<void> {
    const { one, deployment } = this;
    for (const site of one.from) await this.#createUpstream(site);
    const client = await deployment.clientAt(one.to, one.account);
    client.subscribe(`stored.${one.name}.>`, {
      callback: (_, { data, headers }) => {
        const isCopied = one.kind === 'mirror' || headers?.has('Nats-Stream-Source');
        const id = new TextDecoder().decode(data.subarray(0, 40)).trim();
        if (isCopied && this.#stored.copied.has(id)) this.#repeated.push(id);
        this.#stored[isCopied ? 'copied' : 'direct'].add(id);
      },
    });
    await client.flush();
    await deployment.api(one.to, one.account, `STREAM.CREATE.${one.name}`, copierConfig(one));
  }

  publishIn(shift: Shift): void {
    for (const site of this.one.from) shift.repeat(1000 / rate, () => this.#publish(site));
    if (this.one.extra !== 'publishers') return;
    shift.repeat(1000, async () =>
      (await this.deployment.clientAt(this.one.to, this.one.account)).publish(`${subjectOf(this.one, 'own')}.x`, 'own'),
    );
  }

  async recreateUpstream(): Promise<void> {
    const site = this.one.from[0]!;
    await this.deployment.api(site, 'APP', `STREAM.DELETE.${upstreamName(this.one, site)}`);
    const accepted = this.#accepted.get(site)!;
    for (const id of accepted.keys()) accepted.set(id, 0);
    await this.#createUpstream(site);
  }

  /** Call at rest. */
  async countAt(site: FlowSite): Promise<TrueCounts> {
    const info = await this.deployment.api(site, 'APP', `STREAM.INFO.${upstreamName(this.one, site)}`);
    const { first_seq: first, messages } = info['state'] as { first_seq: number; messages: number };
    const { copied, direct } = this.#stored;
    const accepted = [...(this.#accepted.get(site) ?? [])];
    const missing = accepted.filter(([id]) => !copied.has(id));
    const held = missing.map(([, sequence]) => sequence).filter((sequence) => messages > 0 && sequence >= first);
    const waiting = held.length;
    return {
      copied: [...copied].filter((id) => id.startsWith(site)).length,
      skipped: missing.length - waiting,
      waiting,
      hasMovedOn: accepted.some(([id, sequence]) => copied.has(id) && sequence > Math.max(...held)),
      repeated: this.#repeated.filter((id) => id.startsWith(site)).length,
      twice: accepted.filter(([id]) => copied.has(id) && direct.has(id)).length,
    };
  }

  async #createUpstream(site: FlowSite): Promise<void> {
    this.#accepted.set(site, this.#accepted.get(site) ?? new Map<string, number>());
    await this.deployment.api(
      site,
      'APP',
      `STREAM.CREATE.${upstreamName(this.one, site)}`,
      upstreamConfig(this.one, site),
    );
  }

  async #publish(site: FlowSite): Promise<void> {
    const { one } = this;
    const id = `${site} ${(this.#sent += 1)}`;
    const isOdd = Math.floor(this.#sent / one.from.length) % 2 === 1;
    const client = await this.deployment.clientAt(site);
    const subject = `${subjectOf(one, site)}.${isOdd ? 'odd' : 'even'}`;
    // A stream with overlapping subjects answers too. A frozen server answers when it has been thawed.
    const replies = await client.requestMany(subject, id.padEnd(bodySize(one)), { maxWait: 120_000 });
    try {
      for await (const reply of replies) {
        const { stream, seq } = reply.json<{ stream?: string; seq: number }>();
        if (stream === one.name) continue;
        if (seq > 0 && (isOdd || !one.isFiltered)) this.#accepted.get(site)!.set(id, seq);
        break;
      }
    } catch {
      // Nothing listens while the upstream is being created again.
    }
  }
}
