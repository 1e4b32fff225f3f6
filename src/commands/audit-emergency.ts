import { auditOutageOf } from '#domain/actions/audit/outage.ts';
import type { ConfirmedPlan, Plan } from '#domain/actions/commands/command.ts';
import { auditSubject } from '#domain/session/installation/audit-target.ts';
import type { PipelineDeps } from './deps.ts';

/** Adds why a required audit stream would stop the plan. That stream is in another account than any tenant's. */
export function withAuditOutage(deps: PipelineDeps, plan: Plan): Plan {
  const { audit } = deps;
  if (audit.target?.policy !== 'required' || isTenant(deps)) return plan;
  const model = deps.model();
  const auditOutage = model && auditOutageOf(model, auditSubject(audit.target, audit.actor().user), audit.entries());
  return auditOutage === null ? plan : { ...plan, auditOutage };
}

/** The pipeline for a plan and whatever cleans up after it. The service's guard has checked the person's role. */
export function asConfirmed<Deps extends PipelineDeps>(deps: Deps, { emergency }: ConfirmedPlan): Deps {
  return emergency && !isTenant(deps) ? { ...deps, audit: { ...deps.audit, isEmergency: true } } : deps;
}

function isTenant({ tenant, audit }: PipelineDeps): boolean {
  return (tenant ?? audit.actor().tenant) !== undefined;
}
