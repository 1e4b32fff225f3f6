import * as v from 'valibot';
import { subjectsOverlap } from '#domain/base/subjects.ts';
import { parseJson } from '#wire/json.ts';
import { writeJson } from '#wire/write-json.ts';

/** A `$SYS.REQ` read, as a request to a monitoring port. */
export interface PortQuery {
  /** `null`: every server. */
  readonly serverId: string | null;
  readonly serverName?: string;
  /** With its query. */
  readonly path: string;
  /** Makes the reply's members beside `server`. `null`: the response is its `data` as it is. */
  readonly reshape: ((data: unknown) => object | null) | null;
}

const requestOptions = v.record(v.string(), v.union([v.string(), v.number(), v.boolean()]));
type Options = v.InferOutput<typeof requestOptions>;
type Endpoint = Omit<PortQuery, 'serverId'>;

const parameterNames: Readonly<Record<string, string>> = {
  account: 'acc',
  consumer: 'consumers',
  include_unused: 'unused',
};
const unchanged = ['VARZ', 'HEALTHZ', 'ROUTEZ', 'GATEWAYZ', 'LEAFZ', 'RAFTZ', 'ACCOUNTZ'];
/** In effect all, so that a search fails at the size limit and is never cut short unnoticed. */
const maxSearchedConnections = 1_000_000;

/**
 * `null`: no port answers this. That includes IDZ on purpose: liveness is then polled by STATSZ, which takes the same
 * `/varz` and replaces the broadcasts.
 */
export function portQuery(subject: string, body: string): PortQuery | null {
  const [, scope, whose = '', what = ''] = /^\$SYS\.REQ\.(SERVER|ACCOUNT)\.([^.]+)\.([A-Z]+)$/.exec(subject) ?? [];
  if (scope === undefined) return null;
  const { server_name: name, ...options } = v.parse(requestOptions, JSON.parse(body || '{}'));
  delete options['exact_match'];
  const endpoint = scope === 'SERVER' ? ofServer(what, options) : ofAccount(whose, what, options);
  const serverId = scope === 'SERVER' && whose !== 'PING' ? whose : null;
  return endpoint && { ...endpoint, serverId, ...(typeof name === 'string' && { serverName: name }) };
}

/** The reply that the system account would have got. `null`: the response is unreadable. */
export function portReply(
  { path, reshape }: PortQuery,
  server: object,
  status: number,
  body: Uint8Array,
): readonly Uint8Array[] | null {
  const encode = (text: string) => new TextEncoder().encode(text);
  const reply = (members: object | null) => members && [encode(writeJson({ server, ...members }))];
  if (status === 404 && path.startsWith('/raftz')) return reply({ data: {} });
  // The status of /healthz is its verdict.
  if (status !== 200 && !path.startsWith('/healthz')) return reply(refusal(status, `HTTP status ${status}`));
  if (reshape === null) return [encode(`{"server":${JSON.stringify(server)},"data":`), body, encode('}')];
  const data = parseJson(body);
  return data.ok ? reply(reshape(data.value)) : null;
}

function ofServer(what: string, options: Options): Endpoint | null {
  if (what === 'STATSZ') return { path: '/varz', reshape: toStatsz };
  if (what === 'JSZ') return { path: jszPath(options), reshape: null };
  if (what === 'CONNZ') return connz(options);
  return unchanged.includes(what) ? { path: pathOf(what.toLowerCase(), options), reshape: null } : null;
}

const withAccounts = v.object({ account_details: v.nullish(v.array(v.object({ id: v.string() }))) });

function ofAccount(account: string, what: string, options: Options): Endpoint | null {
  if (account === 'PING' && what === 'STATZ') return { path: pathOf('accstatz', options), reshape: null };
  if (what !== 'JSZ') return null;
  return {
    path: jszPath({ ...options, account, limit: 1 }),
    reshape(jsz) {
      if (!v.is(withAccounts, jsz)) return null;
      // A server that lacks the account lists others instead.
      const data = jsz.account_details?.find(({ id }) => id === account);
      return data === undefined ? refusal(500, `account "${account}" not found`) : { data };
    },
  };
}

/** Not every version takes `accounts` to be implied. */
function jszPath(options: Options): string {
  return pathOf('jsz', Object.keys(options).length === 0 ? options : { ...options, accounts: true });
}

const withSubjects = v.object({
  connections: v.array(
    v.object({
      subscriptions_list: v.optional(v.array(v.string())),
      subscriptions_list_detail: v.optional(v.array(v.object({ subject: v.string() }))),
    }),
  ),
});

/** The port has no filter by subject. */
function connz({ filter_subject: subject, subscriptions_detail: isDetailed, state = 0, ...rest }: Options): Endpoint {
  const options = { ...rest, state: ['open', 'closed', 'all'][Number(state)] ?? 'open' };
  if (typeof subject !== 'string') return { path: pathOf('connz', options), reshape: null };
  return {
    path: pathOf('connz', { ...options, subs: isDetailed === true ? 'detail' : true, limit: maxSearchedConnections }),
    reshape(all) {
      if (!v.is(withSubjects, all)) return null;
      const found = all.connections.filter((one) =>
        (one.subscriptions_list ?? one.subscriptions_list_detail?.map((own) => own.subject))?.some((own) =>
          subjectsOverlap(own, subject),
        ),
      );
      const limit = Number(rest['limit']);
      return { data: { total: found.length, limit, connections: found.slice(0, limit) } };
    },
  };
}

const withRoutes = v.looseObject({ routes: v.pipe(v.number(), v.maxValue(100_000)) });

function toStatsz(varz: unknown): object | null {
  if (!v.is(withRoutes, varz)) return null;
  const same = ['start', 'mem', 'cpu', 'cores', 'connections', 'subscriptions', 'slow_consumers', 'jetstream'];
  const traffic = (way: string) => ({ msgs: varz[`${way}_msgs`], bytes: varz[`${way}_bytes`] });
  return {
    statsz: {
      ...Object.fromEntries(same.map((name) => [name, varz[name]])),
      sent: traffic('out'),
      received: traffic('in'),
      ...('in_client_msgs' in varz && { received_from_clients: traffic('in_client') }),
      routes: Array.from({ length: varz.routes }, () => ({})),
    },
  };
}

function pathOf(endpoint: string, options: Options): string {
  const query = Object.entries(options).map(
    ([name, value]) => `${parameterNames[name] ?? name}=${encodeURIComponent(value)}`,
  );
  return query.length === 0 ? `/${endpoint}` : `/${endpoint}?${query.join('&')}`;
}

function refusal(code: number, description: string): object {
  return { error: { code, description } };
}
