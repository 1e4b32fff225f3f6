import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { act, render, screen } from '@testing-library/react';
import type { ComponentType } from 'react';
import { createStore, useStore } from 'zustand';
import { accountId, domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type {
  ChannelPlan,
  ChannelProgress,
  MoveChoices,
  MovedChannel,
  MovePlan,
  MoveRefusal,
  MoveRequest,
  MoveRun,
} from '#domain/streaming/move/move.ts';
import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import type { ChannelList, StreamingSystem } from '#domain/streaming/system/system.ts';
import { err, ok } from '#lib/result.ts';
import type { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { queries } from '#state/engine/queries.ts';

const limits = { maxMessages: 0, maxBytes: 0, maxAge: 0, maxSubscriptions: 0, maxInactivity: 0 };

export const choices: MoveChoices = {
  ...{ system: 'old', account: accountId('APP'), domain: domainName('') },
  ...{ replicas: 3, prefix: '', skipped: [] },
};

export const planned = (channel: string, rest: Partial<ChannelPlan> = {}): ChannelPlan => ({
  channel,
  stream: channel,
  isSkipped: false,
  messages: 100,
  bytes: 1024,
  firstSeq: 1,
  lastSeq: 100,
  limits,
  maxBytes: 0,
  consumers: [],
  progress: { kind: 'new' },
  allowance: { maxConsumers: 0, maxAckPending: 0, maxBytes: 0, needsMaxBytes: false, minReplicas: 1 },
  stored: null,
  lastMovedAt: null,
  obstacle: null,
  ...rest,
});

export const progress = (channel: string, rest: Partial<ChannelProgress> = {}): ChannelProgress => ({
  ...{ channel, stream: channel, step: 'caughtUp', through: 100, lastSeq: 100, provenThrough: 100 },
  ...{ copied: 100, left: 0, expired: 0, gaps: 0, trouble: null, ...rest },
});

export const running = (rest: Partial<MoveRun> = {}): MoveRun => ({
  ...{ choices, startedAt: localMs(0), at: localMs(0), phase: 'following', channels: [progress('orders')] },
  ...{ rate: null, timeLeft: null, obstacles: [], hindrances: [], report: null, ...rest },
});

export const moved = (channel: string, rest: Partial<MovedChannel> = {}): MovedChannel => ({
  ...{ channel, stream: channel, switchedAt: '2026-01-02T03:04:05Z', firstSeq: 1, lastSeq: 100, messages: 100 },
  ...{ channelDigest: 'ab12', streamDigest: 'ab12', consumers: [], ...rest },
});

export const listed = (name: string, rest: Partial<StreamingChannel> = {}): StreamingChannel => ({
  ...{ name, messages: 100, bytes: 1024, firstSeq: 1, lastSeq: 100 },
  ...{ subscriptions: [], monitor: 'http://old:8222', limits, ...rest },
});

/** What the fake engine responds with. A test changes it, and then calls `poll`. */
export interface FakeMove {
  home: 'worker' | 'service';
  /** Of the cluster's server. */
  version: string;
  isConnected: boolean;
  isReachable: boolean;
  channels: readonly ChannelPlan[];
  report: MovePlan['report'];
  planRefusal: MoveRefusal | null;
  refusal: MoveRefusal | null;
  run: MoveRun | null;
  readonly requests: MoveRequest[];
}

const unknown = { kind: 'unknown' };
const peer = { presence: unknown, contact: unknown, log: unknown, store: unknown };

function engineOf(fake: FakeMove): EngineClient {
  const cluster = {
    key: 'c',
    store: 'c1',
    metas: [{ domain: '', leadership: unknown, quorum: unknown, peers: [peer, peer, peer] }],
    accounts: [{ id: 'APP', name: 'APP' }],
  };
  const server = { name: 'n2', domain: '', version: fake.version, presence: { kind: 'answering' } };
  const listings = {
    cluster: { rows: [cluster], loaded: true },
    servers: { rows: [server], loaded: true },
    runs: { rows: [], loaded: true },
    get move() {
      return { rows: [fake.run], loaded: true };
    },
  };
  const state = createStore(() => ({ health: 'answering', status: null, person: null }));
  const plan = (made: MoveChoices): MovePlan => ({
    ...{ choices: made, clusterId: 'stan', madeAt: localMs(0), caveats: [{ kind: 'maxAge', count: 2 }] },
    channels: fake.channels.map((one) => ({ ...one, isSkipped: made.skipped.includes(one.channel) })),
    report: fake.report,
  });
  const control = (request: MoveRequest) => {
    fake.requests.push(request);
    if (fake.refusal !== null) return fake.refusal;
    if (request.kind === 'copy') fake.run = running({ choices: request.choices, phase: 'copying' });
    else fake.run = running({ ...fake.run, phase: request.kind === 'pause' ? 'paused' : 'switching' });
    state.setState({});
    return null;
  };
  const ops: Readonly<Record<string, (args: never) => unknown>> = {
    accountAccess: () => ({
      accounts: [{ id: 'APP', name: 'APP', probes: [], own: fake.isConnected ? { state: 'live' } : null }],
    }),
    planMove: (made: MoveChoices) => (fake.planRefusal === null ? ok(plan(made)) : err(fake.planRefusal)),
    controlMove: control,
  };
  return {
    home: fake.home,
    state,
    visible: () => undefined,
    subscribe: (_topic: string, _filter: object, listener: () => void) => state.subscribe(listener),
    rows: (topic: keyof typeof listings) => ({ listing: { getState: () => listings[topic] } }),
    request: (name: string, args: never) =>
      Promise.resolve(fake.isReachable ? ok(ops[name]?.(args)) : err({ code: 'notAvailable' })),
  } as unknown as EngineClient;
}

/** Shows the tab of the system `old` with a fake engine. */
export async function showMove(
  StreamingMove: ComponentType<{ system: StreamingSystem }>,
  given: Partial<FakeMove> = {},
) {
  const fake: FakeMove = {
    ...{ home: 'service', isConnected: true, isReachable: true, channels: [planned('orders'), planned('audit')] },
    ...{ version: '2.10.0', report: null, planRefusal: null, refusal: null, run: null, requests: [], ...given },
  };
  const client = engineOf(fake);
  const list = createStore<ChannelList | null>(() => null);
  function Tab() {
    const system = { address: { name: 'old' }, channels: useStore(list) } as StreamingSystem;
    return (
      <EngineProvider client={client}>
        <StreamingMove system={system} />
      </EngineProvider>
    );
  }
  const router = createRouter({ routeTree: createRootRoute({ component: Tab }), history: createMemoryHistory() });
  render(<RouterProvider router={router} />);
  await screen.findByTestId('move');
  return {
    fake,
    poll: () =>
      act(() => {
        client.state.setState({ health: fake.isReachable ? 'answering' : 'silent' });
        return queries.invalidateQueries();
      }),
    showChannels: (at: number, channels: readonly StreamingChannel[], isComplete = true) =>
      act(() => list.setState({ at: localMs(at), isComplete, channels }, true)),
  };
}
