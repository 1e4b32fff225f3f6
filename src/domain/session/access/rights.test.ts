import { describe, expect, it } from 'vitest';
import type { UserPermissions } from '#domain/replies/servers.ts';
import { isReadOnlyUser, mayPublish, patternMatches } from './rights.ts';

const everything = { allow: null, deny: [] };
const publish = (allow: readonly string[] | null, deny: readonly string[] = []): UserPermissions => ({
  publish: { allow, deny },
  subscribe: everything,
});

describe('read-only detection', () => {
  it('treats a user outside the system account as read-only, whatever its publish permissions', () => {
    expect(isReadOnlyUser({ role: 'observer', permissions: null })).toBe(true);
    expect(isReadOnlyUser({ role: 'observer', permissions: publish(['$SYS.REQ.SERVER.*.*']) })).toBe(true);
  });

  it('treats a system account user limited to read requests as read-only', () => {
    const questions = [
      '$SYS.REQ.SERVER.*.JSZ',
      '$SYS.REQ.SERVER.PING.VARZ',
      '$SYS.REQ.SERVER.PING',
      '$SYS.REQ.ACCOUNT.*.JSZ',
      '$SYS.REQ.USER.INFO',
      'ORDERS.$JS.API.INFO',
      'ORDERS.$JS.API.STREAM.INFO.*',
      '$JS.edge.API.CONSUMER.LIST.>',
      '*.$JS.API.STREAM.NAMES',
    ];
    expect(isReadOnlyUser({ role: 'system', permissions: publish(questions) })).toBe(true);
    expect(isReadOnlyUser({ role: 'unknown', permissions: publish([]) })).toBe(true);
  });

  it.each([
    '>',
    '$SYS.REQ.>',
    '$SYS.REQ.SERVER.*.*',
    '$SYS.REQ.SERVER.*.RELOAD',
    '$SYS.REQ.SERVER.PING.KICK',
    '$JS.API.>',
    '$JS.API.META.LEADER.STEPDOWN',
    'ORDERS.$JS.API.STREAM.*',
    'ORDERS.$JS.API.STREAM.LEADER.STEPDOWN.*',
    '$SYS.REQ.SERVER.*.JSZ.>',
    'audit.>',
  ])('does not treat a user as read-only if it may also publish to %s', (pattern) => {
    expect(isReadOnlyUser({ role: 'system', permissions: publish(['$SYS.REQ.SERVER.*.JSZ', pattern]) })).toBe(false);
  });

  it('does not treat a user with unknown permissions or only a partial deny list as read-only', () => {
    expect(isReadOnlyUser({ role: 'unknown', permissions: null })).toBe(false);
    expect(isReadOnlyUser({ role: 'system', permissions: null })).toBe(false);
    expect(isReadOnlyUser({ role: 'system', permissions: publish(null, ['$JS.API.>']) })).toBe(false);
  });
});

describe('publish permissions', () => {
  it('permit subjects that are allowed and not denied', () => {
    const rights = publish(['$JS.API.>', 'A.*'], ['$JS.API.SERVER.>']);
    expect(mayPublish(rights, ['$JS', 'API', 'META', 'LEADER', 'STEPDOWN'])).toBe(true);
    expect(mayPublish(rights, ['$JS', 'API', 'SERVER', 'REMOVE'])).toBe(false);
    expect(mayPublish(rights, ['A', 'b'])).toBe(true);
    expect(mayPublish(rights, ['B', 'b'])).toBe(false);
  });

  it('permit everything when unknown, and everything not denied when there is no allow list', () => {
    expect(mayPublish(null, ['x'])).toBe(true);
    expect(mayPublish(publish(null, ['x.>']), ['y'])).toBe(true);
    expect(mayPublish(publish(null, ['x.>']), ['x', 'y'])).toBe(false);
  });

  it.each([
    ['a.*', 'a.b', true],
    ['a.*', 'a.b.c', false],
    ['a.>', 'a.b.c', true],
    ['a.>', 'a', false],
    ['>', 'a', true],
    ['a.*.c', 'a.b.c', true],
    ['a.*.c', 'a.b.d', false],
    ['*', 'a', true],
    ['a', 'a', true],
    ['a', 'A', false],
  ])('%s and %s: %s', (pattern, subject, expected) => {
    expect(patternMatches(pattern, subject.split('.'))).toBe(expected);
  });
});
