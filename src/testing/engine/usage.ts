import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import type { ClientList, ClientQuery } from '#domain/cluster/model/client-list.ts';
import type { Result } from '#lib/result.ts';
import type { TestPage } from './test-page.ts';

export async function readClients(page: TestPage, query: ClientQuery): Promise<ClientList> {
  return valueOf(valueOf(await page.call('clients', query)));
}

export async function readAccounts(page: TestPage): Promise<AccountList> {
  return valueOf(valueOf(await page.call('accounts', null)));
}

function valueOf<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(`the poll failed: ${JSON.stringify(result.error)}`);
  return result.value;
}
