import { describe, expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import { Audit } from '#engine/modules/audit/audit.ts';
import { memoryAuditStore, type AuditStore } from '#engine/storage/audit-store.ts';
import { commandSession, failing, replyOf } from '#testing/command-session.ts';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { catchUpPeriod } from './audit-catch-up.ts';
import { createCommands } from './create-commands.ts';

const command = { kind: 'metaStepDown', domain: domainName(''), preferred: null } as const;
const notTaken = { value: { kind: 'aborted', reason: 'auditNotTaken' } };

/** Its audit stream is required, and accepts nothing at first. */
async function session(store: AuditStore = memoryAuditStore(), subject = 'audit.{user}') {
  const log = new Audit({ store, shared: 'C1', onChange: () => undefined, onError: () => undefined });
  log.setCluster('~1');
  const one = await commandSession(createCommands, {
    audit: { target: { subject, policy: 'required' }, keep: (entry) => log.keep(entry), entries: () => log.certain },
  });
  const stream = { accepts: (_body: string) => false as boolean, attempts: 0, records: [] as object[] };
  one.transport.sendChange = (to, body, options) => {
    if (to.startsWith('$JS')) return one.transport.request(to, body, options);
    stream.attempts += 1;
    if (!stream.accepts(body)) return Promise.resolve(failing({ code: 'noResponders' }));
    return Promise.resolve(replyOf({ stream: 'AUDIT', seq: stream.records.push(JSON.parse(body) as object) }));
  };
  return {
    ...one,
    log,
    stream,
    act: async () => one.run(await one.plan(command)),
    actInEmergency: async () => one.run({ ...(await one.plan(command)), emergency: true }),
    outage: async () => (await one.plan(command)).auditOutage,
    rounds: (count: number) => one.clock.advance(count * catchUpPeriod),
  };
}

describe('an action without the required audit stream', () => {
  it('is sent in an emergency, and published once by a later session', async () => {
    const store = memoryAuditStore();
    const first = await session(store);
    expect(await first.actInEmergency()).toMatchObject({ value: { kind: 'verified' } });
    first.commands.stop();
    await first.rounds(3);
    expect(first.stream.attempts).toBe(1);
    expect(await store.load('~1')).toMatchObject([{ emergency: true, published: 'failed' }]);

    const { stream, rounds } = await session(store);
    await rounds(3);
    stream.accepts = () => true;
    await rounds(3);
    expect(stream.records).toMatchObject([
      { phase: 'intent', emergency: true },
      { phase: 'result', emergency: true, outcome: { kind: 'verified' } },
    ]);
    expect(await store.load('~1')).toMatchObject([{ emergency: true, published: 'whole' }]);
  });

  it('needs its own confirmation', async () => {
    const { act, actInEmergency } = await session();
    await actInEmergency();
    expect(await act()).toMatchObject(notTaken);
  });

  it('is no emergency if the stream stores its entry after all', async () => {
    const { actInEmergency, stream, log } = await session();
    stream.accepts = () => true;
    await actInEmergency();
    expect(log.certain.map(({ published, emergency }) => [published, emergency])).toEqual([['whole', undefined]]);
  });

  it('is not sent unless the disk has its entry as an emergency', async () => {
    const put: AuditStore['put'] = (_cluster, { emergency }) =>
      emergency ? Promise.reject(new Error('full')) : Promise.resolve();
    const { actInEmergency } = await session({ ...memoryAuditStore(), isMandatory: true, put });
    expect(await actInEmergency()).toMatchObject({ value: { kind: 'aborted', reason: 'auditNotSaved' } });
  });

  it('is neither explained to a tenant nor sent for one', async () => {
    const { commands, model } = await session();
    const tenant = { account: accountId('APP'), model };
    const plan = await commands.plan(command, { tenant });
    expect(plan.auditOutage).toBeUndefined();
    const { signal } = new AbortController();
    expect(await commands.run({ ...plan, emergency: true }, signal, { person: 'tenant', tenant })).toMatchObject(
      notTaken,
    );
  });
});

describe('what the audit stream lacks', () => {
  it('costs one request a round, and a record that is never accepted holds up no other', async () => {
    const { act, clock, stream, log, rounds } = await session();
    await act();
    await act();
    await clock.advance(2 * catchUpPeriod);
    stream.attempts = 0;
    await rounds(3);
    expect(stream.attempts).toBe(3);
    stream.accepts = (body) => !body.includes(log.certain[0]!.id);
    await rounds(2);
    expect(log.certain.map(({ published }) => published)).toEqual(['failed', 'whole']);
  });

  it('is not published to a cluster that may be another', async () => {
    const { act, stream, log, rounds } = await session();
    await act();
    log.setCluster(null);
    stream.accepts = () => true;
    await rounds(3);
    expect(stream.records).toEqual([]);
    log.setCluster('~1');
    await rounds(1);
    expect(stream.records).toMatchObject([{ phase: 'intent' }, { phase: 'aborted' }]);
  });
});

describe('a plan', () => {
  it('says that the audit stream has no quorum before anything is tried', async () => {
    const { cluster, outage, rounds, stream } = await session(undefined, 'S.{user}');
    expect(await outage()).toBeUndefined();
    for (const name of ['n2', 'n3']) nodeOf(cluster, name).up = false;
    await rounds(3);
    expect([await outage(), stream.attempts]).toEqual(['down', 0]);
  });

  it('judges a stream that it does not see by the latest entry', async () => {
    const { act, outage, stream, rounds } = await session();
    expect(await outage()).toBe('notFound');
    await act();
    expect(await outage()).toBe('rejecting');
    stream.accepts = () => true;
    await rounds(2);
    expect(await outage()).toBeUndefined();
  });
});
