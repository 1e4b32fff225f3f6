import type { Collector } from '../../../collect/collector';
import type { CommandDeps } from '../../../commands/deps';
import type { AccountId } from '../../../domain/base/ids';
import type { Identity } from '../../../domain/session/access/identity';
import type { Transport } from '../../../transport/transport';
import type { EngineDeps } from '../../deps';
import type { ConnectRequest } from '../../protocol';
import type { ModelHost } from '../../session/model-host';
import type { SessionHistory } from '../../session-history';
import { actorOf, type Audit } from '../audit/audit';

/** The parts of a session that its commands use. */
export interface CommandSources extends Pick<CommandDeps, 'transport' | 'tenant' | 'exclusively' | 'streaming'> {
  readonly engine: EngineDeps;
  readonly request: ConnectRequest;
  readonly collector: Collector;
  readonly host: ModelHost;
  readonly history: SessionHistory;
  readonly identity: () => Identity | null;
  readonly clusterName: () => string;
  readonly audit: () => Audit | null;
  /** An account's own connection has come, or gone (`null`). */
  readonly onAttach: (account: AccountId, own: Transport | null) => void;
}

export function commandDeps(parts: CommandSources): CommandDeps {
  const { engine, transport, tenant, exclusively, request, collector, host, history, identity } = parts;
  return {
    ...{ transport, tenant, exclusively, clock: engine.clock, streaming: parts.streaming },
    permissions: () => identity()?.permissions ?? null,
    account: () => identity()?.account ?? null,
    dial: ({ urls, credentials, inboxPrefix }, signal) =>
      engine.connectTransport(
        { urls: urls.length === 0 ? request.urls : urls, credentials, inboxPrefix },
        engine.clock,
        signal,
      ),
    attach: (account, own) => {
      parts.onAttach(account.id, own);
      return collector.attachAccount(account, own);
    },
    audit: {
      // An observer may publish nothing.
      target: identity()?.role === 'observer' ? null : (request.audit ?? null),
      cluster: parts.clusterName,
      actor: () => actorOf(identity()),
      entries: () => parts.audit()?.certain ?? [],
      keep: async (entry) => parts.audit()?.keep(entry),
    },
    model: () => host.model,
    earlierEvacuation: () => history.earlierEvacuation,
    leaderHistory: (domain) => history.leaderships.rows.get(domain),
    isReadOnly: () => identity()?.role === 'observer',
    apiPrefix: (account, domain) => collector.apiRoute(account, domain)?.prefix ?? null,
    read: async (reading) => {
      const answered =
        reading.kind === 'meta'
          ? (await collector.freshSummary()).answered
          : await collector.freshAccount(reading.account);
      host.flush();
      return answered;
    },
  };
}
