import { describe, expect, it } from 'vitest';
import { accountId, domainName } from '#domain/base/ids.ts';
import {
  accountConnectionPrefix,
  isAccountApi,
  routeOf,
  type AccessProbe,
  type AccountConnectionInfo,
  type AccountReachability,
} from './account-route.ts';

const own: AccountConnectionInfo = {
  account: accountId('ORDERS'),
  name: 'ORDERS',
  state: 'live',
  user: 'orders',
  anonymous: false,
  server: 'n1',
  permissions: null,
};
const probe = (answer: AccessProbe['answer'], over: AccessProbe['over'] = 'prefix'): AccessProbe => ({
  over,
  subject: 'x',
  answer,
});
const reach = (probes: readonly AccessProbe[], more: Partial<AccountReachability> = {}): AccountReachability => ({
  id: accountId('ORDERS'),
  name: 'ORDERS',
  probes,
  domain: null,
  own: null,
  ...more,
});

describe('the route to an account', () => {
  it('is the prefix on which its API responded, or its own connection', () => {
    expect(routeOf(reach([probe('noResponders'), probe('answered')]))).toEqual({ kind: 'prefix' });
    expect(routeOf(reach([probe('answered', 'connection')], { own }))).toEqual({ kind: 'connection' });
  });

  it('is the prefix when its own connection is denied access', () => {
    expect(routeOf(reach([probe('denied', 'connection'), probe('answered')], { own }))).toEqual({ kind: 'prefix' });
  });

  it.each([
    ['notAsked', reach([])],
    ['nameless', reach([], { id: accountId('my shop') })],
    ['notImported', reach([probe('noResponders')])],
    ['notImportable', reach([probe('noResponders')], { id: accountId('$G') })],
    ['notPermitted', reach([probe('denied'), probe('noResponders')])],
    ['silent', reach([probe('denied'), probe('silent')])],
    ['connectionDown', reach([probe('answered', 'connection')], { own: { ...own, state: 'reconnecting' } })],
  ])('is missing, with the reason %s', (reason, row) => {
    expect(routeOf(row)).toEqual({ kind: 'none', reason });
  });
});

describe('recognizing account API requests', () => {
  it.each([
    ['$JS.API.STREAM.LEADER.STEPDOWN.S', true],
    ['$JS.edge.API.CONSUMER.LEADER.STEPDOWN.S.C', true],
    ['$JS.API.INFO', true],
    ['$JS.edge.API.INFO', true],
    ['$JS.API.META.LEADER.STEPDOWN', false],
    ['$JS.API.SERVER.REMOVE', false],
    ['$JS.API.ACCOUNT.STREAM.MOVE.A.S', false],
    ['$JS.edge.API.META.LEADER.STEPDOWN', false],
    ['ORDERS.$JS.API.STREAM.LEADER.STEPDOWN.S', false],
    ['$SYS.REQ.SERVER.PING', false],
  ])('%s: %s', (subject, expected) => {
    expect(isAccountApi(subject.split('.'))).toBe(expected);
  });
});

describe("the API prefix on an account's own connection", () => {
  it('is plain for the local domain, qualified for other domains, and unavailable for an unnamed remote domain', () => {
    const [none, edge, hub] = [domainName(''), domainName('edge'), domainName('hub')];
    expect(accountConnectionPrefix(none, none)).toEqual(['$JS', 'API']);
    expect(accountConnectionPrefix(edge, edge)).toEqual(['$JS', 'API']);
    expect(accountConnectionPrefix(none, edge)).toEqual(['$JS', 'edge', 'API']);
    expect(accountConnectionPrefix(edge, hub)).toEqual(['$JS', 'hub', 'API']);
    expect(accountConnectionPrefix(edge, none)).toBeNull();
  });
});
