import { describe, expect, it } from 'vitest';
import { aCluster, aConsumer, at, clockSkew } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { serverMs } from '#domain/base/time.ts';
import type { StreamWithState } from '#domain/cluster/losses/compare.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedStreamConfig, StreamState } from '#domain/replies/jsz.ts';
import { judgeArrival, type IsRequested, type ArrivalReading } from './arrival.ts';

const cluster = aCluster().withServers('n1', 'n2', 'n3', 'n4');
const written = (sequence: number) => serverMs(at(sequence) + clockSkew);

/** The messages from `first` to `last`, of which `messages` are left. */
const holding = (first: number, last: number, messages = last - first + 1): Partial<StreamState> => ({
  firstSeq: first,
  lastSeq: last,
  messages,
  firstTime: messages === 0 ? null : written(first),
  lastTime: written(last),
});

interface Spec {
  /** By server. The first is the leader. */
  readonly replicas: Record<string, Partial<StreamState>>;
  readonly config?: Partial<ReportedStreamConfig>;
  readonly consumers?: readonly ConsumerModel[];
}

function reading({ replicas, config, consumers = [] }: Spec): ArrivalReading {
  const on = Object.keys(replicas);
  const [row] = modelOf(cluster.withStream('S', on, { config: true }).poll(0), 200).streams.values();
  const stateOn = (server: string) => ({ ...row!.state!, ...replicas[server] });
  const stream: StreamWithState = {
    ...row!,
    config: { ...row!.config!, ...config },
    state: stateOn(on[0]!),
    replicas: row!.replicas.map((one) => ({ ...one, state: stateOn(one.server!) })),
  };
  return { stream, consumers, listed: consumers, at: at(1000) };
}

/** It has received and acknowledged `delivered` messages. */
function reader(delivered: number, pending: number, config = {}): ConsumerModel {
  const position = { consumerSeq: delivered, streamSeq: delivered, lastActive: null };
  return {
    ...aConsumer('C', { delivered: position, ackFloor: position, pending }),
    key: 'C',
    config: { durable: true, deliverPolicy: 'all', filterSubjects: [], other: {}, ...config },
  } as unknown as ConsumerModel;
}

function judge(before: Spec, after: Spec, later = after, isRequested: IsRequested = () => false) {
  const config = before.config ?? {};
  const arrival = judgeArrival(
    reading(before),
    reading({ config, ...after }),
    reading({ config, ...later }),
    isRequested,
  );
  return 'messages' in arrival
    ? `${arrival.kind}: ${String(arrival.messages)} on ${arrival.servers.join()}`
    : arrival.kind;
}

describe('a stream with Limits retention', () => {
  const before = { replicas: { n1: holding(1, 100) } };
  const movedTo = (state: Partial<StreamState>) => ({ replicas: { n2: state } });

  it('is whole with its messages and any new ones', () => {
    expect([judge(before, movedTo(holding(1, 100))), judge(before, movedTo(holding(1, 900)))]).toEqual([
      'whole',
      'whole',
    ]);
  });

  it('is whole if its new replica reports a later time for a last message that is not stored', () => {
    const gapped = holding(1, 100, 99);
    expect(judge({ replicas: { n1: gapped } }, movedTo({ ...gapped, lastTime: written(600) }))).toBe('whole');
  });

  it('is rewound if it has started again, also once new messages have overtaken the old ones', () => {
    const again = (last: number) => movedTo({ ...holding(1, last), firstTime: written(500), lastTime: written(600) });
    expect([judge(before, again(20)), judge(before, again(300))]).toEqual(Array(2).fill('rewound: 100 on n2'));
  });

  it('is thinned if it has its sequences without its messages, unless somebody has purged it', () => {
    const emptied = movedTo(holding(101, 110));
    expect(judge(before, emptied)).toBe('thinned: 100 on n2');
    expect(judge(before, emptied, emptied, () => true)).toBe('whole');
  });

  it.each([
    [{ maxMessages: 100 }, 'whole'],
    [{ maxMessages: 500 }, 'thinned: 50 on n2'],
    [{ maxBytes: 2000 }, 'whole'],
    [{ maxBytes: 2 ** 30 }, 'thinned: 50 on n2'],
    [{ maxAge: 500 }, 'whole'],
    [{ maxAge: 3_600_000 }, 'thinned: 50 on n2'],
  ])('that has dropped its oldest messages under %j is %s', (config, expected) => {
    expect(judge({ ...before, config }, movedTo(holding(51, 150)))).toBe(expected);
  });

  it('may lose more messages to an application that has deleted some before, but not all', () => {
    const used = { replicas: { n1: holding(1, 100, 80) } };
    expect(judge(used, movedTo(holding(1, 100, 70)))).toBe('whole');
    expect(judge(used, movedTo(holding(101, 100, 0)))).toBe('thinned: 80 on n2');
  });
});

