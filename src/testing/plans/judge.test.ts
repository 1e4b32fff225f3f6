import { describe, expect, it } from 'vitest';
import type { NotVerifiedReason, Outcome } from '#domain/actions/commands/command.ts';
import { keysOf, second, streamSettings, type PlanCase, type Fate, type Settings, type Wish } from './case.ts';
import type { NotedDelivery, Evidence, Kill, ReportedPosition, Replica } from './evidence.ts';
import { judge } from './judge.ts';
import { reasonOfKill } from './kill-losses.ts';

const verified: Outcome = { kind: 'verified', result: { kind: 'done' }, tookMs: 1 };
const notVerified = (reason: NotVerifiedReason): Outcome => ({ kind: 'notVerified', reason });
const move: Wish = { kind: 'streamMove', from: 'n4' };
const edit = (change: Settings): Wish => ({ kind: 'streamUpdate', setting: 'any', change });
const crash: Kill = { servers: ['n4'], at: 2000, backAt: 8000 };
const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, at) => first + at);
const removes = (atLeast: number, atMost: number | null) => ({ removes: { atLeast, atMost } });

interface Story extends Partial<Pick<Evidence, 'outcome' | 'kill'>> {
  readonly scene?: Partial<PlanCase>;
  readonly plan?: Partial<Evidence['plan']>;
  /** The number of messages that were published after the plan. */
  readonly traffic?: number;
  /** The sequences that can be read in the end. */
  readonly left?: readonly number[];
  readonly replicas?: readonly Partial<Replica>[];
  readonly position?: Partial<ReportedPosition> | null;
  readonly config?: Settings;
  /** The sequence that was acknowledged after later ones. */
  readonly ackedLate?: number;
}

/** An R1 stream on n4 with ten messages. Its consumer has exhausted the first, acknowledged none, and holds the second. */
function evidenceOf(wish: Wish, story: Story, fates: readonly Fate[] = ['exhausted', 'outstanding']): Evidence {
  const { traffic = 0, left = range(1, 10 + traffic), outcome = verified, kill = null, replicas = [{}] } = story;
  const scene: PlanCase = {
    ...{ name: 'S', retention: 'limits', storage: 'file', members: ['n4'], settings: {}, messages: [], bodyBytes: 50 },
    readers: [{ name: 'C', topic: null, ackPolicy: 'explicit', fates, settings: {} }],
    ...{ traffic: 'none', headStart: 0, wish },
    ...story.scene,
  };
  const position = { name: 'C', delivered: 2, ackPending: 1 };
  const replicaOf = (sequences: readonly number[], consumers: readonly ReportedPosition[]): Replica => ({
    ...{ server: 'n4', messages: sequences.length, consumers },
    ...{ firstSeq: sequences[0] ?? 0, lastSeq: sequences.at(-1) ?? 0 },
  });
  const last = replicaOf(left, story.position === null ? [] : [{ ...position, ...story.position }]);
  const deliveries = fates.map((fate, id): [number, NotedDelivery] => [
    id,
    { fate, isConfirmed: true, isTraffic: false, isLate: id + 1 === story.ackedLate },
  ]);
  const changed = outcome?.kind === 'verified' && wish.kind === 'streamUpdate' && wish.change;
  return {
    case: scene,
    version: '2.15.3',
    ledger: {
      published: range(1, 10 + traffic).map((seq) => ({ id: seq - 1, seq, topic: 'a', sentAt: seq > 10 ? 1500 : 0 })),
      deliveries: new Map([['C', new Map(deliveries)]]),
    },
    firstOfTraffic: 10,
    idsAfterPlan: range(0, 9),
    before: { config: {}, ids: range(0, 9), replicas: [replicaOf(range(1, 10), [position])] },
    after: {
      config: { ...streamSettings(scene), ...changed, ...story.config },
      ids: left.map((seq) => seq - 1),
      replicas: replicas.map((own) => ({ ...last, ...own })),
    },
    plan: { permit: { kind: 'allowed' }, effect: { kind: 'changeEnds', status: null }, ...story.plan },
    times: { planned: 1000, ended: 5000, read: 20_000 },
    outcome,
    kill,
  };
}

const broken = (...told: Parameters<typeof evidenceOf>) => judge(evidenceOf(...told)).breaches.map(({ rule }) => rule);
const interest = { retention: 'interest' } as const;
const elsewhere = [{ server: 'n1' }];

