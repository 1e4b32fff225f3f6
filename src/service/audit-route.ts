import { AccountConnections } from '#commands/account-connections.ts';
import { openEntry } from '#commands/audit/operation-entry.ts';
import type { AuditRule } from '#contract/audit-rule.ts';
import { ruleOf } from '#contract/contract.ts';
import type { routesContract } from '#contract/features/routes.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Person } from '#domain/session/access/roles.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';

/** How often an entry looks for the session that it waits for (ms). */
const sessionCheck: DurationMs = 1000;

/**
 * Records what a person has done over HTTP. That also works while the service is read-only, and before it has reached the
 * cluster: the entry then waits in memory.
 */
export function auditRoute<Name extends 'manageWalls' | 'testWebhook' | 'transferFiles'>(
  holder: SessionHolder,
  { name: person, account: tenant }: Person,
  name: Name,
  args: (typeof routesContract)[Name]['audit'] extends AuditRule<infer Args, null> ? Args : never,
): void {
  const rule = ruleOf(name).audit;
  const operation = typeof rule === 'object' && rule.entry(args, { service: null });
  if (!operation) return;
  const { clock } = holder.engine;
  const at = clock.now();
  const record = () => {
    const deps = holder.session?.modules?.get(ActionsModule).commandDeps();
    if (!deps) {
      clock.after(sessionCheck, record);
      return;
    }
    const audit = {
      ...deps.audit,
      actor: () => ({ person, ...(tenant !== undefined && { tenant }), ...deps.audit.actor() }),
    };
    void openEntry({ ...deps, audit, senders: new AccountConnections(deps) }, operation, at).end({});
  };
  record();
}
