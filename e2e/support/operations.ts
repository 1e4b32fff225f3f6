import { inspect } from 'node:util';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { Operation, OpName, TopicName } from '#contract/contract.ts';
import { allFailures } from '#domain/failures/listing.ts';
import { Codec } from '#engine/codec.ts';
import { isRecord } from '#lib/is-record.ts';
import { ask, openSocket, type RequestHeaders } from './service-client.ts';

/** Asks the service for each of its operations, with arguments that work for a role that has it. */

const codec = new Codec();

/** What a role is told: `allowed` only if the operation has succeeded. */
type Answer = string;

export type Visitor = Awaited<ReturnType<typeof visit>>;

/** A page of a person or a wall. `query`: what each of its requests adds to the address. */
export async function visit(service: { readonly url: string }, headers: RequestHeaders, build: string, query = '') {
  const page = await openSocket(service, headers, `${build}&${query}`);
  let lastWatch = 0;
  page.socket.on('message', () => {
    if (page.messages.at(-1)?.type === 'patch') page.socket.send(codec.encode({ type: 'credit', n: 1 }));
  });
  const request = async (op: OpName, args?: unknown, every?: number) => {
    const response = await page.call(op, args, every);
    if (response.type !== 'res') throw new Error('not a response');
    return response;
  };
  return {
    ...page,
    request,
    /** The value of a request that must succeed, without the layers of `Result`. */
    async value<Value>(op: OpName, args?: unknown): Promise<Value> {
      let result: unknown = await request(op, args);
      while (isRecord(result) && result['ok'] === true) result = result['value'];
      if (isRecord(result) && result['ok'] === false) throw new Error(`${op}: ${inspect(result, { depth: 4 })}`);
      return result as Value;
    },
    /** Resolves with the first patch, or with the refusal. The watch stays. */
    watch(topic: TopicName, filter: object = {}) {
      const id = (lastWatch += 1);
      page.socket.send(codec.encode({ type: 'watch', id, topic, filter }));
      const first = () => page.messages.find((one) => 'watch' in one && one.watch === id);
      return waitFor(first, { what: topic, intervalMs: 3 });
    },
    /** Every row of a topic that has arrived so far, in each of its versions. */
    rows: <Row>(topic: TopicName) =>
      page.messages.flatMap((one) =>
        one.type === 'patch' && one.topic === topic ? one.rows.map(({ row }) => row as Row) : [],
      ),
    async http(method: string, path: string, body = '') {
      const reply = await ask(service, method, `${new URL(service.url + path).pathname}?${query}`, headers, body);
      page.received.push(Buffer.from(reply.body));
      return reply;
    },
  };
}

/** What the attempts act on. */
export interface Targets {
  readonly stream: string;
  readonly consumer: string;
  readonly bucket: string;
  readonly store: string;
  readonly object: string;
  readonly incident: string;
  /** A plan to delete the stream's last message. */
  readonly plan: { readonly command: unknown };
  /** Of a message that was fetched and is not acknowledged yet. */
  readonly reply: string;
  /** Of somebody else. */
  readonly download: string;
  /** The user of an account that the service is not signed in to. */
  readonly login: { readonly account: string; readonly user: string; readonly password: string };
}

const downloadIn = (update: unknown) => /blobs\/[0-9a-f]+/.exec(inspect(update, { depth: 5 }))?.[0];

/** Starts a backup, and returns the address of its file. */
export async function backUp(page: Visitor, stream: string): Promise<string> {
  const args = { kind: 'backup', args: { stream, consumers: false, check: false } };
  const job = await page.value<number>('accountQuery', { name: 'startJob', args });
  const read = () => page.value('accountQuery', { name: 'readJob', args: { job, after: 0 } });
  return waitFor(async () => downloadIn(await read()), { what: 'the backup' });
}

type Attempts = Readonly<Record<Exclude<Operation, `watch:${string}`>, () => Promise<Answer>>>;

