import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import { defaultMaxAge, type PermitContext } from '#domain/actions/commands/action.ts';
import type { AssetCommand } from '#domain/actions/commands/asset-commands.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { planCommand, verdictOf } from './actions.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
const consumer = consumerKey(stream, consumerName('C'));
const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
const model = modelOf(cluster.poll(0), 200);
const old = modelOf(cluster.changeServer('n1', { version: '2.10.27' }).poll(0), 200);
const context: PermitContext = {
  readOnly: false,
  now: at(200),
  maxAge: defaultMaxAge,
  apiPrefix: (account) => [account, '$JS', 'API'],
};
const facts: ConsumerFacts = {
  created: 'then',
  leader: serverName('n2'),
  delivered: { consumerSeq: 12, streamSeq: 10 },
  ackFloor: { consumerSeq: 4, streamSeq: 4 },
  ackPending: 6,
  redelivered: 2,
  waiting: 1,
  pending: 90,
  pushBound: false,
  lastAcknowledged: null,
  paused: false,
  pauseUntil: null,
  pauseLeft: null,
  reportedAt: serverMs(1_000),
  deliverPolicy: 'all',
  startSequence: 0,
  isPush: false,
  priorityPolicy: 'pinned_client',
  priorityGroups: [
    { name: 'a', client: 'one', since: serverMs(5) },
    { name: 'b', client: null, since: null },
  ],
  internal: false,
};
const config = consumerConfig({ name: 'C' });
const reported = (change: Partial<ConsumerFacts> = {}): PreflightResult => ({
  kind: 'consumer',
  facts: { ...facts, ...change },
  config,
});
const plan = (command: AssetCommand, preflight: PreflightResult = reported(), on = model) =>
  planCommand(on, command, { ...context, preflight });
const refused = (reason: string) => ({ kind: 'refused', reason });
const verdict = (command: AssetCommand, preflight: PreflightResult, before = reported()) =>
  verdictOf(model, plan(command, before), preflight);
const gone: PreflightResult = { kind: 'consumerGone' };

describe('deleting a consumer', () => {
  const command = { kind: 'consumerDelete', consumer } as const;

  it('counts the remaining messages and is tied to that exact consumer and its leader', () => {
    expect(plan(command)).toMatchObject({
      permit: { kind: 'allowed' },
      basis: { leader: 'n2', asked: 'then' },
      effect: { kind: 'consumerGoes', ackPending: 6, pending: 90 },
      request: { subject: ['APP', '$JS', 'API', 'CONSUMER', 'DELETE', 'S', 'C'], body: '' },
      cli: 'nats consumer rm S C --force',
    });
  });

  it('is allowed for an unresponsive consumer, but not a deleted or internal one', () => {
    expect(plan(command, { kind: 'nothing' })).toMatchObject({
      permit: { kind: 'allowed' },
      effect: { ackPending: null },
    });
    expect(plan(command, gone).permit).toEqual(refused('consumerGone'));
    expect(plan(command, reported({ internal: true })).permit).toEqual(refused('systemMade'));
  });

  it('is done when the consumer is gone, even if a client has recreated it', () => {
    expect(verdict(command, gone)).toEqual({ kind: 'done', result: { kind: 'consumerDeleted', isBack: false } });
    expect(verdict(command, reported({ created: 'later' }))).toMatchObject({ kind: 'done', result: { isBack: true } });
    expect(verdict(command, reported()).kind).toBe('open');
    // A consumer that was never read cannot be distinguished from a new one.
    expect(verdict(command, reported(), { kind: 'nothing' }).kind).toBe('open');
  });
});

describe('a pause', () => {
  const until = serverMs(Date.UTC(2040, 0, 2, 3, 4, 5, 250));
  const command = { kind: 'consumerPause', consumer, until } as const;
  const resume = { ...command, until: null };

  it('is sent with an end time, and resumed without one', () => {
    expect(plan(command)).toMatchObject({
      request: { body: '{"pause_until":"2040-01-02T03:04:05.250Z"}' },
      effect: { kind: 'consumerPauses', left: until - 1_000, pausedUntil: null },
      cli: "nats consumer pause S C '2040-01-02 03:04:06' --force",
    });
    expect(plan(resume, reported({ paused: true, pauseUntil: until }))).toMatchObject({
      permit: { kind: 'allowed' },
      request: { body: '{}' },
      effect: { pausedUntil: until },
      cli: 'nats consumer resume S C --force',
    });
  });

  it('is refused on servers that would not respond, for a past time, and when nothing would change', () => {
    expect(plan(command, reported(), old).permit).toEqual(refused('versionTooOld'));
    expect(plan({ ...command, until: serverMs(999) }).permit).toEqual(refused('untilPassed'));
    expect(plan(resume).permit).toEqual(refused('unchanged'));
    expect(plan(command, reported({ paused: true, pauseUntil: until })).permit).toEqual(refused('unchanged'));
    expect(plan(command, { kind: 'nothing' }).permit).toEqual(refused('consumerUnread'));
  });

  it('is done when the consumer leader reports it', () => {
    expect(verdict(command, reported({ paused: true, pauseUntil: until }))).toMatchObject({
      result: { kind: 'paused', until },
    });
    expect(verdict(command, reported({ paused: true, pauseUntil: serverMs(5) })).kind).toBe('open');
    expect(verdict(command, reported({ pauseUntil: until, created: 'later' })).kind).toBe('open');
    expect(verdict(resume, reported(), reported({ paused: true })).kind).toBe('done');
  });
});

