import { personOf, type EvacuationRequest, type EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { RunStatus } from '#domain/runs/run.ts';
import { ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';

export class EvacuationModule implements EngineModule {
  /** Left unfinished when the service last stopped. Nothing drives it. */
  earlier: EvacuationRun | null = null;
  /** The evacuation that is listed as a run. */
  #listed: { run: EvacuationRun } | null = null;
  readonly #actions: ActionsModule;

  constructor(private readonly context: ModuleContext) {
    this.#actions = context.modules.get(ActionsModule);
  }

  get run(): EvacuationRun | null {
    return this.#actions.loaded?.evacuation.run ?? this.earlier;
  }

  readonly topics: TopicReaders = { evacuation: () => atMostOne(this.run) };

  readonly operations: Partial<OpHandlers> = {
    evacuate: (request, { page }) => this.#ask(request, page.service?.person),
  };

  update({ now }: ClusterModel): void {
    const { run } = this;
    if (run === null) return;
    this.context.modules.get(ActivityModule).activity.evacuation(run, now);
    if (this.#listed?.run.startedAt === run.startedAt) this.#listed.run = run;
    else this.#list((this.#listed = { run }));
  }

  #list(listed: { readonly run: EvacuationRun }): void {
    const { server, domain, pace, state, startedAt } = listed.run;
    const runs = this.context.modules.get(RunsModule);
    const task = { kind: 'evacuation', server } as const;
    const person = personOf(state) ?? runs.find(task)?.person ?? null;
    const ask = (request: EvacuationRequest) => async (by: string | undefined) => {
      const answer = await this.#ask(request, by);
      return answer.ok && answer.value === null;
    };
    runs.add(
      { task, account: null, person, byTenant: false, startedAt },
      {
        status: () => statusOf(listed.run, this.context.model()),
        pause: pace === 'paced' ? ask({ kind: 'pause' }) : undefined,
        cancel: ask({ kind: 'cancel', server, domain }),
      },
    );
  }

  #ask(request: EvacuationRequest, person: string | undefined) {
    return this.#actions.use(async ({ evacuation }) => {
      const refusal = await evacuation.ask(request, person, this.earlier);
      this.context.onChange();
      return ok(refusal);
    });
  }
}

function statusOf({ state, streams, server }: EvacuationRun, model: ClusterModel): RunStatus {
  const left = streams.filter((key) => model.streams.get(key)?.replicas.some((one) => one.server === server));
  const progress = { done: streams.length - left.length, of: streams.length };
  if (state.kind === 'paused' && state.interrupted !== undefined) return { state: 'interrupted', progress };
  return { state: state.kind === 'ended' ? 'done' : state.kind, progress };
}