export async function attemptWatch(page: Visitor, topic: TopicName, { stream }: Targets): Promise<Answer> {
  const isOfStream = topic === 'raftLog' || topic === 'consumers';
  const first = await page.watch(
    topic,
    isOfStream ? { stream } : { trend: { kind: 'cluster', id: '', range: 'minutes' } },
  );
  return first.type === 'unwatched' ? refusalText(first.error) : 'allowed';
}

export function refusalText(error: object): Answer {
  return 'role' in error ? `needs ${String(error.role)}` : Object.values(error).join();
}

/** The command to restore a stream that does not exist. */
export function restoreIn(account: string) {
  const holding = { messages: 0, bytes: 0, firstSeq: 0, lastSeq: 0, consumers: 0 };
  const backup = { config: '{"name":"GONE"}', original: 'GONE', state: '{}', holding };
  return { kind: 'streamRestore', account, domain: '', ...backup };
}

/** In an order in which each finds what it needs. */
export function attempts(page: Visitor, targets: Targets): Attempts {
  const { stream, consumer, bucket, store, plan, login } = targets;
  /** `expected`: a part of the value that shows the effect. */
  const request =
    (op: OpName, args: unknown = null, expected = '') =>
    async () => {
      const response = await page.request(op, args);
      if (!response.ok) return refusalText(response.error);
      const text = inspect(response.value, { depth: 6, breakLength: Infinity, compact: true });
      return text.includes(expected) && !text.startsWith('{ ok: false') ? 'allowed' : text;
    };
  const query = (name: string, args: unknown, expected = '') => request('accountQuery', { name, args }, expected);
  const route = (method: string, path: string, sent?: object) => async () => {
    const { status = 0, body } = await page.http(method, path, sent && JSON.stringify(sent));
    if (status === 200 || status === 201) return 'allowed';
    return body
      .trim()
      .replace(/^This needs the role (\w+)\.$/, 'needs $1')
      .replace(/^This is not available .+/, 'notAvailable');
  };
  const account = stream.split('\n')[1]!;
  const place = { account, domain: '' };
  const body = new TextEncoder().encode('new');
  const subject = `${stream.split('\n')[2]!}.new`;
  const publication = {
    subject,
    body,
    headers: [],
    id: null,
    lastSequence: null,
    lastSubjectSequence: null,
    ttl: null,
  };
  const command = restoreIn(account);
  const credentials = { kind: 'password', user: login.user, password: login.password };
  const settings = { accountPrefix: '{account}.$JS.API', audit: null, readOnly: true };
  const list = { filter: '>', under: '', search: '', sort: 'name', offset: 0, limit: 10, notBefore: 0, wanted: 1 };
  const filter = { ...allFailures, stream };
  const choices = { isDirect: false, removesOriginals: false, rate: null };
  const resend = { draft: 'draft', source: { kind: 'failures', filter, only: [] }, choices };
  const failover = { kind: 'failOver', stream, subjects: [] };
  return {
    refresh: request('refresh'),
    raiseEchoLimit: request('raiseEchoLimit', false, 'null'),
    accountAccess: request('accountAccess', null, account),
    clients: request('clients', { state: 'open', server: null, account, subject: null }, '127.0.0.1'),
    rawReply: request('rawReply', { server: 'n1', request: 'VARZ' }),
    mappings: request('mappings', { account }, account),
    accounts: request('accounts', null, account),
    'query:consumerDetail': query('consumerDetail', { consumer }),
    listFailures: request('listFailures', { filter, groupBy: null, offset: 0 }, 'total'),
    messageFates: request(
      'messageFates',
      { messages: [{ stream, seq: 1, subject, time: 0 }], isFailedOnly: false },
      'fates',
    ),
    previewFailures: request('previewFailures', [{ account, id: 1 }], 'problem: null'),
    dismissFailures: request('dismissFailures', { filter, only: null, until: 0, isDismissed: true }, '0'),
    readSchemas: request('readSchemas', account, 'revision: 0'),
    // Nothing has this revision, so nothing is saved.
    saveSchemas: request('saveSchemas', { account, revision: 99, descriptors: '', rules: [] }, 'changed'),
    keepFailures: request('keepFailures', { stream, limits: null }, 'done'),
    planResend: request('planResend', resend, "kind: 'ready'"),
    // No plan has this basis, so the refusal is the run's own and not the role's.
    startResend: async () =>
      (await request('startResend', { ...resend, basis: 'never' })()).replace(/.*planChanged.*/, 'allowed'),
    listClusters: route('GET', '/clusters'),
    webhookStatus: route('GET', '/webhook'),
    // It is for programs, and asks for a token instead of a role.
    metrics: async () => ((await page.http('GET', '/metrics')).status === 200 ? 'allowed' : 'needs viewer'),
    planCommand: request('planCommand', plan.command, "kind: 'allowed'"),
    runCommand: request('runCommand', plan, "kind: 'verified'"),
    evacuate: request('evacuate', { kind: 'cancel', server: 'n3', domain: '' }, 'null'),
    triage: request('triage', { incident: targets.incident, decision: { kind: 'acknowledged' } }),
    editExpected: request('editExpected', { kind: 'save' }, 'null'),
    findStreaming: request('findStreaming', null, 'connected: []'),
    streamingSystem: request('streamingSystem', 'legacy', 'null'),
    // No stream is in this state, so the run stops before it sends anything.
    startBulk: request('startBulk', {
      action: { kind: 'streamDelete' },
      streams: [{ stream, basis: { leader: null, members: [], asked: 'never' } }],
      resumes: null,
    }),
    verifyReplicas: request('verifyReplicas', { streams: [stream], movesLeaders: false, resumes: null }),
    spreadReplicas: request('spreadReplicas', { moves: [] }),
    moveLeaders: request('moveLeaders', { server: null, steps: [] }),
    controlRun: request('controlRun', { id: 'none', kind: 'streamDelete', control: 'cancel' }, 'false'),
    takeStopGrant: request('takeStopGrant', { server: 'n1', holder: '', until: 1 }),
    returnStopGrant: request('returnStopGrant', { server: 'n1', holder: '', isCancelled: false }),
    noteMaintenance: request('noteMaintenance', { id: null, server: 'n3', search: {}, progress: { done: 1, of: 1 } }),
    // No system is connected, so the refusal is the move's own and not the role's.
    planMove: async () => {
      const response = await page.request('planMove', {
        ...place,
        system: 'legacy',
        replicas: 1,
        prefix: '',
        skipped: [],
      });
      return response.ok ? 'allowed' : refusalText(response.error);
    },
    handoverDestinations: request('handoverDestinations', null, account),
    planHandover: request('planHandover', failover, 'notMirror'),
    comparePreviousCopy: async () =>
      (await request('comparePreviousCopy', { stream })()).replace(/.*streamGone.*/, 'allowed'),
    // The stream is no mirror, so the refusal is the plan's own and not the role's.
    startHandover: async () =>
      (await request('startHandover', { choices: failover, basis: '', removes: false })()).replace(
        /.*planChanged.*/,
        'allowed',
      ),
    controlHandover: request('controlHandover', { id: 'none', stream, control: 'resume' }, 'false'),
    controlMove: request('controlMove', { kind: 'pause' }),
    testWebhook: route('POST', '/webhook'),
    'query:streamConfig': query('streamConfig', { stream }),
    'query:streamConsumers': query('streamConsumers', { stream }, 'reader'),
    'query:accountStreams': query('accountStreams', place),
    'query:accountLimits': query('accountLimits', place),
    'query:message': query('message', { stream, at: { kind: 'sequence', seq: 1 } }, 'seq: 1'),
    'query:messagePage': query('messagePage', { stream, order: 'oldest', from: null, filter: '', limit: 9 }, 'seq: 1'),
    'query:messageSearch': query(
      'messageSearch',
      {
        stream,
        from: 1,
        to: 1,
        filter: '',
        sought: { kind: 'text', text: 'x', matchCase: false },
        wanted: 9,
      },
      'next: 2',
    ),
    'query:messageLines': query('messageLines', { stream, from: 1, to: 1, filter: '', only: null }, 'next: 2'),
    'query:sequenceAt': query('sequenceAt', { stream, time: 0 }, 'value: 1'),
    'query:deleted': query('deleted', { stream }),
    'query:subjects': query('subjects', { stream, ...list }, 'label'),
    'query:rollupPlan': query('rollupPlan', { stream, subject, headers: [['Nats-Rollup', 'sub']] }, 'basis'),
    'query:publish': query('publish', { stream, publication }, 'duplicate: false'),
    'query:request': query(
      'request',
      { account, subject: 'unserved', headers: [], body: new Uint8Array(), wait: 1000 },
      'took',
    ),
    'query:trace': query('trace', { account, subject: 'unserved' }, 'kind'),
    'query:fetchNext': query('fetchNext', { consumer, batch: 1, wait: 5000, group: null }, "end: 'complete'"),
    'query:settle': query('settle', { consumer, reply: targets.reply, verdict: { kind: 'acknowledge' } }),
    'query:keyWrite': query('keyWrite', {
      stream: bucket,
      key: 'key',
      write: { kind: 'put', value: body, revision: null },
    }),
    'query:keyHistory': query('keyHistory', { stream: bucket, key: 'key' }, 'revision'),
    'query:objectList': query('objectList', { stream: store }, targets.object),
    'query:objectDelete': query('objectDelete', { stream: store, entry: targets.object, revision: null }),
    'query:orphanedChunks': query('orphanedChunks', { stream: store }),
    'query:removeOwnerless': query('removeOwnerless', { stream: store }, 'left: 0'),
    'query:readBackup': query('readBackup', { files: [] }, 'fault'),
    'query:restoreRemains': query('restoreRemains', { command }, 'settled'),
    'query:freeRestoredName': query('freeRestoredName', { command }),
    'query:startJob': query('startJob', { kind: 'keys', args: { stream: bucket, filter: '>' } }),
    'query:readJob': query('readJob', { job: 1, after: 0 }),
    'query:stopJob': query('stopJob', 1),
    transferFiles: async () => {
      const foreign = await route('GET', `/${targets.download}`)();
      if (!foreign.includes('no longer available')) return foreign.replace('allowed', 'got the file of another');
      // Not every scope with files has backups.
      const mayBackUp = (await query('deleted', { stream })()) === 'allowed';
      return mayBackUp ? route('GET', `/${await backUp(page, stream)}`)() : 'allowed';
    },
    connectAccount: request('connectAccount', { account: login.account, urls: [], credentials, inboxPrefix: null }),
    disconnectAccount: request('disconnectAccount', login.account),
    recording: request('recording', null, 'n1'),
    manageWalls: route('GET', '/walls'),
    issueFrameTokens: route('POST', '/frame-tokens', { name: 'guest', role: 'viewer', account, scopes: ['read'] }),
    connect: request('connect', { urls: [], credentials, inboxPrefix: null, ...settings }),
    reconnectSealed: request('reconnectSealed', { keyName: 'key', iv: new Uint8Array(12), data: new Uint8Array(32) }),
    seal: request('seal'),
    frameKey: request('frameKey'),
    renew: request('renew', credentials),
    connectStreaming: request('connectStreaming', {
      ...{ name: 'legacy', clusterId: null, urls: [], monitors: [] },
      ...{ credentials, inboxPrefix: null },
    }),
    disconnectStreaming: request('disconnectStreaming', 'legacy'),
    disconnect: request('disconnect'),
    settings: request('settings', settings),
  };
}
