/** Kills servers at the moments that a round's fault asks for. */
import { setTimeout as sleep } from 'node:timers/promises';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { tagsOf, victim } from './case.ts';
import { damageReplicas } from './damage.ts';
import type { Kill } from './evidence.ts';
import type { Round } from './rounds.ts';
import { survivor, type PlanWorld } from './world.ts';

export class Faults {
  kill: Kill | null = null;
  /** The cases that have neither come to their first request nor ended. */
  readonly #awaited: Set<string>;
  #startCountdown = () => {};
  readonly #countdown = new Promise<void>((resolve) => (this.#startCountdown = resolve));

  readonly #damage = Promise.withResolvers<null>();
  readonly #toDamage: string[] = [];

  constructor(
    private readonly world: PlanWorld,
    private readonly round: Round,
  ) {
    this.#awaited = new Set(round.cases.map(({ name }) => name));
  }

  /**
   * The set-up updates each stream, and a server of 2.11 that crashes before its next meta snapshot deletes the streams
   * that were updated. A server takes a snapshot when it becomes the meta leader.
   */
  async afterSetUp(): Promise<void> {
    const { cluster } = this.world;
    if (this.round.fault === 'none' || !cluster.version.startsWith('2.11.')) return;
    for (const preferred of [survivor, 'n3', victim, await cluster.waitForMetaLeader()])
      await this.#stepDownUntil((leader) => leader === preferred, { placement: { preferred } });
  }

  async beforePlans(): Promise<void> {
    const { fault } = this.round;
    if (fault === 'outage') await this.#startStuckMoves();
    if (fault === 'outage' || fault === 'death') await this.#kill([victim]);
    if (fault === 'noQuorum') await this.#breakQuorum();
  }

  /** Holds a case's first request, so that it is sent its head start before the crash. */
  async beforeChange(subject: string): Promise<void> {
    const one = this.round.cases.find(({ name }) => subject.includes(name));
    if (this.round.fault !== 'crash' || one === undefined || !this.#awaited.has(one.name)) return;
    this.stopAwaiting(one.name);
    await this.#countdown;
    await sleep(this.round.longestHeadStart - one.headStart);
  }

  /** One restart damages the streams of all cases, once each has come to its intrusion or ended. */
  damage(name: string): Promise<null> {
    this.#toDamage.push(name);
    this.stopAwaiting(name);
    return this.#damage.promise;
  }

  stopAwaiting(name: string): void {
    this.#awaited.delete(name);
    if (this.#awaited.size === 0) this.#startCountdown();
  }

  /** Resolves once the servers that return are running again. */
  async during(outcomes: Promise<unknown>): Promise<void> {
    const { fault, downFor, longestHeadStart } = this.round;
    if (fault === 'damage') {
      await this.#countdown;
      const at = Date.now();
      await damageReplicas(this.world, this.#toDamage);
      this.kill = { servers: [victim], at, backAt: Date.now() };
      this.#damage.resolve(null);
      return;
    }
    if (fault === 'crash') {
      await this.#countdown;
      await sleep(longestHeadStart + 2);
      await this.#kill([victim]);
      await sleep(downFor);
    } else await outcomes;
    if (this.kill === null || fault === 'death') return;
    this.kill = { ...this.kill, backAt: Date.now() };
    for (const server of this.kill.servers) await this.world.cluster.start(server);
  }

  async #kill(servers: readonly string[]): Promise<void> {
    this.kill = { servers, at: Date.now(), backAt: null };
    await Promise.all(servers.map((server) => this.world.cluster.kill(server)));
  }

  /** Servers refuse a rescue while they remember a leader. */
  async #breakQuorum(): Promise<void> {
    await this.#kill([victim, 'n3']);
    for (const server of [survivor, 'n2']) {
      const hasForgotten = async () => {
        const jsz = (await this.world.cluster.monitor(server, '/jsz')) as { meta_cluster?: { leader?: string } };
        return !jsz.meta_cluster?.leader;
      };
      await waitFor(hasForgotten, { what: `no meta leader on ${server}`, timeoutMs: 60_000, intervalMs: 500 });
    }
  }

  /** The meta leader still takes a frozen server for a target, and a move to it does not end. */
  async #startStuckMoves(): Promise<void> {
    const { cluster } = this.world;
    await this.#stepDownUntil((leader) => leader !== victim);
    await cluster.freeze(victim);
    const moved = this.round.cases.filter(({ wish }) => wish.kind === 'streamCancelMove');
    await Promise.all(
      moved.map(({ name, members }) =>
        this.#ask(`ACCOUNT.STREAM.MOVE.APP.${name}`, { server: members[0], tags: tagsOf(victim) }),
      ),
    );
  }

  async #stepDownUntil(isWanted: (leader: string) => boolean, body?: object): Promise<void> {
    const isDone = async () => {
      if (isWanted(await this.world.cluster.waitForMetaLeader())) return true;
      await this.#ask('META.LEADER.STEPDOWN', body);
      return false;
    };
    await waitFor(isDone, { what: 'another meta leader', intervalMs: 500, timeoutMs: 60_000 });
  }

  #ask(what: string, body?: object): Promise<unknown> {
    const { cluster } = this.world;
    return request(cluster.server(survivor).clientPort, cluster.logins.admin, `$JS.API.${what}`, body);
  }
}