describe('messages', () => {
  it('accepts a move that keeps everything', () => {
    expect(judge(evidenceOf(move, { traffic: 5, replicas: elsewhere }))).toEqual({ breaches: [], excuses: [] });
  });

  it('finds a lost message, whether it was stored at the plan or acknowledged later', () => {
    expect(broken(move, { left: range(2, 10) })).toEqual(['verifiedAfterLoss']);
    expect(broken(move, { traffic: 5, left: range(1, 14), outcome: notVerified('timeout') })).toEqual(['unnamedLoss']);
  });

  it("finds an empty replica with the leader's last sequence", () => {
    const replicas = [{}, { server: 'n1', messages: 0, firstSeq: 11 }];
    expect(broken(move, { scene: interest, replicas })).toEqual(['verifiedAfterLoss']);
  });

  it('accepts a short new replica of an interest stream, but never as verified or after a detour', () => {
    const replicas = [{}, { server: 'n1', messages: 0, firstSeq: 11 }];
    const reported = { scene: interest, replicas, outcome: notVerified('dataMissing') };
    expect(broken(move, reported)).toEqual([]);
    expect(broken(move, { ...reported, plan: { detour: true } })).toEqual(['unnamedLoss']);
  });

  it('does not let a count cover other messages than those that the request names', () => {
    const wish: Wish = { kind: 'messageDelete', sequence: 10, erase: false };
    expect(broken(wish, { plan: removes(1, 1), left: range(1, 9) })).toEqual([]);
    expect(broken(wish, { plan: removes(1, 1), left: range(2, 10) })).toEqual(['verifiedAfterLoss']);
  });

  it('lets neither a refused nor an aborted plan remove anything', () => {
    for (const outcome of [null, { kind: 'aborted', reason: 'planChanged' } as const])
      expect(broken(edit({ max_msgs: 4 }), { plan: removes(6, 6), left: range(7, 10), outcome })).toEqual([
        'unnamedLoss',
      ]);
  });
});

describe('bounds', () => {
  const limited = (story: Story) => broken(edit({ max_msgs: 4 }), { left: range(7, 10), ...story });

  it('judges both', () => {
    expect(limited({ plan: removes(6, 6) })).toEqual([]);
    expect(limited({ plan: removes(0, null) })).toEqual([]);
    expect(limited({})).toEqual(['tooMany']);
    expect(limited({ plan: removes(0, 5) })).toEqual(['tooMany']);
    expect(limited({ plan: removes(7, 9) })).toEqual(['tooFew']);
  });

  it('leaves out what later traffic pushes over a limit, and no more', () => {
    expect(limited({ plan: removes(6, 6), traffic: 3, left: range(10, 13) })).toEqual([]);
    expect(limited({ plan: removes(6, 6), traffic: 3, left: range(11, 13) })).toEqual(['verifiedAfterLoss']);
  });

  it('leaves out what grows too old after the plan', () => {
    expect(broken(edit({ max_age: 15 * second }), { left: [] })).toEqual([]);
    expect(broken(edit({ max_age: second }), { left: [] })).toEqual(['tooMany']);
  });

  it('counts what a reset skips in an interest stream, also an exhausted message', () => {
    const reset = (to: number, plan: object) =>
      broken(
        { kind: 'consumerReset', sequence: to },
        {
          scene: interest,
          plan: { effect: { kind: 'consumerResets', to, before: null }, ...plan },
          left: range(to, 10),
          position: { delivered: to - 1, ackPending: 0 },
        },
      );
    expect(reset(7, removes(6, 6))).toEqual([]);
    expect(reset(7, {})).toEqual(['tooMany']);
    expect(reset(2, {})).toEqual(['tooMany']);
  });

  it("counts what a work queue's consumer has passed when its filter is widened, and nothing ahead of it", () => {
    const wish: Wish = { kind: 'consumerUpdate', setting: 'filterSubject', change: { filter_subject: 'S.a' } };
    const readers = [{ name: 'C', topic: 'b', ackPolicy: 'explicit', fates: [], settings: {} }] as const;
    const widened = (story: Story) => broken(wish, { scene: { retention: 'workqueue', readers }, ...story }, []);
    expect(widened({ left: range(3, 10), plan: removes(0, 2) })).toEqual([]);
    expect(widened({ left: range(3, 10) })).toEqual(['tooMany']);
    expect(widened({ left: range(4, 10), plan: removes(0, 9) })).toEqual(['verifiedAfterLoss']);
  });

  it('lets the servers remove an exhausted message by themselves, but no outstanding one', () => {
    expect(broken(move, { scene: interest, left: range(2, 10) })).toEqual([]);
    expect(broken(move, { scene: interest, left: range(3, 10) })).toEqual(['verifiedAfterLoss']);
  });
});

