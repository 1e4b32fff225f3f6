import type { ActingTenant } from '#domain/actions/commands/command.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { PipelineDeps } from './deps.ts';

/**
 * Gives each tenant a session's pipeline as if its account were alone in the cluster: no plan, refusal or outcome
 * depends on another account, no other account's API is reached, and its changes of peers hold up only each other.
 */
export function tenantPipelines<Deps extends PipelineDeps>(whole: Deps): (tenant: ActingTenant | undefined) => Deps {
  const changing = new Set<AccountId>();
  return (tenant) => {
    if (tenant === undefined) return whole;
    const { account } = tenant;
    return {
      ...whole,
      audit: { ...whole.audit, actor: () => ({ tenant: account, ...whole.audit.actor() }) },
      model: () => {
        const [own, all] = [tenant.model(), whole.model()];
        // A tenant's model lacks the rounds that are polled on demand, such as the one just before sending.
        return own && all && { ...own, rounds: all.rounds };
      },
      apiPrefix: (asked, domain) => (asked === account ? whole.apiPrefix(account, domain) : null),
      exclusively: async (run) => {
        if (changing.has(account)) return null;
        changing.add(account);
        try {
          return await run();
        } finally {
          changing.delete(account);
        }
      },
    };
  };
}
