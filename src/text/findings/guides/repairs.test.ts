import { describe, expect, test } from 'vitest';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import enMeta from '#text/catalogues/en/findings-meta.ts';
import enReplicas from '#text/catalogues/en/findings-replicas.ts';
import enServers from '#text/catalogues/en/findings-servers.ts';
import enWork from '#text/catalogues/en/findings-work.ts';
import { repairGuides } from './repairs.ts';

const texts = { ...enMeta, ...enReplicas, ...enServers, ...enWork };
const domain = domainName('hub');
const keyOf = (name: string) => streamKey(domain, accountId('APP'), streamName(name));
const stream = (name: string): FindingSubject => ({ kind: 'stream', stream: keyOf(name), name });
const meta: FindingSubject = { kind: 'meta', domain, name: 'hub' };

/** The steps that apply, in English. */
function stepsOf(
  code: Exclude<FindingCode & keyof typeof texts, `version${string}`>,
  values: Finding['values'],
  ...subjects: Finding['subjects']
) {
  const times = { firstSeen: localMs(0), lastSeen: localMs(0) };
  const rest = { id: code, severity: 'P1', count: subjects.length, causedBy: [], phase: 'open', ...times } as const;
  const guide = repairGuides[code]?.({ code, values, subjects, ...rest }) ?? [];
  const lines = texts[code].steps.split('\n');
  expect(guide.length).toBeLessThanOrEqual(lines.length);
  return lines.flatMap((text, at) => (guide[at] === null ? [] : { text, aids: guide[at] ?? [] }));
}

type Steps = ReturnType<typeof stepsOf>;
const aidsOf = (steps: Steps) => steps.flatMap(({ aids }) => aids);
const commandsOf = (steps: Steps) => aidsOf(steps).flatMap((aid) => (aid.kind === 'repair' ? aid.command : []));

describe('a lost meta quorum', () => {
  const lost = (version: string, have = 1) => stepsOf('metaNoQuorum', { version, have, servers: ['n2'] }, meta);
  const [empty, upgrade, route, rescue] = [/empty disks/, /^Upgrade/, /Without any route/, /rescue the meta group/];

  test.each([
    ['2.10.27', 1, [empty]],
    ['2.11.17', 2, [empty]],
    ['2.12.0', 1, [upgrade, route, rescue]],
    ['2.15.1', 1, [route, rescue]],
    ['2.15.1', 2, [rescue]],
    ['', 2, [upgrade, rescue]],
  ])('on version %j with %i left has the last resort that works there', (version, have, expected) => {
    const lastResort = lost(version, have).slice(3);
    expect(lastResort.map(({ text }) => text)).toEqual(expected.map((words): unknown => expect.stringMatching(words)));
  });

  test('is rescued only from 2.15, and with no check ticked', () => {
    expect(commandsOf(lost('2.14.5'))).toEqual([]);
    expect(commandsOf(lost('2.15.0'))).toEqual([{ kind: 'metaRescue', domain, checks: [] }]);
  });
});

const missing = { servers: ['n2'], peerIds: ['C7B8kAbl'] };
const targets = [
  { kind: 'server', name: 'n2' },
  { kind: 'peer', id: 'C7B8kAbl' },
];

test('metaRescue removes each missing peer, not as its first step, and accepts no loss', () => {
  const steps = stepsOf('metaRescue', missing, meta);
  const removal = { kind: 'serverRemove', domain, givenUp: { streams: 0, accounts: [] } };
  expect(commandsOf(steps.slice(0, 1))).toEqual([]);
  expect(commandsOf(steps)).toEqual(targets.map((target) => ({ ...removal, target })));
});

test.each([
  ['metaPeerGone', meta],
  ['streamNoQuorum', stream('S')],
  ['streamUnreachable', stream('S')],
] as const)('%s leads to the replacement of each missing peer, after its first step', (code, subject) => {
  const aids = aidsOf(stepsOf(code, missing, subject).slice(1));
  expect(aids.flatMap((aid) => (aid.kind === 'replace' ? [aid.target] : []))).toEqual(targets);
});

describe('diverged replicas', () => {
  const diverged = (leader: string, version: string) =>
    stepsOf('replicasDiffer', { fullest: 'n1', leader, version }, stream('S'), stream('OTHER'));
  const rebuilds = (steps: Steps) => aidsOf(steps).filter(({ kind }) => kind === 'rebuild');

  test.each([
    ['2.11.0', 'n1'],
    ['2.10.27', null],
  ])('on %s are not rebuilt until the fullest is the leader', (version, preferred) => {
    const steps = diverged('n3', version);
    expect(commandsOf(steps)).toEqual([{ kind: 'streamStepDown', stream: keyOf('S'), preferred }]);
    expect(rebuilds(steps)).toEqual([]);
  });

  test('are then rebuilt, but only in the stream whose leader is known to be right', () => {
    const steps = diverged('n1', '2.15.1');
    expect(commandsOf(steps)).toEqual([]);
    expect(rebuilds(steps)).toEqual([{ kind: 'rebuild', stream: keyOf('S') }]);
    expect(aidsOf(steps)).toContainEqual({
      kind: 'shell',
      text: 'nats backup stream S ./S-backup --check --js-domain=hub',
      account: 'APP',
    });
  });
});