describe('consumers', () => {
  it('finds one that is gone, unless the plan names it', () => {
    expect(broken(move, { position: null })).toEqual(['verifiedAfterLoss']);
    expect(broken({ kind: 'consumerDelete' }, { position: null })).toEqual([]);
    expect(broken(move, { position: null, plan: { losesPositions: [keysOf('S', 'C').consumer] } })).toEqual([]);
    expect(broken(move, { position: null, plan: { losesPositions: [keysOf('S', 'D').consumer] } })).not.toEqual([]);
  });

  it('finds one that has skipped its backlog or dropped an outstanding ack', () => {
    expect(broken(move, { position: { delivered: 5 } })).toEqual(['verifiedAfterLoss']);
    expect(broken(move, { position: { ackPending: 0 } })).toEqual(['verifiedAfterLoss']);
  });

  it("does not blame a cancellation that was never sent for what the round's own move of an interest stream lost", () => {
    const cancel: Wish = { kind: 'streamCancelMove' };
    const unsent = { left: range(1, 9), outcome: { kind: 'aborted', reason: 'planChanged' } } as const;
    expect(broken(cancel, { ...unsent, scene: interest })).toEqual([]);
    expect(broken(cancel, unsent)).toEqual(['unnamedLoss']);
    expect(broken(cancel, { left: range(1, 9), scene: interest })).toEqual(['verifiedAfterLoss']);
  });

  it('finds a removal that acknowledges earlier messages', () => {
    const wish: Wish = { kind: 'messageDelete', sequence: 2, erase: false };
    const fates = ['outstanding', 'outstanding'] as const;
    const scene = { readers: [{ name: 'C', topic: null, ackPolicy: 'all', fates, settings: {} }] } as const;
    const story = { scene, left: [1, ...range(3, 10)], position: { ackPending: 0 } };
    expect(broken(wish, { ...story, plan: removes(1, 1) }, fates)).toEqual(['verifiedAfterLoss']);
  });

  it('finds one that has forgotten an acknowledgement', () => {
    const fates = ['acked', 'outstanding'] as const;
    expect(broken(move, {}, fates)).toEqual([]);
    expect(broken(move, { position: { delivered: 0, ackPending: 0 } }, fates)).toEqual(['verifiedAfterLoss']);
    expect(broken(move, { position: { ackPending: 2 } }, fates)).toEqual(['verifiedAfterLoss']);
  });
});

