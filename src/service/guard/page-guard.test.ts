import { describe, expect, it } from 'vitest';
import { may } from '#contract/contract.ts';
import { mayStart } from '#contract/job-rights.ts';
import { limitsOf } from '#contract/limits.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { Scope } from '#domain/session/access/scopes.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { PageGuard } from './page-guard.ts';
import { TenantGuard } from './tenant-guard.ts';

const stream = '\nAPP\nS';
const { runningRequests, requestRate, watchRate, watches } = limitsOf({ role: 'viewer' });

function page(role: Person['role']) {
  const clock = fakeClock();
  const guard = new PageGuard({ name: 'ann', role }, clock, new TenantGuard(clock));
  let id = 0;
  /** The request as the engine gets it, or the code of the refusal. */
  const ask = (op: string, args: unknown = null, every?: number) => {
    const verdict = guard.check({ type: 'req', id: (id += 1), op, args, every });
    if (verdict.kind === 'pass') return verdict.message;
    return verdict.kind === 'refuse' && 'error' in verdict.response ? verdict.response.error.code : verdict.kind;
  };
  const askAndAnswer = () => {
    const asked = ask('accounts');
    guard.answered(id);
    return typeof asked === 'string' ? asked : 'passed';
  };
  return { clock, guard, ask, askAndAnswer };
}

describe('a request', () => {
  it('is refused by role before its arguments are looked at or a shared poll is joined', () => {
    expect(page('wall').ask('accounts', null, 5000)).toBe('forbidden');
    expect(page('viewer').ask('accountQuery', { name: 'objectList', args: 7 }, 5000)).toBe('forbidden');
  });

  it.each([
    ['toString', null],
    ['manageWalls', null],
    ['query:consumerDetail', null],
    ['accountQuery', null],
    ['accountQuery', { name: 'constructor', args: null }],
  ])('for what is no operation of the socket is not available: %s', (op, args) => {
    expect(page('administrator').ask(op, args)).toBe('notAvailable');
  });

  it.each([
    ['clients', { ...allOpenConnections, state: 'all' }],
    ['accounts', { other: 'key' }],
    ['planCommand', { kind: 'unknown' }],
    ['runCommand', { command: { kind: 'streamDelete', stream: 7 }, basis: { leader: null, members: [] } }],
    ['triage', { incident: 'one', decision: { kind: 'muted', reason: 'later', until: 1e18 } }],
    ['evacuate', { kind: 'cancel', server: null, domain: '' }],
    ['editExpected', { kind: 'keep', stream }],
    ['accountQuery', { name: 'messagePage', args: { stream, order: 'newest', from: null, filter: '', limit: NaN } }],
    ['accountQuery', { name: 'readBackup', args: { files: [{ name: 'backup.json', content: { size: 1 } }] } }],
  ])('with arguments of another type does not reach the engine: %s', (op, args) => {
    expect(page('operator').ask(op, args)).toBe('malformed');
  });

  it('keeps only the command and the confirmed state of a plan, without foreign fields', () => {
    const [command, basis] = [
      { kind: 'streamDelete', stream },
      { leader: 'n1', members: ['n1'] },
    ];
    const plan = { command: { ...command, consumer: 'other' }, basis, request: { subject: ['other'], body: '' } };
    expect(page('operator').ask('runCommand', plan)).toEqual({
      type: 'req',
      id: 1,
      op: 'runCommand',
      args: { command, basis },
    });
  });

  it('is shared only if it reads, and at a bounded interval', () => {
    const { ask } = page('operator');
    expect(ask('accounts', null, 1)).toMatchObject({ every: 1000 });
    expect(ask('accountQuery', { name: 'objectList', args: { stream } }, 2 ** 40)).toMatchObject({ every: 60_000 });
    for (const [op, args] of [
      ['evacuate', { kind: 'pause' }],
      ['accountQuery', { name: 'removeOwnerless', args: { stream } }],
      ['accountQuery', { name: 'readJob', args: { job: 1, after: 0 } }],
    ] as const)
      expect(Object.keys(ask(op, args, 5000))).toEqual(['type', 'id', 'op', 'args', 'isRepeat']);
  });
});

describe('a page', () => {
  it('has only so many requests running', () => {
    const { guard, ask } = page('viewer');
    for (let sent = 0; sent < runningRequests; sent += 1) expect(ask('accounts')).toMatchObject({ type: 'req' });
    expect(ask('accounts')).toBe('tooMany');
    expect(guard.check({ type: 'req', id: 1, op: 'accounts', args: null }).kind).toBe('close');
    guard.answered(1);
    expect(ask('accounts')).toMatchObject({ type: 'req' });
  });

  it('gets a burst of requests, and then a steady rate', async () => {
    const { clock, askAndAnswer } = page('viewer');
    const passed = () => Array.from({ length: 100 }, askAndAnswer).filter((one) => one === 'passed').length;
    expect(passed()).toBe(requestRate.burst);
    await clock.advance(2000);
    expect(passed()).toBe(2 * requestRate.perSecond);
  });

  it('is closed if it watches too much, or changes its watches too often', () => {
    const closedAfter = (idOf: (index: number) => number) => {
      const { guard } = page('wall');
      const watch = (index: number) => guard.check({ type: 'watch', id: idOf(index), topic: 'servers', filter: {} });
      return Array.from({ length: 1000 }, (_, index) => watch(index).kind).indexOf('close');
    };
    expect([closedAfter((index) => index), closedAfter(() => 1)]).toEqual([watches, watchRate.burst]);
  });
});

describe('a watch', () => {
  const trend = (kind: 'cluster' | 'server' | 'stream' | 'consumer') => ({
    trend: { kind, id: '', range: 'hour' as const },
  });
  it.each([
    ['trend', trend('cluster'), 'pass'],
    ['rowTrends', trend('server'), 'pass'],
    ['rowTrends', trend('stream'), 'refuse'],
    ['trend', trend('consumer'), 'refuse'],
    ['cluster', { stream: stream as StreamKey }, 'refuse'],
  ] as const)('of %s with %j by a wall: %s', (topic, filter, kind) => {
    const check = (role: Person['role']) => page(role).guard.check({ type: 'watch', id: 1, topic, filter }).kind;
    expect([check('wall'), check('viewer')]).toEqual([kind, 'pass']);
  });
});

it('the scopes for stored messages reach no other subject of the account', () => {
  const toolsOf = (...scopes: Scope[]) => {
    const rights = { role: 'operator', scopes } as const;
    return [mayStart(rights, 'watch'), may(rights, 'query:request'), may(rights, 'query:trace')];
  };
  expect(toolsOf('read', 'messages', 'publish')).toEqual([false, false, false]);
  expect(toolsOf('subscribe')).toEqual([true, false, false]);
  expect(toolsOf('request')).toEqual([false, true, true]);
});
