import { describe, expect, it } from 'vitest';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { localMs, serverMs } from '#domain/base/time.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import type { SeenConsumer } from './consumers.ts';
import type { ConversionChoices } from './handover.ts';
import type { OrderedPlan, SeenStream } from './plan.ts';
import { planComeBack } from './plan-come-back.ts';
import { planConversion, type ConversionFacts } from './plan-conversion.ts';
import { planFailover, type FailoverFacts } from './plan-failover.ts';
import { settingsIn } from './settings.ts';

const keyOf = (name: string, account = 'APP', domain = '') =>
  streamKey(domainName(domain), accountId(account), streamName(name));
const servers = (version: string, free = 1e9) => ({
  version: parseVersion(version),
  versions: [parseVersion(version)],
  free: Array.from({ length: 3 }, () => ({ file: free, memory: free })),
});
const stream = (settings: JsonObject, state: Partial<SeenStream> = {}): SeenStream => ({
  settings: { name: 'S', subjects: ['s.>'], storage: 'file', retention: 'limits', num_replicas: 3, ...settings },
  state: {},
  messages: 100,
  bytes: 10_000,
  firstSeq: 1,
  lastSeq: 100,
  firstTime: null,
  lastTime: null,
  servers: ['n1', 'n2', 'n3'].map(serverName),
  isSettled: true,
  ...state,
});
const consumer = (name: string, settings: JsonObject = {}): SeenConsumer => ({
  name,
  settings: {
    durable_name: name,
    deliver_policy: 'all',
    ack_policy: 'explicit',
    filter_subject: `s.${name}`,
    ...settings,
  },
  ackFloor: 60,
  delivered: 70,
  ackPending: 5,
  pending: 15,
});
const obstaclesOf = ({ plan }: OrderedPlan) => plan.obstacles.map(({ code }) => code);
const noteOf = ({ plan }: OrderedPlan, code: string) => plan.notes.find((one) => one.code === code);

function convert(
  choices: Partial<ConversionChoices>,
  old: JsonObject = {},
  facts: Partial<ConversionFacts> = {},
  version = '2.15.3',
) {
  return planConversion(
    {
      kind: 'convert',
      stream: keyOf('S'),
      to: { cluster: null, stream: keyOf('S') },
      storage: 'file',
      retention: 'limits',
      replicas: 3,
      ...choices,
    },
    {
      stream: stream(old),
      consumers: [],
      isLastDeleted: false,
      idAge: null,
      inflow: idle,
      damaged: [],
      here: servers(version),
      there: servers(version),
      quota: null,
      takenNames: [],
      overlapping: [],
      copies: [],
      ...facts,
    },
  );
}

const notPlain = [
  { name: 'KV_conf' },
  { name: 'OBJ_files' },
  { allow_msg_counter: true },
  { allow_msg_schedules: true },
  { allow_msg_ttl: true },
  { allow_rollup_hdrs: true },
  { sources: [{ name: 'A' }] },
];
const idle = { messages: 0, bytes: 0 };
const busy = { messages: 50, bytes: 5000 };
const toMemory = { storage: 'memory' } as const;
const elsewhere = { to: { cluster: null, stream: keyOf('S', 'OTHER') } };