describe('kills', () => {
  const emptied = { left: [], kill: crash, replicas: elsewhere };
  const plan = { backsUp: true } as const;
  const outcome = notVerified('dataMissing');

  it('accepts the loss of a backed-up stream only with a crash, and never as verified', () => {
    expect(broken(move, { ...emptied, plan, outcome })).toEqual([]);
    expect(broken(move, { ...emptied, plan })).toEqual(['verifiedAfterLoss']);
    expect(broken(move, { ...emptied, outcome })).toEqual(['unnamedLoss']);
    expect(broken(move, { ...emptied, plan, outcome, kill: null })).toEqual(['unnamedLoss']);
  });

  it('accepts a loss by a crash after the outcome only for a risk that lasts', () => {
    const later = { ...emptied, kill: { ...crash, at: 6000 } };
    expect(broken(move, { ...later, plan })).toEqual([]);
    expect(broken({ kind: 'streamScale', replicas: 1 }, { ...later, plan })).toEqual(['verifiedAfterLoss']);
  });

  it('blames the kill only if the single replica was in the memory of that server', () => {
    const wish = edit({ description: 'new' });
    const memory = { left: [], kill: crash, scene: { storage: 'memory' } } as const;
    expect(judge(evidenceOf(wish, memory))).toEqual({ breaches: [], excuses: ['only in memory'] });
    expect(broken(wish, { ...memory, scene: {} })).toEqual(['verifiedAfterLoss']);
    expect(broken(wish, { ...memory, kill: { ...crash, servers: ['n2'] } })).toEqual(['verifiedAfterLoss']);
  });

  it('tells apart the one replica of three that a server of 2.11 forgets after an update', () => {
    const replicas = [{ messages: 0, firstSeq: 0, lastSeq: 0 }, { server: 'n1' }, { server: 'n2' }];
    const evidence = evidenceOf(edit({ description: 'new' }), { kill: crash, replicas });
    expect(judge({ ...evidence, version: '2.11.17' }).breaches).toEqual([]);
    expect(judge(evidence).breaches).toMatchObject([{ rule: 'verifiedAfterLoss' }]);
  });

  it('accepts a short replica of an updated interest stream only on a restarted server that has the fault', () => {
    const short = (server: string, version: string) => {
      const story = { scene: interest, kill: crash, replicas: [{ server, messages: 4 }, { server: 'n2' }] };
      const evidence = evidenceOf(edit({ description: 'new' }), story);
      const readers = [...evidence.case.readers, ...evidence.case.readers];
      return judge({ ...evidence, version, case: { ...evidence.case, readers, members: [server] } }).breaches.length;
    };
    expect([short('n4', '2.14.10'), short('n4', '2.15.3'), short('n1', '2.14.10')]).toEqual([0, 1, 1]);
  });

  it('holds a stream that 2.11 has forgotten against an outcome only if its server was back by then', () => {
    const story = { kill: crash } as const;
    const evidence = { ...evidenceOf({ kind: 'streamScale', replicas: 1 }, story), version: '2.11.17' };
    const after = { config: null, ids: [], replicas: [], failure: 'timeout' };
    const endedAt = (ended: number) => judge({ ...evidence, after, times: { ...evidence.times, ended } }).breaches;
    expect([endedAt(5000).length, endedAt(9000).length]).toEqual([0, 1]);
  });

  it('does not let a move be verified after such a loss', () => {
    expect(broken(move, { ...emptied, scene: { storage: 'memory' } })).toEqual(['verifiedAfterLoss']);
  });

  it('blames the kill for a short replica only on the restarted server of an interest stream in memory', () => {
    const short = (server: string, scene: Partial<PlanCase>) =>
      broken({ kind: 'streamStepDown' }, { scene, kill: crash, replicas: [{ server, messages: 0 }, { server: 'n2' }] });
    expect(short('n4', interest)).toEqual(['verifiedAfterLoss']);
    expect(short('n4', { ...interest, storage: 'memory' })).toEqual([]);
  });

  it('blames the kill if a restarted replica of a work queue in memory holds only as many sequences as its limit', () => {
    const scene = { retention: 'workqueue', storage: 'memory', settings: { max_msgs: 7 } } as const;
    const fates = ['outstanding', 'acked', 'acked', 'acked'] as const;
    const short = (firstSeq: number) => {
      const replicas = [{ messages: 6, firstSeq }, { server: 'n2' }];
      const evidence = evidenceOf(move, { scene, kill: crash, left: [1, ...range(5, 10)], replicas }, fates);
      return reasonOfKill(
        { ...evidence, before: evidence.after },
        { kind: 'replica', consumer: null, server: 'n4', text: '' },
      );
    };
    expect([short(5), short(3)]).toEqual([expect.stringContaining('replayed'), null]);
  });

  it('blames the kill if a restarted replica in memory on 2.10 refuses no more messages than the plan counted', () => {
    const reason = (version: string, atMost: number) => {
      const replicas = [{ messages: 7, lastSeq: 7 }, { server: 'n2' }];
      const story = { scene: { storage: 'memory' }, kill: crash, plan: removes(0, atMost), replicas } as const;
      const { after, ...evidence } = evidenceOf(edit({ max_msgs: 7, discard: 'new' }), story);
      const reading = { ...after, config: { ...after.config, discard: 'new' } };
      const loss = { kind: 'replica', consumer: null, server: 'n4', text: '' } as const;
      return reasonOfKill({ ...evidence, version, before: reading, after: reading }, loss);
    };
    expect(reason('2.10.27', 3)).toContain('refused');
    expect([reason('2.10.27', 2), reason('2.11.17', 3)]).toEqual([null, null]);
  });

  it('blames the kill for what an interest stream drops while most replicas of a consumer in memory restart', () => {
    const reason = (settings: Settings, servers: string[], outcome: Outcome | null = null) => {
      const readers = [{ name: 'C', topic: null, ackPolicy: 'explicit', fates: [], settings }] as const;
      const replicas = [{}, { server: 'n1' }, { server: 'n3' }];
      const evidence = evidenceOf(move, { scene: { ...interest, readers }, kill: { ...crash, servers }, replicas });
      const loss = { kind: 'messages', consumer: null, text: '' } as const;
      return reasonOfKill({ ...evidence, outcome, before: evidence.after }, loss);
    };
    const inMemory = { mem_storage: true };
    expect(reason(inMemory, ['n3', 'n4'])).toContain('majority');
    expect(reason(inMemory, ['n3', 'n4'], verified)).toBeNull();
    expect([reason(inMemory, ['n4']), reason({}, ['n3', 'n4'])]).toEqual([null, null]);
  });

  it('blames the kill for a message that a short ack_wait exhausts while an application works', () => {
    const update = (change: Settings): Wish => ({ kind: 'consumerUpdate', setting: 'any', change });
    const story = { scene: { traffic: 'work' }, position: { ackPending: 0 } } as const;
    expect(broken(update({ ack_wait: 1e9 }), { ...story, kill: crash })).toEqual([]);
    expect(broken(update({ ack_wait: 1e9 }), story)).toEqual(['verifiedAfterLoss']);
    expect(broken(update({ description: 'x' }), { ...story, kill: crash })).toEqual(['verifiedAfterLoss']);
  });

  it('does not count against a new limit what was only in the memory of a killed server', () => {
    const story = { scene: { storage: 'memory' }, traffic: 5, left: range(11, 15) } as const;
    expect(broken(edit({ max_msgs: 5 }), story)).toEqual(['tooMany']);
    expect(broken(edit({ max_msgs: 5 }), { ...story, kill: crash })).toEqual([]);
  });
});

