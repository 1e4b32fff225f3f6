import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { mayPass } from '#scripts/demo/ask.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { clusterName, domainName, serverName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { Json } from '#domain/config/schema/write.ts';
import type { AccountLimits, Limits, PlacementScope } from '#domain/config/stream/context.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import { limitsOf } from '#testing/server-limits.ts';
import { accountNames, type TestbedAccount } from './stream-world.ts';

/** Starts three servers in three zones, with the test accounts. */
export async function startConfigTestbed(line: Line): Promise<ConfigTestbed> {
  const cluster = await startCluster({
    binary: (await ensureNatsServer({ line })).path,
    names: ['n1', 'n2', 'n3'],
    accounts: { text: accountsText, logins: { admin, observer: admin, orders: admin, app: login('APP') } },
  });
  await cluster.waitUntilHealthy();
  return new ConfigTestbed(cluster);
}

const login = (account: string) => ({ user: account.toLowerCase(), password: 'only-here' });
const admin = login('ADMIN');

const jetstream: Readonly<Record<TestbedAccount, string>> = {
  APP: 'enabled',
  BARE: 'enabled',
  LIMITED:
    '{ max_mem: 10000000, max_file: 10000000, max_consumers: 5, max_ack_pending: 100, mem_max_stream_bytes: 5000000, disk_max_stream_bytes: 5000000 }',
  REQUIRED: '{ max_mem: -1, max_file: -1, max_bytes_required: true }',
  FULL: '{ max_mem: -1, max_file: -1, max_streams: 1 }',
};

const users = ({ user, password }: typeof admin) => `users: [ { user: "${user}", password: "${password}" } ]`;
const accountsText = `accounts {
  "$SYS" { ${users(admin)} }
${accountNames.map((name) => `  ${name} { jetstream: ${jetstream[name]}, ${users(login(name))} }`).join('\n')}
}
system_account: "$SYS"
`;

/** A server's response to a JetStream API request. */
export interface JetStreamApiResult {
  readonly error: { readonly code: number; readonly text: string } | null;
  readonly reply: Readonly<Record<string, unknown>>;
}

/** `JSClusterNotAvailErr`: the meta group has no leader, which happens occasionally on a busy machine. */
const unavailable = 10008;
const [noStream, noConsumer] = [10059, 10014];

type ApiAssetKind = 'STREAM' | 'CONSUMER';

function isRetryableApiResult({ reply, error }: JetStreamApiResult): boolean {
  return error?.code === noConsumer || mayPass({ api_error: reply['error'] ?? {} });
}

export class ConfigTestbed {
  constructor(readonly cluster: Cluster) {}

  /**
   * Sends a request, retrying while the cluster reports that it is temporarily unavailable. Integers are exact in both
   * directions.
   */
  async api(account: TestbedAccount, what: string, body?: Json): Promise<JetStreamApiResult> {
    const port = this.cluster.servers[0]!.clientPort;
    const text = body === undefined ? undefined : { toJSON: () => JSON.parse(jsonText(body)) as unknown };
    const ask = async (): Promise<JetStreamApiResult | null> => {
      const reply = (await request(
        port,
        login(account),
        `$JS.API.${what}`,
        text,
        10_000,
      )) as JetStreamApiResult['reply'];
      const error = reply['error'] as { readonly err_code: number; readonly description: string } | undefined;
      if (error?.err_code === unavailable) return null;
      return { reply, error: error === undefined ? null : { code: error.err_code, text: error.description } };
    };
    return waitFor(ask, { what });
  }

  /**
   * Like {@link api}, for requests that must eventually succeed. The meta leader may not know about a newly created
   * asset yet.
   */
  async must(account: TestbedAccount, what: string, body?: Json): Promise<JetStreamApiResult['reply']> {
    const ask = async (): Promise<JetStreamApiResult> => {
      const answer = await this.api(account, what, body);
      if (isRetryableApiResult(answer)) throw new Error(`${answer.error?.code} ${answer.error?.text}`);
      return answer;
    };
    const { reply, error } = await waitFor(ask, { what });
    if (error !== null) throw new Error(`${what}: ${error.code} ${error.text}`);
    return reply;
  }

  /** Creates a stream or consumer (`STREAM`, `S`) and waits until the meta leader lists it. */
  async make(account: TestbedAccount, kind: ApiAssetKind, place: string, body: Json): Promise<void> {
    await this.must(account, `${kind}.CREATE.${place}`, body);
    await this.untilListed(account, kind, place);
  }

  /** Waits until the meta leader lists the asset. Until then, requests for it fail with "not found". */
  async untilListed(account: TestbedAccount, kind: ApiAssetKind, place: string): Promise<void> {
    const [stream, name = stream] = place.split('.');
    const what = kind === 'STREAM' ? 'STREAM.NAMES' : `CONSUMER.NAMES.${stream}`;
    const isListed = async () => {
      const { reply } = await this.api(account, what);
      const names = reply[kind === 'STREAM' ? 'streams' : 'consumers'] as readonly (string | undefined)[] | null;
      return names?.includes(name);
    };
    await waitFor(isListed, { what: `${place} in ${what}` });
  }

