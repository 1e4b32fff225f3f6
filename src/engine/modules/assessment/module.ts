import { isBinding, pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { serverName } from '#domain/base/ids.ts';
import { assess } from '#domain/cluster/diagnosis/assess.ts';
import { noAssessment, type Assessment } from '#domain/cluster/model/assessment.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { ComparisonsModule } from '#engine/modules/comparisons/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';
import { VerificationModule } from '#engine/modules/verification/module.ts';

/** Gives each model what the other modules know about routes, damaged replicas, stalled upstreams and the grant to stop a server. */
export class AssessmentModule implements EngineModule {
  constructor(private readonly context: ModuleContext) {
    context.host.assessWith(() => this.#assess());
  }

  stop(): void {
    this.context.host.assessWith(() => noAssessment);
  }

  #assess(): Assessment {
    const { modules } = this.context;
    const model = this.context.model();
    const diagnosis = modules.get(DiagnosisModule);
    const assessment = assess({
      model,
      topology: diagnosis.sources?.links()?.value ?? null,
      comparisons: modules.get(ComparisonsModule).all,
      incidents: [...diagnosis.incidents.values()],
      subjectsOf: (finding) => diagnosis.subjectsOf(finding),
    });
    const servers = new Map(assessment.servers);
    const { grant } = modules.get(MaintenanceModule);
    if (grant !== undefined && isBinding(grant, model)) {
      const granted = { to: grant.holder === pageHolder ? 'page' : 'script', since: grant.since } as const;
      servers.set(grant.server, { ...servers.get(grant.server), granted });
    }
    const connected = this.context.transport.server?.name;
    if (connected) servers.set(serverName(connected), { ...servers.get(serverName(connected)), isConnected: true });
    const verifying = new Set(modules.get(VerificationModule).movingLeaders);
    return { servers, damage: assessment.damage, verifying, stalled: modules.get(BalancesModule).book.copies.stalled };
  }
}