describe.each(['interest', 'workqueue'] as const)('a stream with %s retention', (retention) => {
  const before = { config: { retention }, replicas: { n1: holding(1, 100) }, consumers: [reader(0, 100)] };

  it('is whole without what its consumer has received meanwhile', () => {
    expect(judge(before, { replicas: { n2: holding(141, 150) }, consumers: [reader(140, 10)] })).toBe('whole');
  });

  it('is thinned without the old messages that its consumer has not received', () => {
    expect(judge(before, { replicas: { n2: holding(101, 100, 0) }, consumers: [reader(30, 0)] })).toBe(
      'thinned: 70 on n2',
    );
  });

  it('is thinned without a message whose acknowledgement is still outstanding', () => {
    const waiting = (delivered: number, pending: number) => [{ ...reader(delivered, pending), ackPending: 1 }];
    const after = { replicas: { n2: holding(101, 100, 0) }, consumers: waiting(100, 0) };
    expect(judge({ ...before, consumers: waiting(1, 99) }, after)).toBe('thinned: 1 on n2');
  });

  it('is thinned without messages that were published during the change, if its consumer takes all subjects', () => {
    const after = { replicas: { n2: holding(1, 160, 120) } };
    expect(judge(before, { ...after, consumers: [reader(0, 120)] })).toBe('thinned: 40 on n2');
    const filtered = { filterSubjects: ['S.a'] };
    expect(
      judge({ ...before, consumers: [reader(0, 100, filtered)] }, { ...after, consumers: [reader(0, 120, filtered)] }),
    ).toBe('whole');
  });
});

describe('the replicas', () => {
  const before = { config: { retention: 'interest' as const }, replicas: { n1: holding(1, 200), n2: holding(1, 200) } };

  it("are uneven if a new one is empty with the leader's last sequence, or lacks a part", () => {
    const withNew = (n3: Partial<StreamState>) => ({ replicas: { n1: holding(1, 200), n3 } });
    expect(judge(before, withNew(holding(201, 200, 0)))).toBe('uneven: 200 on n3');
    expect(judge(before, withNew(holding(1, 200, 150)))).toBe('uneven: 50 on n3');
  });

  it('are uneven if the new one leads, and an old one has more', () => {
    expect(judge(before, { replicas: { n3: holding(201, 200, 0), n1: holding(1, 200) } })).toBe('uneven: 200 on n3');
  });

  it('are not whole until each has reached what another had at the earlier read', () => {
    const behind = { replicas: { n1: holding(1, 210), n3: holding(1, 203) } };
    expect(judge(before, behind, behind)).toBe('unknown');
    expect(judge(before, behind, { replicas: { n1: holding(1, 220), n3: holding(1, 210) } })).toBe('whole');
  });

  it('are whole if an old one lacks only what it lacked before', () => {
    const differing = (held: number) => ({ ...before, replicas: { n1: holding(1, 200), n2: holding(1, 200, held) } });
    expect(judge(differing(180), differing(180))).toBe('whole');
    expect(judge(differing(180), differing(170))).toBe('uneven: 10 on n2');
  });

  it('are whole if a follower has only reported a removal before its leader', () => {
    const earlier = { replicas: { n1: holding(1, 200), n3: holding(11, 205) } };
    expect(judge(before, earlier, { replicas: { n1: holding(15, 210), n3: holding(30, 220) } })).toBe('whole');
  });
});

describe('a durable consumer', () => {
  const replicas = { n1: holding(1, 100) };
  const before = { replicas, consumers: [reader(60, 40)] };

  it('must neither go back nor vanish, unless somebody has asked for that', () => {
    for (const consumers of [[reader(0, 100)], []]) {
      const after = { replicas, consumers };
      expect(judge(before, after)).toBe('consumers: 0 on n1');
      expect(judge(before, after, after, (consumer) => consumer !== null)).toBe('whole');
    }
  });

  it('leaves the result unknown while its leader does not respond', () => {
    const silent = { ...reading(before), consumers: [] };
    expect(judgeArrival(reading(before), silent, silent, () => false)).toEqual({ kind: 'unknown' });
  });

  it.each([{ durable: false }, { other: { inactive_threshold: 5e9 } }])(
    'differs from one with %j, which may end',
    (config) => {
      expect(judge({ replicas, consumers: [reader(60, 40, config)] }, { replicas })).toBe('whole');
    },
  );
});