describe('the plan of a conversion', () => {
  it.for([
    ['2.12.0', toMemory, {}, 'mirror'],
    ['2.15.0', toMemory, {}, 'snapshot'],
    ['2.15.0', toMemory, { name: 'KV_conf', allow_msg_ttl: true, allow_rollup_hdrs: true }, 'snapshot'],
    ['2.12.0', toMemory, { name: 'KV_conf' }, 'notByMirror'],
    ['2.12.0', toMemory, { allow_direct: true }, 'notByMirror'],
    ['2.15.0', toMemory, { retention: 'interest' }, 'snapshot'],
    ['2.15.0', {}, { retention: 'workqueue' }, 'snapshot'],
    ['2.11.0', elsewhere, { retention: 'workqueue' }, 'snapshot'],
    ['2.11.17', toMemory, {}, 'needsNewer'],
    ['2.14.0', {}, { retention: 'workqueue' }, 'needsNewer'],
    ['2.14.0', { ...elsewhere, ...toMemory }, {}, 'needsNewer'],
    ['2.10.27', elsewhere, {}, 'tooOld'],
  ] as const)('on %s, of %o from %o, is: %s', ([version, choices, old, expected]) => {
    const planned = convert(choices, old, {}, version);
    const { figures } = planned.plan;
    expect(planned.order === null ? obstaclesOf(planned) : [figures?.kind === 'convert' && figures.way]).toEqual([
      expected,
    ]);
  });

  it.for([
    ['noChange', {}, {}, {}],
    ['editable', { retention: 'interest' }, {}, {}],
    ['notCopied', toMemory, { no_ack: true }, {}],
    ['notCopied', toMemory, { allow_msg_schedules: true }, {}],
    ['notCopied', toMemory, { sources: [{ name: 'A' }] }, {}],
    ['notCopied', toMemory, { of_tomorrow: { days: [1] } }, {}],
    ['notCopied', toMemory, {}, { consumers: [consumer('a', { of_tomorrow: true })] }],
    ['bucketChanges', { retention: 'workqueue' }, { name: 'KV_conf' }, {}],
    ['countersChange', { ...toMemory, retention: 'interest' }, { allow_msg_counter: true }, {}],
    ['sealed', toMemory, { sealed: true }, {}],
    ['copies', toMemory, { mirror: { name: 'A' } }, {}],
    ['isCopied', toMemory, {}, { consumers: [consumer('feed', { ack_policy: 'flow_control' })] }],
    ['damaged', toMemory, {}, { damaged: ['n1'] }],
    ['noFloor', toMemory, {}, { consumers: [{ ...consumer('a', { deliver_policy: 'new' }), ackFloor: 0 }] }],
    [
      'shortLived',
      { ...toMemory, retention: 'interest' },
      { retention: 'interest' },
      { consumers: [consumer('a', { durable_name: '', inactive_threshold: 60e9 })] },
    ],
    ['isCopied', toMemory, {}, { copies: ['M'] }],
    ['isClosed', toMemory, { subjects: ['$CONCLAVE.CLOSED.x'] }, {}],
    ['outgrowsLimit', {}, { storage: 'memory', max_bytes: 11_000 }, {}],
    ['noRoom', toMemory, {}, { quota: 29_000 }],
    ['noRoom', toMemory, { max_bytes: 2e9 }, {}],
    ['tooFewServers', { ...toMemory, replicas: 5 }, {}, {}],
    ['targetOlder', elsewhere, {}, { there: servers('2.14.0') }],
    [
      'notForQueue',
      { retention: 'workqueue' },
      {},
      { consumers: [consumer('a'), consumer('b', { filter_subject: 's.*' })] },
    ],
  ] as const)('is refused with %s', ([code, choices, old, facts]) => {
    expect(obstaclesOf(convert(choices, old, facts))).toEqual([code]);
  });

  it.for([
    [{}, null, 'mirror', undefined],
    [{}, 1e9, 'snapshot', ['Nats-Msg-Id']],
    [{ allow_msg_ttl: true }, null, 'snapshot', ['allow_msg_ttl']],
  ] as const)('of a large stream with %o and IDs of the age %s goes by a %s', ([old, idAge, way, reasons]) => {
    const planned = convert(toMemory, {}, { stream: stream(old, { messages: 50_000 }), idAge });
    expect([planned.plan.figures, noteOf(planned, 'noMirror')?.names]).toMatchObject([{ way }, reasons]);
  });

  it('before 2.15 waits until no ID is left in the duplicate window', () => {
    const after = (idAge: number) => obstaclesOf(convert(toMemory, { duplicate_window: 120e9 }, { idAge }, '2.12.0'));
    expect([after(119_000), after(121_000)]).toEqual([['idsTooYoung'], []]);
  });

  it.for([
    [{ max_msgs: 500 }, busy, true],
    [{ max_bytes: 50_000 }, busy, true],
    [{ max_msgs_per_subject: 100 }, busy, true],
    [{ max_age: 20e9 }, busy, true],
    [{ max_msgs: 500 }, idle, false],
    [{ max_msgs: 50_000, max_age: 3600e9 }, busy, false],
    [{ max_msgs: 500, discard: 'new' }, busy, false],
    [{ max_msgs_per_subject: 1 }, busy, false],
  ] as const)('of %o under %o could push out what its paused consumers need: %s', ([old, inflow, isRefused]) => {
    const planned = convert(toMemory, old, { consumers: [consumer('a')], inflow });
    expect(obstaclesOf(planned)).toEqual(isRefused ? ['wouldDisplace'] : []);
    expect(obstaclesOf(convert(toMemory, old, { inflow }))).toEqual([]);
  });

  it('keeps unknown fields that are empty and exact numbers, and drops what the new storage cannot have', () => {
    const old = {
      max_age: 31_536_000_000_000_001n,
      of_tomorrow: [],
      compression: 's2',
      metadata: { team: 'a', '_nats.ver': '2' },
    };
    const wanted = settingsIn(convert(toMemory, old).order!.wanted);
    expect(wanted).toMatchObject({ storage: 'memory', max_age: old.max_age, of_tomorrow: [] });
    expect([wanted['compression'], wanted['metadata']]).toEqual([undefined, { team: 'a' }]);
  });

  it('counts what a queue drops and what is delivered again', () => {
    const consumers = [consumer('a'), consumer('b')];
    const toQueue = convert({ retention: 'workqueue' }, {}, { consumers });
    expect([toQueue.plan.removes?.atMost, toQueue.plan.redelivered]).toEqual([60, 20]);
    expect(convert({ ...toMemory, retention: 'interest' }, {}, { consumers }).plan.removes?.atMost).toBe(80);
    const queue = convert({ ...toMemory, retention: 'workqueue' }, { retention: 'workqueue' }, { consumers });
    expect(noteOf(queue, 'failedAgain')?.amount).toBe(60);
    expect(convert(toMemory, {}, { consumers }).plan.removes).toBeUndefined();
  });

  it('names the consumers whose deliver policy cannot be kept', () => {
    const consumers = [consumer('a'), consumer('b', { deliver_policy: 'new' })];
    const named = (version: string) => noteOf(convert(toMemory, {}, { consumers }, version), 'policyChanges')?.names;
    expect(['2.15.0', '2.14.0', '2.12.0'].map(named)).toEqual([undefined, ['b'], ['a', 'b']]);
  });
});

