import { describe, expect, it } from 'vitest';
import { at, clockSkew } from '#testing/builders.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import { linkDown, n3Dead, reporting, three, varzOf } from '#testing/server-states.ts';
import { accountId, serverId, serverName, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { serverRules } from './rules.ts';

const good = reporting();
const dead = three.kill('n3').withMetaRow('n3', { active: 60_000, current: false });
const restarted = reporting({ cluster: three.restart('n3', 0) });
const place = { account: accountId('APP'), stream: streamName('BIG') };
const written = three.withStream('BIG', ['n1', 'n2', 'n3']);
const noSpace = (ms: number): Observation => ({
  kind: 'advisory',
  at: at(ms + 50),
  advisory: { kind: 'outOfStorage', id: `${ms}`, time: null, server: serverName('n3'), run: serverId('n3-run1') },
});

/** `n3` is replaced every 10 s, up to `times`. */
const restarting = (times: number, isAnnounced: boolean) =>
  reporting((ms, elapsed) => {
    const runAt = (time: number) => three.changeServer('n3', { run: 1 + Math.min(times, Math.floor(time / 10_000)) });
    const isReplaced = elapsed > 0 && elapsed % 10_000 === 0 && elapsed <= times * 10_000;
    const events = isAnnounced && isReplaced ? [runAt(elapsed - 1).departureOf('n3', ms - 1000)] : [];
    return { cluster: runAt(elapsed), events };
  });

const twins = (domain: string) => (ms: number, elapsed: number) => {
  const meta = { leader: null, peer: null, size: 3, replicas: null, pendingRequests: 0, quorumNeeded: null };
  const peer = { meta: { ...meta, rescue: false, snapshot: null } };
  const twin = three.changeServer('n3', { run: 2, domain });
  const value = [
    varzOf(twin, 'n3', ms, { ...peer, started: serverMs(at(ms - 60_000) + clockSkew) }),
    ...three.up.map((name) => varzOf(three, name, ms, peer)),
  ];
  return { ...good(ms, elapsed), sources: { varz: { value, asOf: at(ms) } } };
};

const cases: readonly RuleCase[] = [
  {
    code: 'serverSilent',
    severity: 'P2',
    says: 'n3 is not responding | No shutdown was announced.',
    good,
    bad: dead,
    unknown: linkDown,
    harmless: { 'one missed poll': (_, elapsed) => (elapsed === 0 ? dead : three) },
  },
  {
    code: 'serverAbsent',
    severity: 'P2',
    says: 'n4 is not responding | It is a peer of the meta group or was seen earlier, and has not responded since Conclave connected.',
    good,
    bad: three.withServer('n4', { up: false }),
    repaired: three.withServer('n4'),
    unknown: linkDown,
    harmless: { 'a server that joins': (_, elapsed) => three.withServer('n4', { up: elapsed > 0 }) },
  },
  {
    code: 'serverUnheard',
    severity: 'P2',
    says: 'n3 is not responding | It is still running and in contact with n1.',
    good,
    bad: three.kill('n3').withMetaRow('n3', { active: 300, current: true }),
    unknown: linkDown,
    harmless: { 'a server that the leader has lost too': dead },
  },
  {
    code: 'serverStopped',
    severity: 'P2',
    says: 'n3 is stopped | It announced its shutdown.',
    good,
    bad: reporting((ms, elapsed) => ({ cluster: dead, events: elapsed === 0 ? [three.departureOf('n3', ms)] : [] })),
    repaired: restarted,
    unknown: linkDown,
  },
  {
    code: 'serverLeaving',
    severity: 'P2',
    says: 'n3 is in lame duck mode | It responds until it exits.',
    good,
    bad: reporting((ms, elapsed) => ({ events: elapsed === 0 ? [three.departureOf('n3', ms, 'lameduck')] : [] })),
    repaired: restarted,
    unknown: linkDown,
  },
  {
    code: 'outOfStorage',
    severity: 'P1',
    says: 'n3 is out of disk space | The server has disabled JetStream.',
    good,
    bad: reporting((ms, elapsed) => ({ totals: { disabled: true }, events: elapsed === 0 ? [noSpace(ms)] : [] })),
    repaired: restarted,
    unknown: linkDown,
  },
  {
    code: 'writeError',
    severity: 'P1',
    says: 'n3 cannot write to its disk | Its health check reports: stream write error: input/output error',
    good,
    bad: reporting({ cluster: written, errors: [{ ...place, text: 'stream write error: input/output error' }] }),
    repaired: restarted,
    // Without HEALTHZ, for longer than its last reply counts.
    unknown: written,
    clearsWithin: 120_000,
  },
  {
    code: 'jetStreamDisabled',
    severity: 'P2',
    says: 'JetStream is disabled on n3 | The server is running and responds, but reports that JetStream is off.',
    good,
    bad: reporting({ totals: { disabled: true } }),
    unknown: linkDown,
    harmless: {
      'a removed server': reporting({ cluster: three.withMembers(['n1', 'n2']), totals: { disabled: true } }),
      'a server without JetStream': reporting({
        cluster: three.withServer('n4', { jetstream: false }).withMetaLeader(null),
        totals: { disabled: true },
        on: ['n4'],
      }),
    },
  },
  {
    code: 'serverUnhealthy',
    severity: 'P2',
    says: 'n3 is failing its health check | Errors: 2. The first: z',
    good,
    bad: reporting({ cluster: written, errors: [{ ...place, text: 'stream not found' }, { text: 'z' }] }),
    unknown: n3Dead,
    harmless: {
      'errors for 20 s': reporting((_, elapsed) => ({ errors: elapsed < 20_000 ? [{}] : [] })),
      'a server that has just started': reporting({ cluster: three.restart('n3', 20_000), errors: [{}] }),
      'a stream with a dead replica': reporting({
        cluster: written.withStream('BIG', ['n1', 'n2', 'n3', 'n4']).withServer('n4', { up: false }),
        errors: [place],
      }),
      'a removed server': reporting({ cluster: three.withMembers(['n1', 'n2']), errors: [{}] }),
      'a meta group without a leader': reporting({ cluster: three.withMetaLeader(null), errors: [{}] }),
      'a write error, which has its own finding': reporting({ errors: [{ text: 'meta layer write error' }] }),
    },
  },
  {
    code: 'duplicateName',
    severity: 'P1',
    says: 'Two servers are named n3 | The IDs n3-run1 and n3-run2 both respond as n3. The second started 1 min ago.',
    good,
    bad: twins(''),
    unknown: three,
    harmless: { 'a restart': restarted },
  },
];

ruleTable(cases, serverRules);

describe('a restart loop', () => {
  const after = (times: number, isAnnounced: boolean) =>
    new Watch().keep(restarting(times, isAnnounced), times * 10_000 + 4000);

  it.each([
    [2, false, undefined],
    [3, false, { restarts: 3, crashes: 3 }],
    [5, true, undefined],
    [6, true, { restarts: 6, crashes: 0 }],
  ])('after %i restarts, announced: %s', (times, isAnnounced, values) => {
    const finding = after(times, isAnnounced).find('restartLoop');
    if (values) expect(finding).toMatchObject({ severity: 'P2', values });
    else expect(finding).toBeUndefined();
  });

  it('explains that the server is down, holds while it is, and clears once it has stayed up', () => {
    const running = three.changeServer('n3', { run: 4 });
    const watch = after(3, false).keep(running.kill('n3'), 320_000);
    expect(watch.find('restartLoop')).toMatchObject({ id: 'restartLoop:n3', phase: 'open' });
    expect(watch.replay.findings.find(({ id }) => id === 'serverDown:n3')?.causedBy).toEqual(['restartLoop:n3']);
    expect(watch.keep(running, 10_000).find('restartLoop')).toBeUndefined();
  });

  it('is not two servers of one name that respond in turns', () => {
    const inTurns = (ms: number) => three.changeServer('n3', { run: 1 + ((ms / 2000) % 2) });
    expect(new Watch().keep(inTurns, 60_000).find('restartLoop')).toBeUndefined();
  });
});

describe('a server that is down', () => {
  it('dates from its last response, its announcement, or the meta leader’s last contact', () => {
    expect(new Watch().keep(three, 2000).keep(dead, 4000).find('serverSilent')?.firstSeen).toBe(at(20));
    const stopped = reporting({ cluster: dead, events: [three.departureOf('n3', 500)] });
    expect(new Watch().keep(three, 2000).keep(stopped, 2000).find('serverStopped')?.firstSeen).toBe(at(500));
    expect(new Watch().keep(dead, 4000).find('serverAbsent')?.firstSeen).toBe(at(20 - 60_000));
  });
});

it('one name in two domains is less severe', () => {
  expect(new Watch().keep(twins('EDGE'), 20_000).find('duplicateName')?.severity).toBe('P3');
});
