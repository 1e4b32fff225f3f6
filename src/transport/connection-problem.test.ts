import { describe, expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { classifyProblem, isAuthProblem, sanitize, type LinkEnding } from './connection-problem.ts';
import type { PreparedCredentials } from './credentials.ts';
import { watchPolicy } from './policy-watch.ts';

const login: PreparedCredentials = { authenticators: [], expires: null, secrets: ['hunter2', 'hunter'] };
const now = localMs(1_000_000);
const unresponsive: LinkEnding = {
  url: 'ws://n1:8080/',
  error: null,
  reason: '',
  opened: false,
  timedOut: false,
  blockedByPolicy: false,
};
const name = (ending: Partial<LinkEnding>, of = login) => classifyProblem({ ...unresponsive, ...ending }, of, now);

describe('the code of a connection problem', () => {
  it.each([
    ['wrongPassword', { error: { code: 'AUTHORIZATION_VIOLATION', text: "'Authorization Violation'" } }],
    ['wrongPassword', { reason: 'Authentication Failure', opened: true }],
    ['expiredCredentials', { error: { code: 'AUTHENTICATION_EXPIRED', text: "'User Authentication Expired'" } }],
    ['expiredCredentials', { error: { code: '', text: "'Account Authentication Expired'" } }],
    ['connectionLimit', { error: { code: 'NATS_PROTOCOL_ERR', text: "'maximum connections exceeded'" } }],
    ['connectionLimit', { reason: 'Maximum Connections Exceeded', opened: true }],
    ['connectionLimit', { error: { code: '', text: "'maximum account active connections exceeded'" } }],
    ['badCredentials', { error: { code: 'BAD_CREDS', text: 'BAD_CREDS' } }],
    ['unreachable', {}],
    ['unreachable', { timedOut: true }],
    ['noReply', { opened: true, timedOut: true }],
    ['unknown', { opened: true, reason: 'Maximum Payload Violation' }],
    ['blockedByPolicy', { blockedByPolicy: true }],
  ] as const)('is %s for %j', (code, ending) => {
    expect(name(ending)).toMatchObject({ code, url: 'ws://n1:8080/' });
  });

  it('indicates expiry when the server refuses credentials that have expired', () => {
    const refused = { reason: 'Authentication Failure' };
    expect(name(refused, { ...login, expires: localMs(now - 1) }).code).toBe('expiredCredentials');
    expect(name(refused, { ...login, expires: localMs(now + 1) }).code).toBe('wrongPassword');
  });

  it("comes with the server's message, unquoted, or null if there is none", () => {
    expect(name({ error: { code: '', text: "'Authorization Violation'" } }).detail).toBe('Authorization Violation');
    expect(name({}).detail).toBeNull();
  });

  it('identifies credential errors, which a retry cannot fix', () => {
    const about = (code: 'wrongPassword' | 'expiredCredentials' | 'badCredentials' | 'unreachable' | 'noReply') =>
      isAuthProblem({ code, url: null, detail: null });
    expect([about('wrongPassword'), about('expiredCredentials'), about('badCredentials')]).toEqual([true, true, true]);
    expect([about('unreachable'), about('noReply')]).toEqual([false, false]);
  });
});

describe('sanitised text', () => {
  it('has secrets masked longest first, so that no fragment remains', () => {
    expect(sanitize('no hunter2 for hunter', login.secrets)).toBe('no *** for ***');
  });

  it('has credentials in URLs masked', () => {
    expect(sanitize('cannot open ws://admin:geheim@n1/', [])).toBe('cannot open ws://***@n1/');
  });

  it('is one short line without characters that reorder or hide text', () => {
    expect(sanitize('a\r\nb\u202ec', [])).toBe('a b c');
    expect(sanitize('x'.repeat(1000), [])).toHaveLength(200);
  });

  it('is unaffected by an empty secret', () => {
    expect(sanitize('abc', [''])).toBe('abc');
  });
});

describe('the content security policy watcher', () => {
  const violation = (blockedURI: string) => Object.assign(new Event('securitypolicyviolation'), { blockedURI });

  it('detects when its own URL is blocked and ignores others', () => {
    const target = new EventTarget();
    const watch = watchPolicy('ws://n1:8080/', target);
    target.dispatchEvent(violation('ws://n2:8080/'));
    target.dispatchEvent(violation('inline'));
    expect(watch.blocked).toBe(false);
    target.dispatchEvent(violation('ws://n1:8080'));
    expect(watch.blocked).toBe(true);
  });

  it('ignores violations after it is stopped', () => {
    const target = new EventTarget();
    const watch = watchPolicy('ws://n1:8080/', target);
    watch.stop();
    target.dispatchEvent(violation('ws://n1:8080/'));
    expect(watch.blocked).toBe(false);
  });
});

it('masks a password of a few letters, but not those letters within a word', () => {
  expect(sanitize('maximum connections exceeded for pass=x', ['x'])).toBe('maximum connections exceeded for pass=***');
});
