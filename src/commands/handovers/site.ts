import type { AuditedOperation } from '#domain/actions/audit/operation.ts';
import { approximate, type Count, type Limit } from '#domain/base/count.ts';
import { streamPlace, type AccountId, type ServerName, type StreamAddress, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { lowestVersion, parseVersion, versionsIn } from '#domain/base/version.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import type { DestinationAccount } from '#domain/handovers/handover.ts';
import type { DomainFacts } from '#domain/handovers/plan.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import type { ApiRequest, Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { subjectOf } from '#transport/account-client.ts';
import { settingsReply } from '#wire/ops/handover.ts';
import { clientFailure, ownConnection } from '#commands/account/own-connection.ts';
import { openEntry } from '#commands/audit/operation-entry.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { actingFor } from '#commands/interlock/audited.ts';
import { admit, admitTo, asRun, nothingToCheck } from '#commands/interlock/interlock.ts';
import { channelTo, streamClient, type ApiAddress } from '#commands/stream-client.ts';
import type { DigestedMessage, Tried } from '#commands/verification/reader.ts';
import { readDigests, type DigestRequest } from './read-digests.ts';
import { readShortReplicas, type ReplicaCheck } from './short-replicas.ts';

export interface SiteChange extends ApiRequest {
  /** For a change that removes anything: the stream as the step has read it, or `null` if no server runs it. */
  readonly seen?: StreamIdentity | null | undefined;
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
  readonly change: (stream: StreamKey, request: SiteChange) => Queried<Uint8Array>;
  /** Publishes once, and resolves with the reply. */
  readonly publish: (account: AccountId, message: SiteMessage, deadline: DurationMs) => Queried<Uint8Array>;
  readonly digests: (request: DigestRequest) => Tried<readonly DigestedMessage[]>;
  readonly shortReplicas: (check: ReplicaCheck) => Promise<readonly ServerName[] | null>;
  readonly facts: (api: ApiAddress) => Promise<DomainFacts>;
  readonly destinations: () => Promise<readonly Omit<DestinationAccount, 'cluster'>[]>;
  /** Notes in this cluster's audit log what a handover in another does here. `false`: the log does not take it. */
  readonly audit: (person: string, operation: AuditedOperation) => Promise<boolean>;
}

export function siteOf(given: PipelineDeps): HandoverSite {
  const deps = asRun(given);
  return {
    async request(api, request) {
      const own = ownConnection(deps, api.account);
      return own.ok ? channelTo(deps, api)(request) : own;
    },
    async change(stream, { seen, ...request }) {
      const place = streamPlace(stream);
      const own = ownConnection(deps, place.account);
      if (!own.ok) return own;
      const admitted = await (seen
        ? admitTo(deps, { stream, seen }, nothingToCheck)
        : admit(deps, [stream], seen === null ? () => checkOnlyName(deps, place) : nothingToCheck));
      return admitted.ok ? admitted.value.sender.channel(place)(request) : admitted;
    },
    async publish(account, message, deadline) {
      const own = ownConnection(deps, account);
      if (!own.ok) return own;
      const subject = subjectOf(message.subject);
      if (subject === null) return err({ kind: 'unsendable' });
      const admitted = await admit(deps, [], nothingToCheck);
      if (!admitted.ok) return admitted;
      const answer = await admitted.value.sender.sendOnce(own.value, deps.clock, { ...message, subject }, deadline);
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

async function checkOnlyName(deps: PipelineDeps, place: StreamAddress): Queried<null> {
  const found = await streamClient(deps, place).peek(settingsReply);
  if (!found.ok) return found;
  return found.value === null ? ok(null) : err({ kind: 'notSent', reason: 'streamReplaced' });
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
