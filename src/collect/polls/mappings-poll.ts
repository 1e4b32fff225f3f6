import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { AccountMappings } from '#domain/replies/accounts.ts';
import { accountMappingsReply } from '#wire/accountz.ts';
import { body } from '#wire/requests.ts';
import { askServer, type ScreenPollDeps } from './screen-poll.ts';

/** Each takes a request. */
const maxAccounts = 50;

/** The subject mappings of one account, or of the first that have streams. */
export async function pollMappings(deps: ScreenPollDeps, only: AccountId | null): Promise<AccountMappings> {
  // In operator mode, only a server that uses an account has loaded it.
  const servers = new Map<AccountId, ServerName>();
  for (const { account, group } of deps.model().streams.values())
    if (group.leadership.kind === 'led' && (only ?? account) === account) servers.set(account, group.leadership.by);
  const reads = [...servers].slice(0, maxAccounts).map(async ([account, server]) => {
    const reply = await askServer(deps, server, accountMappingsReply, body({ account }));
    return reply.ok ? [{ account, mappings: reply.value }] : [];
  });
  return (await Promise.all(reads)).flat();
}