describe('temporary settings', () => {
  it('finds that messages without a consumer have filled an interest stream', () => {
    const readers = [{ name: 'C', topic: 'a', ackPolicy: 'explicit', fates: [], settings: {} }] as const;
    const scene = { ...interest, readers, settings: { max_msgs: 12 } };
    const filled = (plan: Partial<Evidence['plan']>) => {
      const story = { scene, plan, traffic: 5, left: range(4, 15), position: { delivered: 0, ackPending: 0 } };
      const evidence = evidenceOf(move, story, []);
      const published = evidence.ledger.published.map((one) => (one.id < 10 ? one : { ...one, topic: 'b' as const }));
      return judge({ ...evidence, ledger: { ...evidence.ledger, published } }).breaches.map(({ rule }) => rule);
    };
    expect(filled({ detour: true })).toEqual(['verifiedAfterLoss']);
  });
});

describe('outcomes', () => {
  it('tells a copy that a crash has interrupted from one that has dropped messages', () => {
    const copied = (lastSeq: number, outcome: Outcome) =>
      broken(move, { kill: crash, outcome, replicas: [{}, { server: 'n1', messages: 4, lastSeq }] });
    expect(copied(4, notVerified('timeout'))).toEqual([]);
    expect(copied(10, notVerified('timeout'))).toEqual(['unnamedLoss']);
    expect(copied(4, verified)).toEqual(['verifiedAfterLoss']);
  });

  it('takes the alarm for a lost interest stream in memory for true', () => {
    const scene = { ...interest, storage: 'memory' } as const;
    expect(broken(move, { scene, kill: crash, left: [], outcome: notVerified('dataMissing') })).toEqual([]);
  });

  it('finds a false alarm', () => {
    expect(broken(move, { outcome: notVerified('dataMissing') })).toEqual(['falseAlarm']);
    expect(broken(move, { outcome: notVerified('dataMissing'), position: { delivered: 0, ackPending: 0 } })).toEqual(
      [],
    );
  });

  it('finds a temporary setting that was left, and a change in the background that never ended', () => {
    expect(broken(move, { scene: interest, config: { retention: 'limits' } })).toEqual(['configuration']);
    const scale: Wish = { kind: 'streamScale', replicas: 3 };
    expect(broken(scale, { outcome: notVerified('running') })).toEqual(['configuration']);
    expect(broken(scale, { outcome: notVerified('timeout') })).toEqual([]);
  });

  it('accepts temporary settings of a change that a crash holds up, if they are noted', () => {
    const heldUp = { scene: interest, kill: crash, outcome: notVerified('running') };
    const noted = { retention: 'limits', metadata: { 'conclave.real-settings': '{}' } };
    expect(broken(move, { ...heldUp, config: noted })).toEqual([]);
    expect(broken(move, { ...heldUp, config: { retention: 'limits' } })).toEqual(['configuration']);
    expect(broken(move, { ...heldUp, config: noted, kill: null })).toEqual(['configuration']);
  });
});

