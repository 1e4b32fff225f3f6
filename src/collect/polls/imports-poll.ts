import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { AccountImports } from '#domain/cluster/model/upstreams.ts';
import { accountImportsReply } from '#wire/accountz.ts';
import { body } from '#wire/requests.ts';
import { askServer, type ScreenPollDeps } from './screen-poll.ts';

/** Each takes a request. */
const maxAccounts = 50;

/**
 * The services that these accounts import. Each is asked of a server that uses it, because in operator mode no other has loaded
 * it. An account keeps its `known` imports if there is no reply.
 */
export async function pollImports(
  deps: ScreenPollDeps,
  servers: ReadonlyMap<AccountId, ServerName>,
  known: AccountImports,
): Promise<AccountImports> {
  const reads = [...servers].slice(0, maxAccounts).map(async ([account, server]) => {
    const reply = await askServer(deps, server, accountImportsReply, body({ account }));
    const imports = reply.ok ? reply.value : known.get(account);
    return imports === undefined ? [] : [[account, imports] as const];
  });
  return new Map((await Promise.all(reads)).flat());
}
