import * as v from 'valibot';
import type { AccountId } from '#domain/base/ids.ts';
import type { AccountList } from '#domain/cluster/model/account-usage.ts';
import { conclaveClientName, type ClientList, type ClientQuery } from '#domain/cluster/model/client-list.ts';
import type { PollFailure } from '#domain/cluster/model/server-poll.ts';
import type { AccountMappings } from '#domain/replies/accounts.ts';
import { mapValue, type Result } from '#lib/result.ts';
import { ofAccount, ofCluster } from '#contract/access.ts';
import { account, server, shape, text } from '#contract/arguments/fields.ts';
import { operation, typed } from '#contract/declare.ts';
import { tenantLimits } from '#contract/limits.ts';

/** Connections, and the usage and limits of accounts. The servers are polled on each call. */
export const usageContract = {
  clients: operation({
    access: ofAccount('viewer', 'read'),
    args: shape<ClientQuery>({
      state: v.picklist(['open', 'closed']),
      server: v.nullable(server),
      account: v.nullable(account),
      subject: v.nullable(text),
      withGroups: v.exactOptional(v.literal(true)),
    }),
    value: typed<Result<ClientList, PollFailure>>(),
    audit: 'readsOnly',
    isShared: true,
    tenant: {
      args: (query, own) => ({ ...query, account: own }),
      value: (poll, own) => mapValue(poll, (list) => ownClients(list, own)),
    },
  }),
  /** Not for frames: it has the addresses, paths and settings that the model leaves out. */
  rawReply: operation({
    access: ofCluster('viewer'),
    args: v.object({ server, request: v.picklist(['JSZ', 'VARZ']) }),
    value: typed<Result<string, PollFailure>>(),
    audit: 'readsOnly',
  }),
  mappings: operation({
    access: ofAccount('viewer', 'read'),
    args: v.object({ account: v.nullable(account) }),
    value: typed<AccountMappings>(),
    audit: 'readsOnly',
    isShared: true,
    tenant: { args: (_, own) => ({ account: own }), every: tenantLimits.accountsEvery },
  }),
  accounts: operation({
    access: ofAccount('viewer', 'read'),
    args: v.null(),
    value: typed<Result<AccountList, PollFailure>>(),
    audit: 'readsOnly',
    isShared: true,
    tenant: {
      every: tenantLimits.accountsEvery,
      value: (poll, own) =>
        mapValue(poll, (list) => ({ ...list, accounts: list.accounts.filter(({ id }) => id === own) })),
    },
  }),
};

/** A server's total of closed connections includes those of other accounts. */
function ownClients(list: ClientList, account: AccountId): ClientList {
  // By name, because `isOwn` is not known of the service's connections that have closed.
  const clients = list.clients.filter((client) => client.account === account && client.name !== conclaveClientName);
  return { ...list, clients, total: list.isCut ? null : clients.length };
}