describe('the plan of a failover', () => {
  const origin = {
    stream: keyOf('S', 'APP', 'east'),
    settings: { subjects: ['s.>'] },
    lastSeq: 130,
    firstNeeded: 131,
    consumers: [],
    seenAt: null,
  };
  const failOver = (facts: Partial<FailoverFacts>, link: JsonObject = {}) =>
    planFailover(
      { kind: 'failOver', stream: keyOf('M'), subjects: [] },
      {
        mirror: stream({ mirror: { name: 'S', ...link } }),
        here: servers('2.12.0'),
        consumers: [],
        origin,
        isCopying: true,
        overlapping: [],
        ...facts,
      },
    );

  it('promises no loss only if the origin responds and the mirror is copying', () => {
    const stranded = [{}, { isCopying: false }, { origin: { ...origin, seenAt: localMs(1) } }].map(
      (facts) => failOver(facts).plan.figures,
    );
    const open = { stranded: { least: 30, most: null } };
    expect(stranded).toMatchObject([{ stranded: { most: 0 } }, open, open]);
  });

  it('says how many messages the consumers of an origin that responds get again', () => {
    const consumers = [{ name: 'a', settings: '{}', floor: 60, delivered: 67 }];
    expect(failOver({ origin: { ...origin, consumers } }).plan.redelivered).toBe(7);
  });

  it.for([...notPlain, { retention: 'workqueue' }, { retention: 'interest' }])('is refused for %o', (special) => {
    const settings = { ...origin.settings, ...special };
    const link = 'name' in special ? special : {};
    expect(obstaclesOf(failOver({ origin: { ...origin, settings } }, link))).toEqual(['notPlainFailover']);
  });

  it('is refused if the pause of its consumers could push out their messages', () => {
    const consumers = [{ name: 'a', settings: '{}', floor: 130, delivered: 130 }];
    const limited = { ...origin, settings: { ...origin.settings, max_msgs: 500 }, consumers };
    const under = (inflow: typeof idle) =>
      obstaclesOf(failOver({ origin: { ...limited, load: { unread: idle, inflow } } }));
    expect([under(busy), under(idle)]).toEqual([['wouldDisplace'], []]);
  });

  it('is refused without the origin if the mirror keeps less than it, and lacks what was last needed', () => {
    const away = (firstNeeded: number, limit: JsonObject) => {
      // A filter can leave the floor of an idle consumer far behind.
      const consumers = [{ name: 'a', settings: '{}', floor: 3, delivered: 3 }];
      const mirror = stream({ mirror: { name: 'S' }, ...limit }, { firstSeq: 51 });
      return obstaclesOf(failOver({ origin: { ...origin, consumers, firstNeeded, seenAt: localMs(1) }, mirror }));
    };
    expect([away(50, { max_msgs: 50 }), away(51, { max_msgs: 50 }), away(50, {})]).toEqual([['mirrorLacks'], [], []]);
  });

  it('needs the subjects of an unknown origin, and a mirror of all its messages', () => {
    expect(obstaclesOf(failOver({ origin: null }))).toEqual(['needsSubjects']);
    expect(obstaclesOf(failOver({}, { filter_subject: 's.a' }))).toEqual(['partialMirror']);
  });
});

it('the return of an origin counts the old messages that go with it, and mirrors across domains', () => {
  const mark = { origin: keyOf('S', 'APP', 'east'), sequence: 80, time: serverMs(1) };
  const facts = {
    mark,
    canPause: true,
    promoted: stream({}, { firstSeq: 31 }),
    origin: stream({}),
    firstUnshared: 81,
    ownConsumers: [],
    copies: [],
  };
  const planned = (until: 'recover' | 'mirror') =>
    planComeBack({ kind: 'comeBack', stream: keyOf('M', 'APP', 'west'), until }, facts);
  expect(planned('recover').plan.removes).toBeUndefined();
  expect(planned('mirror').plan).toMatchObject({ figures: { after: 20 }, removes: { atMost: 30 } });
  expect(settingsIn(planned('mirror').order!.wanted)['mirror']).toEqual({
    name: 'M',
    external: { api: '$JS.west.API' },
  });
});

it.for(notPlain)('an origin with %o can be closed on any server, but not recovered', (special) => {
  const mark = { origin: keyOf('S'), sequence: 80, time: serverMs(1) };
  const facts = {
    mark,
    promoted: stream({}),
    origin: stream(special),
    firstUnshared: 81,
    ownConsumers: [],
    copies: [],
  };
  const planned = (until: 'close' | 'recover', canPause: boolean) =>
    obstaclesOf(planComeBack({ kind: 'comeBack', stream: keyOf('M'), until }, { ...facts, canPause }));
  expect([planned('close', false), planned('recover', true)]).toEqual([[], ['onlyClose']]);
});
