import * as v from 'valibot';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { reportDocument } from '#text/report/report-document.ts';
import { incidentFor } from '#service/guard/conceal.ts';
import { reportOfView } from '#service/report/report-of-view.ts';
import { endpoint, type ApiEndpoint } from './endpoint.ts';
import { onePage } from './paging.ts';
import { consumerJson, grantJson, incidentJson, serverJson, streamJson } from './rows.ts';
import {
  assetQuery,
  beginRequest,
  consumerBody,
  endRequest,
  gateBody,
  grantBody,
  incidentBody,
  pageOf,
  pageQuery,
  serverBody,
  streamBody,
  verdictBody,
  type GateBody,
} from './schemas.ts';
import { verdictJson } from './verdict.ts';

export const apiPath = '/api/v1';

const noQuery = v.strictObject({});

/** Waiting is no success, so that a caller that looks only at the status stops nothing. */
const ofGate = {
  method: 'POST',
  output: gateBody,
  status: ({ state }: GateBody) => ({ done: 200, refused: 409, waiting: 503 })[state],
} as const;

/** By their path under {@link apiPath}. The routes, their rights and the OpenAPI document follow from this. */
export const endpoints: ReadonlyMap<string, ApiEndpoint> = new Map(
  Object.entries({
    '/verdict': endpoint({
      method: 'GET',
      summary: 'The verdict of the overview',
      needs: 'watch:cluster',
      input: noQuery,
      output: verdictBody,
      read: ({ t, source }) => verdictJson(t, source),
    }),
    '/servers': endpoint({
      method: 'GET',
      summary: 'Servers',
      needs: 'watch:servers',
      input: v.strictObject(pageQuery),
      output: pageOf(serverBody),
      read: ({ source: { view } }, query) =>
        view && {
          ...onePage([...(view.rows('servers') ?? [])], query, serverJson),
          complete: hasAllServers(view.model),
        },
    }),
    '/streams': endpoint({
      method: 'GET',
      summary: 'Streams',
      needs: 'watch:streams',
      input: v.strictObject(assetQuery),
      output: pageOf(streamBody),
      read: ({ source: { view } }, query) => {
        const rows = [...(view?.rows('streams') ?? [])].filter(([, { key }]) => matches(key, query));
        return view && { ...onePage(rows, query, streamJson), complete: hasAllStreams(view.model) };
      },
    }),
    '/consumers': endpoint({
      method: 'GET',
      summary: 'Consumers',
      needs: 'watch:consumers',
      input: v.strictObject(assetQuery),
      output: pageOf(consumerBody),
      read: ({ source: { view }, behind }, query) => {
        const rows = [...(view?.rows('consumers') ?? [])].filter(([, { stream }]) => matches(stream, query));
        const page = onePage(rows, query, (one) => consumerJson(one, behind?.of(one) ?? null));
        return view && { ...page, complete: hasAllConsumers(view.model) };
      },
    }),
    '/incidents': endpoint({
      method: 'GET',
      summary: 'Incidents that are open or were just resolved, and advice',
      needs: 'watch:incidents',
      input: v.strictObject(pageQuery),
      output: pageOf(incidentBody),
      read: ({ t, person, source: { view } }, query) => {
        if (view === null) return null;
        const shown = [...(view.rows('incidents')?.values() ?? [])].map((one) => incidentFor(person, one));
        const rows = shown.map((one) => [one.id, one] as const);
        const complete = view.model.link === 'live' && view.hasJudged && view.cluster.problems?.unlisted === 0;
        return { ...onePage(rows, query, (one) => incidentJson(t, one)), complete };
      },
    }),
    '/report': endpoint({
      method: 'GET',
      summary: 'The report on production readiness',
      needs: 'watch:readiness',
      input: v.strictObject({ names: v.optional(v.picklist(['replaced'])) }),
      output: reportDocument,
      read: ({ t, source }, { names }) => reportOfView(t, source.view, names === 'replaced'),
    }),
    '/maintenance': endpoint({
      method: 'GET',
      summary: 'The server that holds the grant to stop',
      needs: 'watch:stopGrant',
      input: noQuery,
      output: grantBody,
      read: ({ source: { view } }) => {
        const rows = view?.rows('stopGrant');
        return rows ? { grant: grantJson([...rows.values()][0]) } : null;
      },
    }),
    '/maintenance/begin': endpoint({
      ...ofGate,
      summary: "Moves a server's leaders, and succeeds once it is safe to stop",
      needs: 'takeStopGrant',
      input: beginRequest,
      read: ({ gate, person }, request) => gate.begin(person, request),
    }),
    '/maintenance/end': endpoint({
      ...ofGate,
      summary: 'Succeeds once the server has restarted and caught up, and frees the grant',
      needs: 'returnStopGrant',
      input: endRequest,
      read: ({ gate, person }, request) => gate.end(person, request),
    }),
    '/maintenance/cancel': endpoint({
      ...ofGate,
      summary: 'Frees the grant of a server that will not be stopped after all',
      needs: 'returnStopGrant',
      input: endRequest,
      read: ({ gate, person }, request) => gate.cancel(person, request),
    }),
  }),
);

function matches(key: StreamKey, query: { account?: string | undefined; stream?: string | undefined }): boolean {
  const { account, name } = streamPlace(key);
  return (query.account ?? account) === account && (query.stream ?? name) === name;
}

function hasAllServers({ link, metas, summary }: ClusterModel): boolean {
  return link === 'live' && countUnnamedServers({ link, metas }) === 0 && summary.listing?.hasAllServers !== false;
}

function hasAllStreams({ link, summary: { reading, unseenAccounts, listing } }: ClusterModel): boolean {
  return link === 'live' && reading === null && unseenAccounts.length === 0 && listing?.isListed !== false;
}

function hasAllConsumers(model: ClusterModel): boolean {
  const { readingConsumers, omittedConsumers = 0, listing } = model.summary;
  const isCounted = [...model.streams.values()].every(({ consumers }) => consumers?.complete === true);
  return (
    hasAllStreams(model) &&
    isCounted &&
    readingConsumers === null &&
    omittedConsumers === 0 &&
    !listing?.silentConsumers
  );
}
