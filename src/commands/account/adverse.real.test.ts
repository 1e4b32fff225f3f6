import '#testing/engine/websocket.ts';
import { afterEach, beforeAll, afterAll, expect, it } from 'vitest';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Result } from '#lib/result.ts';
import { clientPage, ended, follow, type ClientPage } from '#testing/engine/client-page.ts';
import { operate } from '#testing/engine/operate.ts';
import { createCommands } from '#commands/create-commands.ts';

const stream = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const plain = { headers: [], id: null, lastSequence: null, lastSubjectSequence: null, ttl: null } as const;
const large = new Uint8Array(500_000);
/** The server error "resource limits exceeded for account". */
const full = { error: { kind: 'refused', code: 10002 } } as const;

describeLines('2.14')('a full account and leaderless streams on nats-server %s', (line) => {
  let cluster: Cluster;
  const { api, connected, closePages } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    const accounts = demoAccounts(line);
    // 6 MB, counting every replica.
    const limits = 'jetstream: { max_mem: 1000000, max_file: 6000000 }';
    const text = accounts.text.replace(/(\bAPP \{[^]*?)jetstream: enabled/, `$1${limits}`);
    expect(text).toContain(limits);
    const { path } = await ensureNatsServer({ line });
    cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], accounts: { ...accounts, text } });
    await cluster.waitUntilHealthy();
    const replicas = { num_replicas: 3, storage: 'file' };
    await api('STREAM.CREATE.S', { name: 'S', subjects: ['S.>'], ...replicas });
    const bucket = { allow_rollup_hdrs: true, allow_direct: true, discard: 'new' };
    await api('STREAM.CREATE.KV_k', {
      name: 'KV_k',
      subjects: ['$KV.k.>'],
      max_msgs_per_subject: 1,
      ...replicas,
      ...bucket,
    });
    await api('STREAM.CREATE.OBJ_o', { name: 'OBJ_o', subjects: ['$O.o.C.>', '$O.o.M.>'], ...replicas, ...bucket });
  });
  afterEach(() => closePages());
  afterAll(() => cluster.dispose());

  async function client(): Promise<ClientPage> {
    const { page } = await connected((rows) => rows.length >= 3);
    return clientPage(page, 'APP', cluster.logins.app);
  }

  const publish = ({ askOnce }: ClientPage, body: Uint8Array, to = 'S', subject = 'S.a') =>
    askOnce('publish', { stream: stream(to), publication: { ...plain, subject, body } });
  const put = ({ askOnce }: ClientPage, key: string, value: Uint8Array) =>
    askOnce('keyWrite', { stream: stream('KV_k'), key, write: { kind: 'put', value, revision: null } });
  const kindOf = (result: Result<unknown, AccountQueryError>) => (result.ok ? 'ok' : result.error.kind);

  /** Retries while the client reconnects to the remaining server. No response may take longer than 15 s. */
  async function seen<T>(ask: () => Promise<Result<T, AccountQueryError>>): Promise<Result<T, AccountQueryError>> {
    const took: number[] = [];
    const answer = await waitFor(
      async () => {
        const started = performance.now();
        const one = await ask();
        took.push(performance.now() - started);
        return kindOf(one) === 'notLive' ? null : one;
      },
      { what: 'a response over a live connection', timeoutMs: 60_000, intervalMs: 100 },
    );
    expect(Math.max(...took)).toBeLessThan(15_000);
    return answer;
  }

  it("a full account's errors are passed on verbatim, and nothing is reported as stored", async () => {
    const page = await client();
    // The servers' usage counters lag slightly behind the stored data.
    await expect.poll(() => publish(page, large), { timeout: 15_000 }).toMatchObject(full);
    await expect.poll(() => publish(page, large, 'OBJ_o', '$O.o.C.probe'), { timeout: 15_000 }).toMatchObject(full);
    await expect.poll(() => put(page, 'probe', large), { timeout: 15_000 }).toMatchObject(full);
    const content = new Blob([new Uint8Array(3_000_000)]);
    const args = { stream: stream('OBJ_o'), name: 'large', description: '', content };
    const up = await follow(page.value, await page.value('startJob', { kind: 'upload', args }), ended);
    expect(up).toMatchObject({ end: { kind: 'failed', failure: full.error } });
    expect(await page.value('objectList', { stream: stream('OBJ_o') })).toMatchObject({ objects: [], unreadable: 0 });
    expect(await put(page, 'a', large)).toMatchObject(full);
    expect(await page.value('keyHistory', { stream: stream('KV_k'), key: 'a' })).toEqual([]);
    for (const name of ['S', 'OBJ_o', 'KV_k']) await api(`STREAM.PURGE.${name}`);
    await expect.poll(() => publish(page, new Uint8Array(10)).then(kindOf), { timeout: 10_000 }).toBe('ok');
  });

  it('without a leader nothing is reported as stored or empty, and everything recovers after an election', async () => {
    const page = await client();
    // Freed space takes a moment to be counted on all servers.
    await expect.poll(() => put(page, 'kept', new Uint8Array(3)).then(kindOf), { timeout: 15_000 }).toBe('ok');
    await Promise.all(['n2', 'n3'].map((name) => cluster.kill(name)));
    const failures = new Set(['silent', 'outcomeUnknown', 'nobodyListens', 'refused']);
    expect(failures).toContain(kindOf(await seen(() => publish(page, new Uint8Array(1)))));
    expect(failures).toContain(kindOf(await seen(() => put(page, 'b', new Uint8Array(1)))));
    // The old leader may keep responding for a few seconds, and any remaining replica serves direct gets from its own
    // data.
    const listing = { stream: stream('S'), order: 'newest', filter: '', from: null, limit: 10 } as const;
    const listed = await seen(() => page.askOnce('messagePage', listing));
    if (listed.ok) expect(listed.value.messages.length).toBeGreaterThan(0);
    else expect(failures).toContain(listed.error.kind);
    const reported = await seen(() => page.askOnce('objectList', { stream: stream('OBJ_o') }));
    expect([...failures, 'ok']).toContain(kindOf(reported));
    await Promise.all(['n2', 'n3'].map((name) => cluster.start(name)));
    await expect.poll(() => publish(page, new Uint8Array(1)).then(kindOf), { timeout: 60_000 }).toBe('ok');
    // A replica that has only just restarted may respond first.
    const kept = async () => (await page.value('keyHistory', { stream: stream('KV_k'), key: 'kept' })).length;
    await expect.poll(kept, { timeout: 20_000 }).toBe(1);
  }, 150_000);
});
