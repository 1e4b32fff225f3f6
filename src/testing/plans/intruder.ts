/** Another person, who does one ordinary thing to a case's stream after its plan was made. */
import { waitFor } from '#scripts/cluster/wait.ts';
import { isHandover, topics, type Intrusion, type Settings } from './case.ts';
import type { Oracle } from './oracle.ts';
import { readAtRest, stage, type Staged } from './stage.ts';
import { streamNotFound, type PlanWorld } from './world.ts';

const purgedBelow = 12;
const edit = { max_msg_size: 500_000 };

export class Intruder {
  #requests = 0;

  /** `staged` is kept as the intruder leaves it, so that the judge asks only what Conclave has done to that. */
  constructor(
    private readonly world: PlanWorld,
    private readonly oracle: Oracle,
    public staged: Staged,
  ) {}

  async beforeConfirmation(): Promise<void> {
    const { case: one, before } = this.staged;
    if (one.intrusion?.afterRequests !== 0 || !(await this.#act(one.intrusion))) return;
    const now = await readAtRest(this.oracle, this.staged.case);
    const removed = before.ids.filter((id) => !now.ids.includes(id)).length;
    // A deletion is confirmed for the stream, with whatever arrives later.
    const { length } = one.wish.kind === 'streamDelete' ? one.messages : this.staged.application.ledger.published;
    this.staged = { ...this.staged, before: now, firstOfTraffic: length, intruded: { removed } };
  }

  /** Conclave gets the response to its request only afterwards. */
  async afterRequest(subject: string): Promise<void> {
    const { name, intrusion } = this.staged.case;
    if (!subject.includes(name) || ++this.#requests !== intrusion?.afterRequests) return;
    const { length } = this.staged.before.ids;
    if (await this.#act(intrusion))
      this.staged = { ...this.staged, intruded: { removed: length - this.staged.before.ids.length } };
  }

  /** Resolves with whether the servers did it: a run may have closed or deleted the stream. */
  async #act({ act }: Intrusion): Promise<boolean> {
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
        const ids = before.ids.filter((id) => (application.ledger.published[id]!.seq ?? 0) >= purgedBelow);
        this.staged = { ...staged, before: { ...before, ids } };
        return true;
      }
      case 'edit': {
        const info = await ask<{ config: Settings }>('INFO');
        if (info === null || (await ask('UPDATE', { ...info.config, ...edit })) === null) return false;
        // Another stream that takes over is not the one that was edited.
        const isLeft = isHandover(one.wish) && (one.wish.kind !== 'streamConvert' || one.wish.isRenamed);
        if (!isLeft) this.staged = { ...staged, case: { ...one, settings: { ...one.settings, ...edit } } };
        return true;
      }
      case 'moveLeader':
        return (await ask('LEADER.STEPDOWN')) !== null;
      case 'recreate': {
        if ((await ask('DELETE')) === null) return false;
        await world.insist(`STREAM.DELETE.${one.name}`, undefined, streamNotFound);
        const isGone = async () => (await this.oracle.replicas(one.name)).length === 0;
        await waitFor(isGone, { what: `the end of ${one.name}` });
        this.staged = await stage(world, this.oracle, one);
        return true;
      }
    }
  }
}