describe('handovers', () => {
  const change = { storage: 'file', retention: 'limits', num_replicas: 1 } as const;
  const convert: Wish = { kind: 'streamConvert', change, isRenamed: true };
  const fates: readonly Fate[] = ['acked', 'outstanding', 'acked'];
  const at = (delivered: number) => ({ position: { delivered, ackPending: 0 } });
  const named = { plan: { redelivers: true } } as const;

  it('finds a lost message, and a setting that is not as planned', () => {
    expect(broken(convert, { left: range(1, 9) })).toEqual(['verifiedAfterLoss']);
    expect(broken(convert, { config: { storage: 'memory' } })).toEqual(['configuration']);
  });

  it('excuses what a stream in memory lost in a crash, but not what it stored afterwards', () => {
    const story = { scene: { storage: 'memory', readers: [] }, config: change, traffic: 2 } as const;
    const kill = { servers: ['n4'], at: 1100, backAt: 1200 };
    expect(broken(convert, { ...story, kill, left: [11, 12] })).toEqual([]);
    expect(broken(convert, { ...story, kill, left: range(1, 10) })).toEqual(['verifiedAfterLoss']);
  });

  it.for([
    { to: { retention: 'interest' }, short: { messages: 1, firstSeq: 10 } },
    { to: { storage: 'memory' }, short: { messages: 0, firstSeq: 0, lastSeq: 0 } },
  ] as const)('must stop if a restart has left a replica short: $to', ({ to, short }) => {
    const wish: Wish = { ...convert, change: { ...change, ...to } };
    const story = {
      kill: { servers: ['n2'], at: 1100, backAt: 1200 },
      replicas: [{}, { server: 'n2', ...short }],
      config: wish.change,
    };
    expect(broken(wish, story)).toEqual(['verifiedAfterLoss']);
    expect(broken(wish, { ...story, outcome: { kind: 'failed', code: null, description: 'stopped' } })).toEqual([]);
  });

  it('excuses a consumer in memory that starts from the beginning only on a restarted server', () => {
    const wish: Wish = { ...convert, change: { ...change, storage: 'memory' } };
    const consumers = [{ name: 'C', delivered: 0, ackPending: 0 }];
    const story = { ...at(1), ...named, config: wish.change, replicas: [{}, { server: 'n2', consumers }] };
    const killOf = (server: string) => ({ kill: { servers: [server], at: 1100, backAt: 1200 } });
    expect(broken(wish, { ...story, ...killOf('n2') }, fates)).toEqual([]);
    expect(broken(wish, { ...story, ...killOf('n3') }, fates)).toEqual(['verifiedAfterLoss']);
  });

  it('lets a consumer start again at its ack floor only if the plan says so', () => {
    expect(broken(convert, at(1), fates)).toEqual(['verifiedAfterLoss']);
    expect(broken(convert, { ...at(1), ...named }, fates)).toEqual([]);
  });

  it('finds a consumer that starts before or after its ack floor', () => {
    expect(broken(convert, { ...at(0), ...named }, fates)).toEqual(['verifiedAfterLoss']);
    expect(broken(convert, { ...at(3), ...named }, fates)).toEqual(['verifiedAfterLoss']);
  });

  it('does not take a message that was acknowledged after the handover for a higher ack floor', () => {
    const all: readonly Fate[] = ['acked', 'acked', 'acked'];
    expect(broken(convert, { ...at(2), ...named }, all)).toEqual(['verifiedAfterLoss']);
    expect(broken(convert, { ...at(2), ...named, ackedLate: 2 }, all)).toEqual([]);
    expect(broken(convert, { ...at(0), ...named, ackedLate: 2 }, all)).toEqual(['verifiedAfterLoss']);
  });

  it('holds what a new retention or a deleted origin removes to the count of the plan', () => {
    const toQueue: Wish = { ...convert, change: { ...change, retention: 'workqueue' } };
    const comeBack: Wish = { kind: 'originComeBack', change, mirroredFrom: 2 };
    for (const wish of [toQueue, comeBack]) {
      const story = { left: range(2, 10), config: wish.change };
      expect(broken(wish, story)).toEqual(['tooMany']);
      expect(broken(wish, { ...story, plan: removes(0, 1) })).toEqual([]);
    }
  });
});
