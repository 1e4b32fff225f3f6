import { serverName } from '../../../domain/base/ids';
import { phaseOfRun, type RunTask } from '../../../domain/runs/run';
import { ok } from '../../../lib/result';
import type { OpHandlers } from '../../serving/op-server';
import type { EngineModule, ModuleContext } from '../../session/module';
import { DiagnosisModule } from '../diagnosis/module';
import { RunsModule } from '../runs/module';

/** A person takes the steps of a maintenance. Its page notes them here, so that anybody can continue or cancel it. */
export class MaintenanceModule implements EngineModule {
  constructor(private readonly context: ModuleContext) {}

  readonly operations: Partial<OpHandlers> = {
    noteMaintenance: ({ id, server, search, progress }, { page }) => {
      const { modules, clock, onChange } = this.context;
      const runs = modules.get(RunsModule);
      const task = { kind: 'maintenance', server, search } as const;
      const known = runs.find(task);
      const state = progress.done < progress.of ? 'waiting' : 'done';
      const last = runs.rows.get(id ?? '');
      // The address of a maintenance that is over starts none.
      if ((last && phaseOfRun(last) === 'over') || (!known && state === 'done')) return ok(id);
      const { person = page.service?.person ?? null, startedAt = clock.now() } = known ?? {};
      const head = { task, account: null, person, byTenant: false, startedAt };
      const noted = runs.add(head, { status: () => ({ state, progress }), cancel: () => this.cancel(task) }, known?.id);
      onChange();
      return ok(noted);
    },
  };

  /** Ends the mute of its server, and the move of that server's leaders. */
  async cancel({ search }: Extract<RunTask, { kind: 'maintenance' }>): Promise<void> {
    const server = serverName(search['prepared'] ?? '');
    const runs = this.context.modules.get(RunsModule);
    if (server === '') return;
    await runs.control(runs.find({ kind: 'leaders', server })?.id ?? '', 'cancel', undefined);
    await this.context.modules.get(DiagnosisModule).planStop({ server, mute: null }, null);
  }
}
