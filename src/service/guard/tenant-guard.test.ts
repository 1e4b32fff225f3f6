import { describe, expect, it } from 'vitest';
import type { Operation } from '#contract/contract.ts';
import { tenantLimits } from '#contract/limits.ts';
import { accountId, type StreamKey } from '#domain/base/ids.ts';
import { allOpenConnections, conclaveClientName } from '#domain/cluster/model/client-list.ts';
import type { Rights } from '#domain/session/access/roles.ts';
import type { Scope } from '#domain/session/access/scopes.ts';
import { ok } from '#lib/result.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { PageGuard } from './page-guard.ts';
import { TenantGuard } from './tenant-guard.ts';

const [own, other] = [accountId('OWN'), accountId('OTHER')];
const tenant: Rights = { role: 'operator', account: own };
const basis = { leader: null, members: [] };

function service() {
  const clock = fakeClock();
  const tenants = new TenantGuard(clock);
  /** A new page, which says what becomes of a request. */
  const open = (rights: Rights) => {
    const guard = new PageGuard({ name: 'ann', ...rights }, clock, tenants);
    const ask = (op: string, args: unknown) => {
      const verdict = guard.check({ type: 'req', id: 1, op, args });
      guard.answered(1);
      return verdict.kind === 'refuse' && 'error' in verdict.response ? verdict.response.error.code : verdict.kind;
    };
    return { guard, ask, query: (name: string, args: unknown) => ask('accountQuery', { name, args }) };
  };
  return { clock, tenants, open };
}

const pageOf = (rights: Rights) => service().open(rights);
const deletion = (account: string) => ({ kind: 'streamDelete', stream: `\n${account}\nS` });

describe('a tenant’s request', () => {
  const holding = { messages: 0, bytes: 0, firstSeq: 0, lastSeq: 0, consumers: 0 };
  const restore = (account: string) => ({
    ...{ kind: 'streamRestore', account, domain: '', config: '{}', original: 'S', state: '{}', holding },
  });
  const query = (name: string, args: unknown) => ['accountQuery', { name, args }] as const;
  it.each<(account: string) => readonly [string, unknown]>([
    (account) => ['planCommand', deletion(account)],
    (account) => ['runCommand', { command: { kind: 'consumerDelete', consumer: `\n${account}\nS\nC` }, basis }],
    (account) => ['clients', { ...allOpenConnections, account }],
    (account) => query('accountLimits', { account, domain: '' }),
    (account) => query('freeRestoredName', { command: restore(account) }),
    (account) => query('startJob', { kind: 'keys', args: { stream: `\n${account}\nKV_a`, filter: '>' } }),
    (account) =>
      query('startJob', { kind: 'restore', args: { plan: { command: restore(account), basis }, files: [] } }),
  ])('passes only if every field, however deep, names its account: %#', (request) => {
    expect([own, other].map((account) => pageOf(tenant).ask(...request(account)))).toEqual(['pass', 'notAvailable']);
    expect(pageOf({ role: 'operator' }).ask(...request(other))).toBe('pass');
  });

  it('has a domain that is a single name', () => {
    const { ask, query: askQuery } = pageOf(tenant);
    const create = (domain: string) => ask('planCommand', { kind: 'streamCreate', account: own, domain, config: '{}' });
    expect(['hub', 'a\nb', 'a.b'].map(create)).toEqual(['pass', 'malformed', 'malformed']);
    const list = (domain: string) => askQuery('objectList', { stream: `${domain}\nOWN\nOBJ_a` });
    expect(['hub', 'a b', 'a.b'].map(list)).toEqual(['pass', 'notAvailable', 'notAvailable']);
  });

  it('runs no action of the whole cluster, not even on its own stream', () => {
    const move = { kind: 'streamMove', stream: '\nOWN\nS', from: 'n1' };
    expect(pageOf(tenant).ask('runCommand', { command: move, basis })).toBe('notAvailable');
  });

  it('has a smaller limit for a configuration', () => {
    const create = { kind: 'streamCreate', account: own, domain: '', config: ' '.repeat(70_000) };
    expect([tenant, { role: 'operator' } as const].map((one) => pageOf(one).ask('planCommand', create))).toEqual([
      'malformed',
      'pass',
    ]);
  });
});

it('a watch may be filtered only by a stream of the tenant’s account', () => {
  const watch = (account: string) =>
    pageOf(tenant).guard.check({
      type: 'watch',
      id: 1,
      topic: 'consumers',
      filter: { stream: `\n${account}\nS` as StreamKey },
    });
  expect([watch(own).kind, watch(other).kind]).toEqual(['pass', 'refuse']);
});