  /**
   * Deletes a stream or consumer (`STREAM`, `S`). 2.10 does not respond while a move or a change of replica count is in
   * progress.
   */
  async remove(account: TestbedAccount, kind: ApiAssetKind, place: string): Promise<void> {
    const port = this.cluster.servers[0]!.clientPort;
    const isGone = async () => {
      // Repeated, because a busy cluster may drop or refuse the request.
      await request(port, login(account), `$JS.API.${kind}.DELETE.${place}`, undefined, 1_000).catch(() => undefined);
      return [noStream, noConsumer].includes((await this.api(account, `${kind}.INFO.${place}`)).error?.code ?? 0);
    };
    await waitFor(isGone, { what: `the end of ${place}` });
  }

  async limits(): Promise<Readonly<Record<TestbedAccount, Limits>>> {
    const all = await Promise.all(
      accountNames.map(async (name) => [name, readLimits(await this.must(name, 'INFO'))] as const),
    );
    return Object.fromEntries(all) as Record<TestbedAccount, Limits>;
  }

  /** The servers as reported by their monitoring ports. */
  async room(): Promise<PlacementScope> {
    const leader = await this.cluster.waitForMetaLeader();
    const servers = await Promise.all(this.cluster.servers.map(({ name }) => this.#server(name, leader)));
    return { fit: placementContext(servers), domain: domainName(''), cluster: clusterName('C1') };
  }

  async #server(name: string, leader: string): Promise<ServerModel> {
    const jsz = (await this.cluster.monitor(name, '/jsz')) as Readonly<Record<string, never>>;
    const varz = (await this.cluster.monitor(name, '/varz')) as { readonly tags?: readonly string[] };
    return aServer({ name, tags: varz.tags ?? [], leads: name === leader, totals: totalsOf(jsz) });
  }
}

interface MonitoredJszTotals {
  readonly memory: number;
  readonly storage: number;
  readonly reserved_memory: number;
  readonly reserved_storage: number;
  readonly config: { readonly max_memory: number; readonly max_storage: number };
}

function totalsOf(jsz: unknown): Partial<JszTotals> {
  const reported = jsz as MonitoredJszTotals;
  return {
    memory: reported.memory,
    storage: reported.storage,
    reservedMemory: reported.reserved_memory,
    reservedStorage: reported.reserved_storage,
    maxMemory: reported.config.max_memory,
    maxStorage: reported.config.max_storage,
  };
}

/** A healthy server of cluster C1. */
export function aServer(given: {
  readonly name: string;
  readonly tags: readonly string[];
  readonly leads: boolean;
  readonly totals: Partial<JszTotals>;
}): ServerModel {
  return {
    name: serverName(given.name),
    id: null,
    version: '2.15.1',
    cluster: clusterName('C1'),
    domain: domainName(''),
    tags: given.tags,
    presence: { kind: 'answering' },
    mark: 'ok',
    lastSeen: null,
    jetstream: true,
    load: null,
    loadAt: null,
    messageRate: null,
    started: null,
    upSince: null,
    totals: { ...noTotals, ...given.totals },
    totalsAt: null,
    isDisabled: false,
    outOfStorage: null,
    apiLimit: null,
    health: null,
    metaRole: given.leads ? 'leader' : 'member',
    leads: null,
    replicaCount: null,
    singleReplicaCount: null,
    responseTime: null,
  };
}

const noTotals: JszTotals = {
  disabled: false,
  maxMemory: 268_435_456,
  maxStorage: 2_147_483_648,
  memory: 0,
  storage: 0,
  reservedMemory: 0,
  reservedStorage: 0,
  haAssets: 0,
  apiTotal: 0,
  apiErrors: 0,
  streams: 0,
  consumers: 0,
  messages: 0,
  bytes: 0,
  uniqueTag: null,
  maxHaAssets: null,
  limits: limitsOf(),
};

function readLimits(info: JetStreamApiResult['reply']): Limits {
  const reported = info['limits'] as Readonly<Record<string, number | boolean>>;
  const limit = (name: string) => (Number(reported[name] ?? -1) < 0 ? 'unlimited' : Number(reported[name]));
  const limits: AccountLimits = {
    maxMemory: limit('max_memory'),
    maxStorage: limit('max_storage'),
    maxStreams: limit('max_streams'),
    maxConsumers: limit('max_consumers'),
    maxAckPending: limit('max_ack_pending'),
    memoryMaxStreamBytes: limit('memory_max_stream_bytes'),
    storageMaxStreamBytes: limit('storage_max_stream_bytes'),
    maxBytesRequired: reported['max_bytes_required'] === true,
  };
  return { kind: 'flat', limits };
}
