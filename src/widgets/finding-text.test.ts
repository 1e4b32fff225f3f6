import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { domainName } from '../domain/base/ids';
import type { Finding } from '../domain/cluster/model/finding';
import { englishTranslator } from '../testing/messages';
import { fixtureNames, fixtureNow, modelFixture } from '../testing/model-fixtures';
import { setLocale } from '../ui/locale';
import type { Translate } from '../ui/translate';
import { describeFinding } from './finding-text';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const finding = (code: Finding['code'], values: Finding['values']): Finding => ({
  id: code,
  code,
  severity: 'P1',
  subject: { kind: 'meta', domain: domainName('') },
  firstSeen: fixtureNow,
  lastSeen: fixtureNow,
  phase: 'open',
  values,
});
const reported = (code: Finding['code'], values: Finding['values']) => {
  const { title, evidence } = describeFinding(t, finding(code, values));
  return evidence === '' ? title : `${title} | ${evidence}`;
};

test('multiple streams with the same cause are counted, and never titled with a server name', () => {
  const values = { streams: 3, servers: ['n3'], stream: 'AUDIT', account: 'APP', have: 0, need: 1, of: 1 };
  expect(reported('streamUnreachable', values)).toBe('3 streams are unavailable | missing: n3 · including APP / AUDIT');
});

test('a single stream is named with its account', () => {
  const values = { streams: 1, servers: ['n3', 'n4'], stream: 'ORDERS', account: 'APP', have: 1, need: 2, of: 3 };
  expect(reported('streamNoQuorum', values)).toBe('APP / ORDERS has lost quorum | missing: n3, n4');
});

test('missing servers are listed with the punctuation of the language', () => {
  setLocale('zh-CN');
  onTestFinished(() => setLocale('en'));
  expect(reported('metaOneShort', { servers: ['n3', 'n4'], have: 3, need: 3, of: 5 })).toContain('n3、n4');
});

test('a stream with no missing server names no server', () => {
  const values = { streams: 1, servers: [], stream: 'ORDERS', account: 'APP' };
  expect(reported('streamReduced', values)).toBe('APP / ORDERS is under-replicated');
});

test('an announced shutdown is distinguished from a crash', () => {
  expect(reported('serverSilent', { server: 'n3', announced: 'no' })).toBe(
    'n3 is not responding | no shutdown announced',
  );
  expect(reported('serverSilent', { server: 'n3', announced: 'shutdown' })).toBe(
    'n3 is not responding | shutdown announced',
  );
});

test('server alarms explain their consequences', () => {
  expect(reported('outOfStorage', { server: 'n3' })).toBe(
    'n3 is out of disk space | the server has disabled JetStream',
  );
  expect(reported('apiLimitReached', { server: 'n3', dropped: 10_000 })).toBe(
    'n3 is dropping JetStream API requests | queue limit reached, 10,000 requests dropped',
  );
  expect(reported('metaRescue', { have: 1, need: 1, of: 3 })).toBe(
    'The meta group is running without a majority | 1/3 peers up · quorum 1',
  );
  expect(reported('serverUnhealthy', { server: 'n3', reason: 'JetStream not enabled (10076)', others: 1 })).toBe(
    'n3 is failing its health check | JetStream not enabled (10076) · 1 more error',
  );
});

test('a stalled consumer shows its outstanding acks, an unbound one only its backlog', () => {
  const values = { account: 'APP', stream: 'ORDERS', consumer: 'ship', pending: 1_200, ackPending: 1_000 };
  expect(reported('consumerStalled', values)).toBe(
    'APP / ORDERS / ship is stalled | outstanding acks at the limit (1,000) · 1,200 unprocessed messages',
  );
  expect(reported('consumerUnbound', values)).toBe(
    'APP / ORDERS / ship has no subscriber | 1,200 unprocessed messages',
  );
});

test('an offline stream shows the reason from the server', () => {
  const values = { streams: 1, account: 'APP', stream: 'ORDERS', reason: 'unsupported' };
  expect(reported('streamOffline', values)).toBe('APP / ORDERS is offline on its servers | unsupported');
});

test('names are shown literally', () => {
  expect(reported('serverSilent', { server: 'a\u202Eb', announced: 'no' })).toContain('a\\u202eb');
});

test.each(fixtureNames)('every finding in the fixture %s has complete text', (name) => {
  for (const found of modelFixture(name).findings) {
    const texts = Object.values(describeFinding(t, found)).join(' ');
    expect(texts).not.toMatch(/\{\{|undefined|NaN|overview:/);
  }
});
