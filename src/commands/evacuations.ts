import {
  evacuationClusterOf,
  runIdOf,
  type EvacuationAlarm,
  type EvacuationRefusal,
  type EvacuationRequest,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { alarmIn } from '#domain/actions/evacuation/next-step.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { isMoving } from '#domain/actions/maintenance/decommission.ts';
import type { RunDriver } from '#domain/runs/run.ts';
import type { RunDeps } from './peer-change/peer-changes.ts';
import { RunningEvacuation } from './running-evacuation.ts';

type Target = Pick<EvacuationRun, 'server' | 'domain'>;

/** A session's evacuations, one at a time. Each has the lock on changes of peers for as long as it is busy. */
export class Evacuations {
  #latest: RunningEvacuation | null = null;
  /** Settles once the latest has given the lock back. */
  #locked: Promise<unknown> = Promise.resolve();

  constructor(private readonly deps: RunDeps) {}

  get run(): EvacuationRun | null {
    return this.#latest?.record ?? null;
  }

  /** `earlier`: the evacuation that the service left unfinished when it last stopped. */
  async ask(
    request: EvacuationRequest,
    person?: string,
    earlier: EvacuationRun | null = null,
  ): Promise<EvacuationRefusal | null> {
    if (request.kind === 'pause') {
      this.#latest?.pause(person);
      return null;
    }
    if (this.deps.isReadOnly()) return { kind: 'readOnly' };
    if (this.#latest?.runner.state === 'pausing') await this.#latest.runner.ended;
    if (this.#latest?.isBusy === false) await this.#locked;
    if (request.kind === 'start' && this.#latest?.runner.state === 'cancelling') return { kind: 'anotherRunning' };
    const refusal = request.kind === 'start' ? this.#alarm(request) : null;
    if (refusal !== null) return refusal;
    const known = this.run ?? earlier;
    const isSame = known?.server === request.server && known.domain === request.domain;
    const unfinished = isSame && known.state.kind !== 'ended' && known.state.kind !== 'cancelled' ? known : null;
    const same = unfinished && this.#latest;
    if (same?.isBusy) {
      same.goOn(request, person);
      return null;
    }
    return new Promise((resolve) => {
      const locked = this.deps.exclusively(() => {
        this.#latest = same ?? this.#list(unfinished ?? this.#newRun(request), person);
        this.#latest.goOn(request, person);
        resolve(null);
        return this.#latest.idle();
      });
      this.#locked = Promise.allSettled([this.#locked, locked]);
      void locked.finally(() => resolve({ kind: 'anotherRunning' }));
    });
  }

  #list(record: EvacuationRun, person: string | null = null): RunningEvacuation {
    const { server, domain, startedAt } = record;
    const running = new RunningEvacuation(this.deps, record);
    const driver: RunDriver = {
      status: () => running.runner.status(),
      holds: running.runner.holds,
      get pause() {
        return running.record.pace === 'paced' ? running.pause : undefined;
      },
      cancel: async (by) => (await this.ask({ kind: 'cancel', server, domain }, by)) === null,
    };
    const task = { kind: 'evacuation', server } as const;
    this.deps.listRun?.({ task, account: null, person, byTenant: false, startedAt }, driver, runIdOf(record));
    return running;
  }

  #alarm({ server, domain }: Target): EvacuationAlarm | null {
    const model = this.deps.model();
    if (model === null) return { kind: 'linkNotLive' };
    if (model.servers.get(server)?.presence.kind !== 'answering') return { kind: 'serverSilent', server };
    const cluster = evacuationClusterOf(model);
    const { rows } = evacuation(cluster, server, domain, null);
    return alarmIn(cluster, domain, new Set(rows.filter(isMoving).map(({ stream }) => stream.key)));
  }

  #newRun({ server, domain }: Target): EvacuationRun {
    const nothing = { streams: [], sent: [], failed: [], stepDowns: 0, askedAll: false };
    return { server, domain, pace: 'paced', state: { kind: 'running' }, startedAt: this.deps.clock.now(), ...nothing };
  }
}