describe('a reset', () => {
  const command = { kind: 'consumerReset', consumer, sequence: null } as const;

  it('goes back to the ack floor, or to a sequence that its policy allows', () => {
    expect(plan(command)).toMatchObject({ request: { body: '' }, effect: { to: 5 } });
    expect(plan({ ...command, sequence: 50 })).toMatchObject({ request: { body: '{"seq":50}' }, effect: { to: 50 } });
    expect(plan({ ...command, sequence: 500 }).permit).toEqual(refused('sequenceBeyond'));
    expect(plan({ ...command, sequence: 0 }).permit).toEqual(refused('resetStartMissing'));
    expect(plan({ ...command, sequence: 5 }, reported({ deliverPolicy: 'new' })).permit).toEqual(
      refused('resetNotAllowed'),
    );
    const from = reported({ deliverPolicy: 'by_start_sequence', startSequence: 20 });
    expect(plan({ ...command, sequence: 19 }, from).permit).toEqual(refused('resetNotAllowed'));
    expect(plan({ ...command, sequence: 20 }, from).permit).toEqual({ kind: 'allowed' });
    // Not earlier than the first message after its start time.
    const late = { ...facts, deliverPolicy: 'by_start_time' };
    const since = (first: number | null): PreflightResult => ({ kind: 'consumer', facts: late, config, first });
    expect(plan({ ...command, sequence: 19 }, since(20)).permit).toEqual(refused('resetNotAllowed'));
    expect(plan({ ...command, sequence: 20 }, since(20)).permit).toEqual({ kind: 'allowed' });
    expect(plan({ ...command, sequence: 20 }, since(null)).permit).toEqual(refused('resetNotAllowed'));
    expect(plan(command, reported({ ackPending: 0 })).permit).toEqual(refused('unchanged'));
    expect(plan(command, reported(), old).permit).toEqual(refused('versionTooOld'));
  });

  it('is verified when delivery counts restart or go back, not when they advance', () => {
    const spot = (consumerSeq: number, streamSeq: number) => ({ consumerSeq, streamSeq });
    expect(verdict(command, reported({ delivered: spot(0, 4) }))).toMatchObject({ result: { kind: 'reset', next: 5 } });
    expect(verdict(command, reported({ delivered: spot(40, 9) })).kind).toBe('done');
    expect(verdict(command, reported({ delivered: spot(13, 11) })).kind).toBe('open');
    const fresh = reported({ delivered: spot(0, 0), ackFloor: spot(0, 0) });
    expect(
      verdict({ ...command, sequence: 50 }, reported({ delivered: spot(0, 49), ackFloor: spot(0, 49) }), fresh).kind,
    ).toBe('done');
    expect(verdict({ ...command, sequence: 50 }, fresh, fresh).kind).toBe('open');
  });

  it('is verified when older deliveries were stored over it, with nothing outstanding or acknowledged', () => {
    const never = { ackFloor: { consumerSeq: 0, streamSeq: 0 } };
    const before = reported({ ...never, ackPending: 4 });
    expect(verdict(command, reported({ ...never, ackPending: 0 }), before).kind).toBe('done');
    expect(verdict(command, reported({ ...never, ackPending: 3 }), before).kind).toBe('open');
    expect(verdict(command, reported({ ackFloor: facts.delivered, ackPending: 0 }), before).kind).toBe('open');
    expect(verdict(command, reported({ ...never, ackPending: 0 }), reported({ ...never, ackPending: 0 })).kind).toBe(
      'open',
    );
  });
});

describe('unpinning a client', () => {
  const command = { kind: 'consumerUnpin', consumer, group: 'a' } as const;

  it('requires a pinned group and is tied to that exact client', () => {
    expect(plan(command)).toMatchObject({ basis: { asked: 'then\none' }, request: { body: '{"group":"a"}' } });
    expect(plan({ ...command, group: 'b' }).permit).toEqual(refused('notPinned'));
    expect(plan({ ...command, group: 'c' }).permit).toEqual(refused('notPinned'));
    expect(plan(command, reported({ priorityPolicy: 'overflow' })).permit).toEqual(refused('notPinned'));
  });

  it('is done when a different client or none is pinned', () => {
    const pinned = (client: string | null) => reported({ priorityGroups: [{ name: 'a', client, since: null }] });
    expect(verdict(command, pinned('two'))).toMatchObject({ result: { kind: 'unpinned', client: 'two' } });
    expect(verdict(command, pinned(null))).toMatchObject({ result: { client: null } });
    expect(verdict(command, pinned('one')).kind).toBe('open');
  });
});
