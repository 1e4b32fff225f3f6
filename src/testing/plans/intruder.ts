/** Another person, who does one ordinary thing to a case's stream after its plan was made. */
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { isHandover, keysOf, topics, victim, type Intrusion, type Settings } from './case.ts';
import { originOf } from './edits.ts';
import type { Faults } from './faults.ts';
import { planHandover } from './handovers.ts';
import type { Oracle } from './oracle.ts';
import { readAtRest, stage, type Staged } from './stage.ts';
import { streamNotFound, type OpenConclave, type PlanWorld } from './world.ts';

interface Info {
  readonly config: Settings;
}

const purgedBelow = 12;
const edit = { max_msg_size: 500_000 };

export class Intruder {
  #requests = 0;
  #ownRun: Promise<unknown> | undefined;

  /** `staged` is kept as the intruder leaves it, so that the judge asks only what Conclave has done to that. */
  constructor(
    private readonly world: PlanWorld,
    private readonly oracle: Oracle,
    private readonly conclave: OpenConclave,
    private readonly faults: Faults,
    public staged: Staged,
  ) {}

  async beforeConfirmation(): Promise<void> {
    const { case: one, before } = this.staged;
    if (one.intrusion?.afterRequests !== 0 || !(await this.#act(one.intrusion))) return;
    const now =
      this.#ownRun || one.intrusion.act === 'damage' ? before : await readAtRest(this.oracle, this.staged.case);
    const removed = before.ids.filter((id) => !now.ids.includes(id)).length;
    // A deletion is confirmed for the stream, with whatever arrives later.
    const { length } = one.wish.kind === 'streamDelete' ? one.messages : this.staged.application.ledger.published;
    this.staged = { ...this.staged, before: now, firstOfTraffic: length, intruded: { removed, ...this.#damaged() } };
  }

  /** Conclave gets the response to its request only afterwards. */
  async afterRequest(subject: string): Promise<void> {
    const { name, intrusion } = this.staged.case;
    if (!subject.includes(name) || ++this.#requests !== intrusion?.afterRequests) return;
    const { length } = this.staged.before.ids;
    if (await this.#act(intrusion))
      this.staged = {
        ...this.staged,
        intruded: { removed: length - this.staged.before.ids.length, ...this.#damaged() },
      };
  }

  #damaged() {
    return this.staged.case.intrusion?.act === 'damage' && { damagedOn: victim };
  }

  /** Waits for a run that it has started. */
  async finish(): Promise<Staged> {
    await this.#ownRun;
    return this.staged;
  }

  /** Resolves with whether the servers did it: a run may have closed or deleted the stream. */
  async #act({ act, afterRequests }: Intrusion): Promise<boolean> {
    const { world, staged } = this;
    const { case: one, application, before } = staged;
    const ask = <Reply>(what: string, body?: object) =>
      world.api<Reply>(`STREAM.${what}.${one.name}`, body).catch(() => null);
    switch (act) {
      case 'write': {
        const written = [];
        for (const topic of [...topics, ...topics]) written.push(await application.publish(topic));
        return written.includes(true);
      }
      case 'purge': {
        if ((await ask('PURGE', { seq: purgedBelow })) === null) return false;
        const { published } = application.ledger;
        const ids = before.ids.filter((id) => (published[id]!.seq ?? 0) >= purgedBelow);
        this.staged = { ...staged, before: { ...before, ids } };
        // A copy may still have them, but nobody is owed them.
        if (afterRequests > 0)
          for (const id of before.ids.filter((old) => !ids.includes(old)))
            published[id] = { ...published[id]!, seq: null };
        return true;
      }
      case 'edit': {
        const info = await ask<Info>('INFO');
        if (info === null) return false;
        // While the peers change, the servers may carry out an update without responding.
        const edited = (await ask<Info>('UPDATE', { ...info.config, ...edit })) ?? (await ask<Info>('INFO'));
        if (edited?.config?.['max_msg_size'] !== edit.max_msg_size) return false;
        // Another stream that takes over is not the one that was edited.
        const isLeft = isHandover(one.wish) && (one.wish.kind !== 'streamConvert' || one.wish.isRenamed);
        if (!isLeft) this.staged = { ...staged, case: { ...one, settings: { ...one.settings, ...edit } } };
        return true;
      }
      case 'moveLeader':
        return (await ask('LEADER.STEPDOWN')) !== null;
      case 'recreate': {
        // While the peers change, the servers may carry out a deletion without responding.
        if ((await ask('DELETE')) === null && isHandover(one.wish)) return false;
        await world.insist(`STREAM.DELETE.${one.name}`, undefined, streamNotFound);
        await world.insist(`STREAM.DELETE.${originOf(one.name)}`, undefined, streamNotFound);
        const isGone = async () => (await this.oracle.replicas(one.name)).length === 0;
        await waitFor(isGone, { what: `the end of ${one.name}` });
        this.staged = await stage(world, this.oracle, one);
        return true;
      }
      case 'damage':
        await this.faults.damage(one.name);
        return true;
      case 'startRun':
        return (await this.#convert()) || this.#verify();
    }
  }

  /** To the other storage. A conversion has its stream to itself, and waits for the outstanding acknowledgements. */
  async #convert(): Promise<boolean> {
    const { world, conclave } = this;
    const { case: one } = this.staged;
    const isBefore = one.intrusion?.afterRequests === 0;
    if (!isBefore || one.retention !== 'limits' || !isAtLeast(world.cluster.version, 2, 12)) return false;
    const storage = one.storage === 'file' ? 'memory' : 'file';
    const change = { storage, retention: one.retention, num_replicas: one.members.length } as const;
    const { plan, run } = await planHandover(world, conclave, one, { kind: 'streamConvert', change, isRenamed: false });
    if (plan.permit.kind === 'refused') return false;
    const handovers = conclave.page.watch('handovers');
    this.#ownRun = run().then(({ outcome }) => {
      if (outcome.kind !== 'verified') return;
      const intruded = { removed: 0, hasConverted: true } as const;
      this.staged = { ...this.staged, case: { ...one, storage }, intruded };
    });
    const isStarted = () => handovers.rows().some(({ stream }) => stream === keysOf(one.name).stream);
    await Promise.race([this.#ownRun, waitFor(isStarted, { what: `the conversion of ${one.name}` })]);
    handovers.end();
    return true;
  }

  async #verify(): Promise<boolean> {
    await this.conclave.client();
    const streams = [keysOf(this.staged.case.name).stream];
    const started = await this.conclave.page.call('verifyReplicas', { streams, movesLeaders: true, resumes: null });
    return started.ok && started.value.ok;
  }
}
