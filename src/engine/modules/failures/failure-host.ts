import type { FailureHost } from '#commands/deps.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { UsageModule } from '#engine/modules/usage/module.ts';

/** What the commands need from the session's other modules to work on failed messages. */
export function failureHost({ modules, onChange, onError }: ModuleContext, isRestored: () => boolean): FailureHost {
  const runs = modules.get(RunsModule);
  return {
    ledger: modules.get(ActivityModule).failures,
    isRestored,
    copiesOf: (stream, model) => {
      const links = modules.get(BalancesModule).book.copies.of(stream, model);
      return [...new Set(links.filter(({ upstream }) => upstream === stream).map((link) => link.stream))];
    },
    subscribersOf: async (account, subject) => {
      const listed = await modules.get(UsageModule).finder.clients({ ...allOpenConnections, account, subject });
      return listed.ok && !listed.value.isCut ? listed.value.clients : null;
    },
    runs: () => runs.rows,
    hasRoomFor: (head) => runs.hasRoomFor(head),
    listRun: (head, driver, id) => void runs.add(head, driver, id),
    onChange,
    onError,
  };
}
