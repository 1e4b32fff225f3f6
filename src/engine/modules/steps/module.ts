import type { RunStart } from '#contract/features/runs.ts';
import type { Asker } from '#domain/actions/commands/command.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { bulkCommand } from '#domain/actions/bulk/bulk.ts';
import type { AnyStep } from '#domain/actions/steps/run-steps.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { phaseOfRun, type RunHead } from '#domain/runs/run.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { Sequence } from './sequence.ts';

/** Bulk actions and moves of leaders or replicas: confirmed actions that run in order. */
export class StepsModule implements EngineModule {
  constructor(private readonly context: ModuleContext) {}

  readonly operations: Partial<OpHandlers> = {
    startBulk: ({ action, streams, resumes }, { page }) => {
      const steps = streams.map(({ stream, ...confirmed }) => ({ command: bulkCommand(action, stream), ...confirmed }));
      const [account = null, other] = new Set(streams.map(({ stream }) => streamPlace(stream).account));
      return this.#start({ task: action, account: other === undefined ? account : null }, steps, page, resumes);
    },
    spreadReplicas: ({ moves }, { page }) => {
      const steps = moves.map((move) => ({ command: { kind: 'streamMove', ...move } as const }));
      return this.#start({ task: { kind: 'spread' }, account: null }, steps, page, null);
    },
    moveLeaders: ({ server, steps }, { page }) =>
      this.#start({ task: { kind: 'leaders', server }, account: null }, steps, page, null),
  };

  async #start(
    { task, account }: Pick<RunHead, 'task' | 'account'>,
    steps: readonly AnyStep[],
    page: QueryingPage,
    resumes: string | null,
  ): Promise<Result<RunStart, OpError>> {
    const { modules, clock } = this.context;
    if ((await modules.get(ActionsModule).commands()) === null) return notAvailable;
    const runs = modules.get(RunsModule);
    const asker: Asker = page.service ?? {};
    const { person = null, tenant } = asker;
    const head = {
      task,
      account: tenant?.account ?? account,
      person,
      byTenant: tenant !== undefined,
      startedAt: clock.now(),
    };
    const resumable = tenant ? runs.siblingsOf(head) : [...runs.rows.values()];
    const earlier = resumable.find((run) => run.id === resumes && run.task.kind === task.kind) ?? runs.find(task);
    if (earlier && (earlier.state === 'replaced' || phaseOfRun(earlier) === 'active')) return ok(err('taken'));
    if (!runs.hasRoomFor(head)) return ok(err('tooMany'));
    runs.replace(earlier?.id);
    return ok(ok(runs.start(head, new Sequence(this.context, asker, steps).runner)));
  }
}
