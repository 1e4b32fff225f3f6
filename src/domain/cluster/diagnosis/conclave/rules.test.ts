import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { ruleTable, type ClusterState } from '#testing/rule-table.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { PollRound } from '#domain/replies/observation.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';

const day = 86_400_000;
const three = aCluster().withServers('n1', 'n2', 'n3');
const disconnected: ClusterState = (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] });

const given =
  (sources: (ms: number) => Partial<RuleSources>): ClusterState =>
  (ms) => ({ observations: three.poll(ms), sources: sources(ms) });
const expiring = (left: number) => given((ms) => ({ ownExpiry: () => ({ asOf: at(ms), value: at(left) }) }));

/** A poll of HEALTHZ with every liveness poll, or only with the first. */
const polled =
  (change: Partial<PollRound>, { cluster = three, isRepeated = true, denied = [] as string[] } = {}) =>
  (ms: number, elapsed: number) => {
    const round: PollRound = {
      ...{ id: 1_000_000 + ms, request: 'health', startedAt: at(ms), endedAt: at(ms + 50), responseTimes: new Map() },
      ...{ answered: ['n1', 'n2', 'n3'].map(serverName), undecodable: [], interrupted: false, ...change },
    };
    const own = isRepeated || elapsed === 0 ? [{ kind: 'round', round } as const] : [];
    return { observations: [...cluster.poll(ms), ...own], sources: { denied: () => denied } };
  };
const withoutN3 = { answered: ['n1', 'n2'].map(serverName) };
const unreadable = { undecodable: [{ what: 'HEALTHZ', reason: 'data.status: not a text', server: serverName('n2') }] };

const withEvents = three.withStream('EVENTS', ['n1']);
const storing =
  (slowsPolls: boolean | null, isPaused = false): ClusterState =>
  (ms) => {
    const [key, account] = [streamKey(domainName(''), accountId('APP'), streamName('EVENTS')), accountId('APP')];
    const apiEchoes =
      slowsPolls === null ? [] : [{ key, account, bytesPerMinute: 65_536, raisedUntil: null, slowsPolls, isPaused }];
    return { observations: withEvents.poll(ms), sources: { apiEchoes } };
  };

ruleTable([
  {
    code: 'pollsSlowed',
    severity: 'P3',
    says: /EVENTS stores every API response \| .* 64.*KiB a minute to it, which is 90.*MiB a day\. The figures of streams are .* old/,
    good: storing(null),
    bad: storing(true),
    unknown: disconnected,
  },
  {
    code: 'pollsSlowed',
    severity: 'P3',
    says: /EVENTS stores every API response \| .* nearly full\. Conclave has paused its polls/,
    good: storing(null),
    bad: storing(true, true),
    unknown: disconnected,
  },
  {
    code: 'pollsStored',
    severity: 'advice',
    says: /EVENTS stores the responses to Conclave’s API requests \| .* 90.*MiB a day\.$/,
    good: storing(null),
    bad: storing(false),
    unknown: disconnected,
  },
  {
    code: 'subscriptionsLimited',
    severity: 'advice',
    says: /“maximum subscriptions exceeded”.* given up: \$JS\.EVENT\.ADVISORY\.API\.$/,
    good: given(() => ({ givenUpSubjects: null })),
    bad: given(() => ({ givenUpSubjects: ['$JS.EVENT.ADVISORY.API'] })),
    unknown: disconnected,
  },
  {
    code: 'conclaveJwtExpiring',
    severity: 'P2',
    says: /^Conclave’s own credentials expire soon \| Expiry of its user JWT: /,
    good: expiring(15 * day),
    bad: expiring(2 * day),
    unknown: three,
  },
  {
    code: 'pollsFailing',
    severity: 'P3',
    says: 'Some of Conclave’s polls keep failing | Servers that are running, but do not respond in time to HEALTHZ: n3.',
    good: polled({}),
    bad: polled(withoutN3),
    unknown: disconnected,
    harmless: {
      'a server that is down': polled(withoutN3, { cluster: three.kill('n3') }),
      'a server that has just started': polled(withoutN3, { cluster: three.restart('n3', 19_000) }),
      'a single poll': polled(withoutN3, { isRepeated: false }),
      'a request that is denied': polled({ answered: [], interrupted: true }, { denied: ['HEALTHZ'] }),
    },
  },
  {
    code: 'repliesUnreadable',
    severity: 'P3',
    says: 'Conclave cannot read some responses | Request: HEALTHZ. Servers: n2. Reason: data.status: not a text',
    good: polled({}),
    bad: polled(unreadable),
    unknown: disconnected,
    harmless: { 'a single poll': polled(unreadable, { isRepeated: false }) },
  },
  {
    code: 'requestsDenied',
    severity: 'advice',
    says: 'Conclave’s user may not see everything | Requests that were denied, or got no response when Conclave signed in: HEALTHZ.',
    good: polled({}),
    bad: polled({}, { denied: ['HEALTHZ'] }),
    unknown: three,
  },
]);

it('one failed read of an account does not keep pollsFailing open while all streams are polled', () => {
  const replay = new Replay();
  const isOpenAfter = (from: number, to: number, change: Partial<PollRound>, isRepeated = true) => {
    for (let ms = from; ms < to; ms += 5000) {
      const placement = polled({ request: 'placement' })(ms + 1, 0).observations;
      replay.then(ms + 200, polled(change, { isRepeated })(ms, ms - from).observations, placement);
    }
    return replay.findings.some(({ code, phase }) => code === 'pollsFailing' && phase === 'open');
  };
  expect(isOpenAfter(0, 240_000, { request: 'account', answered: [] })).toBe(true);
  expect(isOpenAfter(240_000, 330_000, { request: 'account', answered: [] }, false)).toBe(false);
});
