import type { Clock } from '#domain/base/clock.ts';
import { streamPlace, type AccountId, type DomainName, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import { isToken } from '#domain/base/token.ts';
import { domainOf, type ClusterFacts, type ServerFacts } from '#domain/cluster/facts/facts.ts';
import { clientOver } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { ApiRoute } from '#collect/access/account-access-probe.ts';
import type { Ingest } from '#collect/intake/ingest.ts';
import type { ShownConsumers } from '#collect/polls/stream-source.ts';
import type { PollBudget, PollCost } from '#collect/rounds/budget.ts';
import { apiCost, consumerTraffic, trafficOf } from './api-cost.ts';
import { expectedEcho, type EchoGuard } from './echo-guard.ts';
import { consumerPages } from './list-pages.ts';

export interface ConsumerLookupsDeps {
  readonly clock: Clock;
  readonly take: Ingest;
  readonly budget: PollBudget;
  readonly echo: Pick<EchoGuard, 'admit' | 'isStored'>;
  readonly apiRoute: (account: AccountId, domain: DomainName) => Pick<ApiRoute, 'transport' | 'prefix'> | null;
  /** The server of a stream that is not clustered, whose consumers name none. */
  readonly hostOf: (stream: StreamKey) => ServerName | null;
}

/** Reads one consumer, or those of one stream, through the account's API. */
export class ConsumerLookups {
  /** The server logs each denial, so these are not asked for again. */
  readonly #denied = new Set<string>();

  constructor(private readonly deps: ConsumerLookupsDeps) {}

  /** Like `read`, but skipped while the echo leaves no room. */
  async poll(shown: ShownConsumers): Promise<PollCost | null> {
    const { stream, name, count } = shown;
    const bytes = expectedEcho(consumerTraffic([name === undefined ? count : 1]));
    const read = { kind: 'shown', key: `${stream} ${name ?? ''}`, bytes } as const;
    return this.deps.echo.admit(streamPlace(stream).account, read) ? this.read(shown) : 0;
  }

  /** `null`: that is not possible now. */
  async read({ stream, name }: Omit<ShownConsumers, 'count'>): Promise<PollCost | null> {
    const { clock, take, budget, apiRoute, hostOf } = this.deps;
    const place = streamPlace(stream);
    const [route, host] = [apiRoute(place.account, place.domain), hostOf(stream)];
    const request = `${route?.prefix.join('.') ?? ''} ${stream} ${name === undefined ? 'list' : 'info'}`;
    if (!route || host === null || this.#denied.has(request) || ![place.name, name ?? '_'].every(isToken)) return null;
    const askedAt = clock.now();
    const client = clientOver(route);
    const pages = await (name === undefined
      ? consumerPages(client, place.name)
      : client.request(['CONSUMER', 'INFO', place.name, name], '', { read: (payload) => ok([payload]) }));
    if (!pages.ok) {
      if (pages.error.kind === 'denied') this.#denied.add(request);
      return null;
    }
    const entry = { askedAt, at: clock.now(), stream, host, consumer: name ?? null, pages: pages.value };
    const { observations } = take({ kind: 'lookup', ...entry }, false);
    return observations.length === 0 ? null : apiCost(budget, trafficOf(pages.value));
  }
}

/** Any server that has reported the stream. */
export function holderOf({ servers, api }: ClusterFacts, stream: StreamKey): ServerName | null {
  const { domain, account, name } = streamPlace(stream);
  if (api !== null) return api.streams.get(name)?.report?.detail.group?.leader ?? null;
  const holds = (server: ServerFacts) =>
    domainOf(server) === domain && server.accounts.get(account)?.latest.streams.has(name);
  return [...servers.values()].find(holds)?.name ?? null;
}
