import type { AuditedOperation } from '#domain/actions/audit/operation.ts';
import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { AccountId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { lowestVersion, parseVersion, versionsIn } from '#domain/base/version.ts';
import type { DestinationAccount } from '#domain/handovers/handover.ts';
import type { DomainFacts } from '#domain/handovers/plan.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { err, ok } from '#lib/result.ts';
import { sendOnce, subjectOf } from '#transport/account-client.ts';
import { isToken } from '#transport/subject.ts';
import { failureOf, type ApiAddress, type Queried } from '#commands/account/api-request.ts';
import { clientFailure, ownConnection } from '#commands/account/own-connection.ts';
import { openEntry } from '#commands/audit/operation-entry.ts';
import { actingFor } from '#commands/audited.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { DigestedMessage, Tried } from '#commands/verification/reader.ts';
import { readDigests, type DigestRequest } from './read-digests.ts';
import { readShortReplicas, type ReplicaCheck } from './short-replicas.ts';

export interface ApiRequest {
  readonly tokens: readonly string[];
  readonly body: string;
  readonly isChange: boolean;
}

export interface SiteMessage {
  readonly subject: string;
  readonly headers: HeaderLines;
  readonly body: Uint8Array;
}

/**
 * All that a handover asks of a cluster. Arguments and results are plain data, because another of the service's clusters
 * runs in another thread.
 */
export interface HandoverSite {
  readonly request: (api: ApiAddress, request: ApiRequest) => Queried<Uint8Array>;
  /** Publishes once, and resolves with the reply. */
  readonly publish: (account: AccountId, message: SiteMessage, deadline: DurationMs) => Queried<Uint8Array>;
  readonly digests: (request: DigestRequest) => Tried<readonly DigestedMessage[]>;
  readonly shortReplicas: (check: ReplicaCheck) => Promise<readonly ServerName[] | null>;
  readonly facts: (api: ApiAddress) => Promise<DomainFacts>;
  readonly destinations: () => Promise<readonly Omit<DestinationAccount, 'cluster'>[]>;
  /** Notes in this cluster's audit log what a handover in another does here. `false`: the log does not take it. */
  readonly audit: (person: string, operation: AuditedOperation) => Promise<boolean>;
}

/** A new group has to elect the leader that responds to a change, and a list waits 4 s for silent consumers (ms). */
const deadlines = { read: 2000, list: 6000, change: 8000 };

export function siteOf(deps: PipelineDeps): HandoverSite {
  return {
    async request({ account, domain }, { tokens, body, isChange }) {
      const own = ownConnection(deps, account);
      if (!own.ok) return own;
      const prefix = deps.apiPrefix(account, domain);
      if (prefix === null) return err({ kind: 'noAccess' });
      const request = { subject: [...prefix, ...tokens], body };
      if (!request.subject.every(isToken)) return err({ kind: 'unsendable' });
      const over = deps.senders.over(account, request);
      const answer = await (isChange
        ? deps.senders.change(over === null ? request : { ...request, over }, deadlines.change)
        : deps.senders.ask(account, request, tokens[1] === 'LIST' ? deadlines.list : deadlines.read));
      return answer.ok ? ok(answer.value.payload) : err(failureOf(answer.error));
    },
    async publish(account, message, deadline) {
      const [own, subject] = [ownConnection(deps, account), subjectOf(message.subject)];
      if (!own.ok) return own;
      if (subject === null) return err({ kind: 'unsendable' });
      const answer = await sendOnce(own.value, deps.clock, { ...message, subject }, deadline);
      return answer.ok ? answer : err(clientFailure(answer.error));
    },
    digests: (request) => readDigests(deps, request),
    shortReplicas: (check) => readShortReplicas(deps, check),
    facts: (api) => Promise.resolve(factsOf(deps, api)),
    destinations: () => Promise.resolve(destinationsOf(deps)),
    async audit(person, operation) {
      const entry = openEntry(actingFor(deps, person), operation);
      const reason = await entry.refusal;
      await entry.end(reason === null ? {} : { outcome: { kind: 'aborted', reason } });
      return reason === null;
    },
  };
}

function factsOf(deps: PipelineDeps, { account, domain }: ApiAddress): DomainFacts {
  const servers = [...(deps.model()?.servers.values() ?? [])].filter(
    (server) => server.domain === domain && server.jetstream !== false && server.presence.kind === 'answering',
  );
  const freeOf = (limit: Limit, used: Count, reserved: Limit) =>
    limit === 'unlimited'
      ? Infinity
      : approximate(limit) - Math.max(approximate(used), reserved === 'unlimited' ? 0 : approximate(reserved));
  const free = servers
    .flatMap(({ totals }) => totals ?? [])
    .map(({ maxStorage, storage, reservedStorage, maxMemory, memory, reservedMemory }) => ({
      file: freeOf(maxStorage, storage, reservedStorage),
      memory: freeOf(maxMemory, memory, reservedMemory),
    }));
  // An ordinary user learns only the version of the server that it is connected to.
  const connected = servers.every(({ isByLeaders }) => isByLeaders) ? deps.senders.own(account)?.server : null;
  return {
    version: connected ? parseVersion(connected.version) : lowestVersion(servers),
    versions: versionsIn(deps.model()?.servers.values() ?? [], domain),
    free: free.length === servers.length ? free : [],
  };
}

function destinationsOf(deps: PipelineDeps): readonly Omit<DestinationAccount, 'cluster'>[] {
  const model = deps.model();
  const domains = new Set(
    [...(model?.servers.values() ?? [])].flatMap((one) => (one.jetstream === false ? [] : one.domain)),
  );
  const tenant = deps.tenant && { account: deps.tenant, name: model?.accounts.get(deps.tenant)?.name ?? deps.tenant };
  return (tenant ? [tenant] : deps.senders.connections()).flatMap(({ account, name }) =>
    [...domains]
      .filter((domain) => deps.apiPrefix(account, domain) !== null)
      .map((domain) => ({ domain, account, accountName: name })),
  );
}