it('a message that removes others needs the scope of a purge', () => {
  const send = (rights: Rights, header: string) => {
    const common = { subject: 'a', headers: [[header, 'sub']], id: null };
    const publication = { ...common, body: new Uint8Array(), lastSequence: null, lastSubjectSequence: null, ttl: null };
    const series = { ...common, stream: '\nOWN\nS', body: '', from: 1, count: 1, every: 0 };
    const { query } = pageOf(rights);
    return [
      query('publish', { stream: series.stream, publication }),
      query('startJob', { kind: 'publishMany', args: series }),
    ];
  };
  expect(send({ role: 'operator', scopes: ['publish'] }, 'X-Trace')).toEqual(['pass', 'pass']);
  for (const header of ['Nats-Rollup', 'Nats-Schedule', 'Nats-Scheduler']) {
    expect(send({ role: 'operator', scopes: ['publish'] }, header)).toEqual(['notAvailable', 'notAvailable']);
    expect(send({ role: 'operator', scopes: ['publish', 'stream-delete'] }, header)).toEqual(['pass', 'pass']);
  }
});

it('purging a key, and deleting or replacing an object, need the scope of a purge', () => {
  const stream = '\nOWN\nS';
  const upload = { stream, name: 'a', description: '', content: new Blob([]) };
  const send = (...scopes: Scope[]) => {
    const { query } = pageOf({ role: 'operator', scopes });
    return [
      query('keyWrite', { stream, key: 'k', write: { kind: 'delete', revision: null } }),
      query('startJob', { kind: 'upload', args: upload }),
      query('keyWrite', { stream, key: 'k', write: { kind: 'purge', revision: null } }),
      query('startJob', { kind: 'upload', args: { ...upload, replaces: 1 } }),
      query('objectDelete', { stream, entry: 'YQ==', revision: 1 }),
      query('removeOwnerless', { stream }),
    ].map((answer) => answer === 'pass');
  };
  expect(send('publish')).toEqual([true, true, false, false, false, false]);
  expect(send('publish', 'stream-delete')).not.toContain(false);
});

it('an account that has used up its actions gets no more from a new page, and holds up nobody else', async () => {
  const { clock, open } = service();
  const run = (rights: Rights, account: string) =>
    open(rights).ask('runCommand', { command: deletion(account), basis });
  const { burst, perSecond } = tenantLimits.lastingRate;
  expect(Array.from({ length: burst + 1 }, () => run(tenant, own)).indexOf('tooMany')).toBe(burst);
  expect(open(tenant).ask('planCommand', deletion(own))).toBe('pass');
  expect([run({ role: 'operator', account: other }, other), run({ role: 'operator' }, own)]).toEqual(['pass', 'pass']);
  await clock.advance(1000 / perSecond);
  expect([run(tenant, own), run(tenant, own)]).toEqual(['pass', 'tooMany']);
});

describe('a poll', () => {
  const call = { signal: new AbortController().signal, sent: () => undefined };

  it('of all accounts is made once for all tenants, and each gets its own', async () => {
    const { clock, tenants } = service();
    let polls = 0;
    const accounts = () => Promise.resolve(ok(ok({ at: (polls += 1), accounts: [{ id: own }, { id: other }] })));
    const ask = (account: typeof own) => tenants.narrow(account, accounts)('accounts', null, call);
    const asked = Promise.all([own, own, other, other].map(ask));
    await clock.advance(tenantLimits.accountsEvery);
    const part = (at: number, id: string) => ok(ok({ at, accounts: [{ id }] }));
    expect(await asked).toEqual([part(1, own), part(2, own), part(2, other), part(2, other)]);
  });

  it.each([
    [false, 1],
    [true, null],
  ])('of clients has neither the service’s nor a total of others (cut: %s)', async (isCut, total) => {
    const mine = { account: own, name: 'shop' };
    const found = [mine, { account: own, name: conclaveClientName }, { account: other }, { account: null }];
    const clients = (_: string, query: unknown) =>
      Promise.resolve(ok(ok({ query, clients: found, total: 900, isCut })));
    const ops = service().tenants.narrow(own, clients);
    const query = { ...allOpenConnections, account: own };
    expect(await ops('clients', allOpenConnections, call)).toEqual(ok(ok({ query, clients: [mine], total, isCut })));
  });
});

it('a tenant that has used up its actions can still cancel runs, but not fill the audit log with that', () => {
  const { tenants } = service();
  const taken = (operation: Operation) => Array.from({ length: 300 }).filter(() => tenants.take(own, operation)).length;
  expect([taken('runCommand'), taken('controlRun')]).toEqual([200, 200]);
});
