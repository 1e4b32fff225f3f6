import { expect, test } from 'vitest';
import { aConsumer, aFinding, anIncident, aStream } from '#testing/incidents.ts';
import { accountId, serverName } from '#domain/base/ids.ts';
import { findAddressed, findingAbout, type Concern } from './concern.ts';
import { serverSubject } from './subjects.ts';

const n3 = serverName('n3');
const down = aFinding({ code: 'serverSilent', subjects: [serverSubject(n3)] });
const reduced = aFinding({ code: 'streamReduced', subjects: [aStream('A')] });
const crash = { ...anIncident(down, reduced), replicas: { server: n3, inSync: 0, of: 20 } };
const stalled = anIncident(aFinding({ code: 'consumerStalled', subjects: [aConsumer('B', 'one')] }));

test.each<[Concern, readonly string[]]>([
  [{ kind: 'server', server: n3 }, ['serverSilent']],
  [{ kind: 'server', server: serverName('n1') }, []],
  [aStream('A'), ['streamReduced']],
  [aStream('B'), ['consumerStalled']],
  [aConsumer('A', 'any'), ['streamReduced']],
  [aConsumer('B', 'two'), []],
  [{ kind: 'account', account: accountId('APP') }, ['streamReduced', 'consumerStalled']],
  [{ kind: 'account', account: accountId('OTHER') }, []],
  [{ kind: 'meta' }, []],
  [{ kind: 'lag' }, ['streamReduced']],
])('the page of %j shows %j', (concern, codes) => {
  expect([crash, stalled].flatMap((one) => findingAbout(one, concern, [])?.code ?? [])).toEqual(codes);
});

test('a stream that no finding names is concerned by the loss of one of its servers', () => {
  expect(findingAbout(crash, aStream('Z'), [n3])).toBe(down);
});

test('a consequence has an address, with or without its incident', () => {
  expect(findAddressed([stalled, crash], crash.id, '')).toEqual({ incident: crash, consequence: undefined });
  expect(findAddressed([stalled, crash], crash.id, reduced.id)).toEqual({ incident: crash, consequence: reduced });
  expect(findAddressed([stalled, crash], reduced.id, '')).toEqual({ incident: crash, consequence: reduced });
  expect(findAddressed([stalled], crash.id, '').incident).toBeUndefined();
});
