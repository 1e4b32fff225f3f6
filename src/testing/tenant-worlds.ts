import { decodeEvent } from '#collect/intake/decode-event.ts';
import { accountId, consumerName, serverId, serverName, streamName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { aCluster, aConsumer, at, peerRow, type StreamSpec, type TestCluster } from './builders.ts';
import { fc } from './property.ts';
import type { ScriptedEvent } from './scripted-server/answer.ts';

/* Random clusters with a tenant and its neighbours, each with a history of its own. */

export const tenant = 'ACME';
/** Every name that the tenant must not learn contains this. */
export const marker = 'zzSecret';
/** The second has the tenant's id as its friendly name. */
export const neighbours = [`${marker}A`, `${marker}B`] as const;

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const server = fc.constantFrom(...servers);
const peers = fc.shuffledSubarray(servers, { minLength: 1, maxLength: 3 });

/** Polls are 2 s apart, and something may happen before every fourth. */
export const pollsPerStep = 4;
export const steps = 6;

const assetKinds = ['create', 'delete', 'write', 'lead', 'behind', 'fail', 'purge', 'quorumLost', 'action'] as const;
/** `stray`: advisories on the account's subjects whose contents are not about that account. */
type AssetKind = (typeof assetKinds)[number] | 'stray';

interface AssetEvent {
  readonly kind: AssetKind;
  readonly account: string;
  readonly stream: string;
  readonly on: readonly string[];
  readonly amount: number;
}

interface ServerEvent {
  readonly kind: 'kill' | 'stop' | 'restart' | 'meta';
  readonly server: string;
}

/** What some accounts have at the start, and what happens to them in each step. */
export interface AccountsHistory {
  readonly first: readonly AssetEvent[];
  readonly steps: readonly (readonly AssetEvent[])[];
}

const eachStep = <Event>(event: fc.Arbitrary<Event>, maxLength: number) =>
  fc.array(fc.array(event, { maxLength }), { minLength: steps, maxLength: steps });

function historyOf(
  accounts: readonly string[],
  streams: readonly string[],
  kinds: readonly AssetKind[],
): fc.Arbitrary<AccountsHistory> {
  const event = (kind: fc.Arbitrary<AssetEvent['kind']>) =>
    fc.record({
      ...{ kind, account: fc.constantFrom(...accounts), stream: fc.constantFrom(...streams) },
      ...{ on: peers, amount: fc.integer({ min: 1, max: 5000 }) },
    });
  return fc.record({
    first: fc.array(event(fc.constant('create')), { maxLength: 6 }),
    steps: eachStep(event(fc.constantFrom(...kinds)), 4),
  });
}

export const tenantHistory = historyOf([tenant], ['S0', 'S1'], assetKinds);
export const neighbourHistory = historyOf(neighbours, ['S0', 'S1', `${marker}S`], [...assetKinds, 'stray']);
export const serverHistory: fc.Arbitrary<World['servers']> = eachStep<ServerEvent>(
  fc.record({ kind: fc.constantFrom('kill', 'stop', 'restart', 'meta'), server }),
  1,
);

export interface World {
  readonly servers: readonly (readonly ServerEvent[])[];
  readonly own: AccountsHistory;
  readonly others: AccountsHistory;
}

/** What reaches the engine at one time. */
export interface WorldPoll {
  readonly observations: readonly Observation[];
  /** On the accounts' own subjects. */
  readonly advisories: readonly ScriptedEvent[];
  /** The streams that one of the provider's people has purged. */
  readonly actions: readonly Pick<AssetEvent, 'account' | 'stream'>[];
}

/** One for every 2 s from 0 on. */
export function pollsOf({ servers: outages, own, others }: World): readonly WorldPoll[] {
  let cluster = [...others.first, ...own.first].reduce(withEvent, aCluster().withServers(...servers));
  return Array.from({ length: (steps + 1) * pollsPerStep }, (_, index) => {
    const [ms, step] = [index * 2000, index / pollsPerStep - 1];
    const events = [...(others.steps[step] ?? []), ...(own.steps[step] ?? [])];
    const stops = (outages[step] ?? []).filter(({ kind, server: name }) => kind === 'stop' && cluster.server(name).up);
    const departures = stops.map(({ server: name }) => cluster.departureOf(name, ms - 1));
    cluster = (outages[step] ?? []).reduce((now, event) => withOutage(now, event, ms), cluster);
    cluster = events.reduce(withEvent, cluster);
    const id = (event: AssetEvent) =>
      `${event.account} ${ms} ${events.filter(({ account }) => account === event.account).indexOf(event)}`;
    const advisories = events.flatMap((event) => accountAdvisories(event, id(event)));
    return {
      observations: [
        ...departures,
        ...advisories.flatMap((advisory) => collected(advisory, ms)),
        ...events.flatMap((event) => systemAdvisories(event, id(event), ms)),
        ...loadedBy(cluster, ms, others.steps[step] ?? []),
      ],
      advisories,
      actions: events.filter(({ kind }) => kind === 'action'),
    };
  });
}

function withOutage(now: TestCluster, { kind, server: name }: ServerEvent, ms: number): TestCluster {
  if (kind === 'meta') return now.withMetaLeader(name);
  return kind === 'restart' ? now.restart(name, ms - 500) : now.kill(name);
}

function withEvent(now: TestCluster, { kind, account, stream, on, amount }: AssetEvent): TestCluster {
  const change = (changed: (spec: StreamSpec) => Partial<StreamSpec>) =>
    now.changeStreams((spec) => (spec.account === account && spec.name === stream ? changed(spec) : {}));
  const consumers = [aConsumer(account === tenant ? 'C' : `${marker}C`, { pending: amount })];
  if (kind === 'create') return now.withStream(stream, on, { account, config: true, consumers, consumerCount: 1 });
  if (kind === 'delete') return change(() => ({ on: [] }));
  if (kind === 'write') return change(({ lastSeq }) => ({ lastSeq: Number(lastSeq) + amount, bytes: amount }));
  if (kind === 'lead') return change((spec) => ({ leader: spec.on[amount % 4] ?? null }));
  if (kind !== 'behind') return now;
  return change(({ on: [, follower = ''] }) => ({
    positions: { [follower]: amount % 100 },
    rows: { [follower]: peerRow(follower, { lag: amount, current: false }) },
  }));
}

/** A poll, with the neighbours' marks on all that the servers have in common. */
function loadedBy(cluster: TestCluster, ms: number, events: readonly AssetEvent[]): readonly Observation[] {
  const theirs = cluster.streams.filter(({ account, on }) => account !== tenant && on.length > 0);
  const load = theirs.reduce((sum, { lastSeq }) => sum + Number(lastSeq), 0);
  const loaded = servers.reduce(
    (now, name) => now.changeServer(name, { storage: load * 2e6 }).withMetaRow(name, { lag: load }),
    cluster,
  );
  const errors = theirs.map(({ account, name }) => ({ account: accountId(account), stream: streamName(name) }));
  const undecodable = theirs.map(({ account }) => ({ what: 'JSZ', reason: account, server: null }));
  const alarm = { time: null, server: serverName('n1'), run: serverId('n1-run1'), dropped: load };
  return [
    ...loaded.poll(ms).flatMap((one): readonly Observation[] => {
      if (one.kind === 'statsz') return [{ ...one, reply: { ...one.reply, load: { ...one.reply.load, cpu: load } } }];
      if (one.kind === 'placement') {
        const accounts = one.reply.accounts.map((it) => (it.id === neighbours[1] ? { ...it, name: tenant } : it));
        return [{ ...one, reply: { ...one.reply, accounts } }];
      }
      if (one.kind !== 'round') return [one];
      const round = { ...one.round, undecodable, responseTimes: new Map(loaded.up.map((name) => [name, load])) };
      const watched = theirs.length > 2 ? [{ ...round, id: -round.id, request: 'account' } as const] : [];
      return [round, ...watched].map((each) => ({ kind: 'round', round: each }));
    }),
    ...loaded.up.map((name) => loaded.healthOf(name, ms + 20, ...errors)),
    ...events.map(({ amount }, index): Observation => {
      const kind = amount % 2 === 0 ? 'outOfStorage' : 'apiLimitReached';
      return { kind: 'advisory', at: at(ms), advisory: { kind, id: `alarm ${ms} ${index}`, ...alarm } };
    }),
  ];
}

function systemAdvisories({ kind, account, stream }: AssetEvent, id: string, ms: number): readonly Observation[] {
  const about = { id, time: null, account: accountId(account), stream: streamName(stream), consumer: null };
  const one = (advisory: Extract<Observation, { kind: 'advisory' }>['advisory']) =>
    [{ kind: 'advisory', at: at(ms), advisory }] as const;
  if (kind === 'delete') return one({ kind: 'assetChanged', action: 'deleted', ...about });
  if (kind === 'lead')
    return one({ kind: 'leaderElected', leader: serverName('n1'), ...about, consumer: consumerName('C') });
  return kind === 'quorumLost' ? one({ kind, ...about }) : [];
}

/** What the collector makes of an account's advisory. It subscribes only to those about streams. */
function collected({ subject, json }: ScriptedEvent, ms: number): readonly Observation[] {
  const decoded = decodeEvent(subject, new TextEncoder().encode(JSON.stringify(json)), at(ms));
  return subject.includes('.ADVISORY.STREAM.') && decoded.ok ? decoded.value : [];
}

/** A neighbour may also act on the tenant's stream, through an import. */
function accountAdvisories({ kind, account, stream, amount }: AssetEvent, id: string): readonly ScriptedEvent[] {
  const advise = (subject: string, type: string, fields: object) => [
    {
      subject: `${account}.$JS.EVENT.ADVISORY.${subject}`,
      json: { type: `io.nats.jetstream.advisory.v1.${type}`, id, ...fields },
    },
  ];
  if (kind === 'fail')
    return advise(`CONSUMER.MAX_DELIVERIES.${stream}.C`, 'max_deliver', { stream, consumer: 'C', stream_seq: amount });
  const response = JSON.stringify({ type: 'io.nats.jetstream.api.v1.stream_purge_response', purged: amount });
  const purge = (fields: object) =>
    advise('API', 'api_audit', { subject: `$JS.API.STREAM.PURGE.${stream}`, response, ...fields });
  if (kind === 'stray') {
    const fields = { account: tenant, stream, action: 'delete', server: marker };
    return [
      ...['stream_action', 'stream_quorum_lost', 'server_removed'].flatMap((type) =>
        advise(`STREAM.DELETED.${stream}`, type, { ...fields, id: `${id} ${type}` }),
      ),
      ...purge({ id: id.replace(account, tenant) }),
      ...purge({ domain: `\n${tenant}` }),
    ];
  }
  if (kind !== 'purge') return [];
  const from = amount % 2 === 0 ? account : neighbours[0];
  return purge({ client: { acc: from, name: `${from} app`, user: `${from} user`, host: '10.0.0.7', server: 'n1' } });
}
