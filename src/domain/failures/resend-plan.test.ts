import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { consumerConfig, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { basisOf, isAgreed } from './agreement.ts';
import { chooseWay, waysOf } from './choose-way.ts';
import { FailureLedger } from './ledger.ts';
import type { DirectOffer } from './resend.ts';
import { countPlan } from './resend-plan.ts';
import { routerFor, type Demand, type DestinationConsumer, type PublishDestination } from './routing.ts';

const streamOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));
const keyOf = (name: string) => consumerKey(streamOf('S'), consumerName(name));

function consumer(
  name: string,
  filter = '>',
  ackFloor = 100,
  config: Partial<ConsumerConfig> = {},
): DestinationConsumer {
  const explicit = consumerConfig({ ackPolicy: 'explicit', ...config });
  return { key: keyOf(name), config: explicit, filters: [filter], ackFloor, isPaused: false };
}

interface Case {
  readonly config?: Partial<StreamConfig>;
  readonly consumers?: readonly DestinationConsumer[];
  readonly isMirrored?: true;
  readonly isKept?: true;
  readonly demand?: Demand;
  readonly unknown?: PublishDestination['unknown'];
  /** The consumers that have failed the message with sequence 5. */
  readonly failedBy?: readonly string[];
}

/** A stream with 10 messages of 100 bytes. */
function given(
  { config, consumers = [consumer('A')], isMirrored, isKept, failedBy = ['A'], demand, unknown = [] }: Case,
  subject = 's.a',
) {
  const times = { firstTime: null, lastTime: null, at: null };
  const destination: PublishDestination = {
    stream: streamOf('S'),
    config: streamConfig({ name: 'S', subjects: ['s.*'], ...config }),
    unknown,
    stored: { messages: 10, bytes: 1000, firstSeq: 1, lastSeq: 10, subjectCount: 1, consumerCount: 1, ...times },
    consumers,
    copiedTo: isMirrored ? [streamOf('MIRROR')] : [],
  };
  const ledger = new FailureLedger();
  const report = { sequence: 5, event: 'maxDeliveries', deliveries: 3, why: null, at: at(0), time: null } as const;
  for (const name of failedBy) ledger.report({ ...report, consumer: keyOf(name) });
  const message = ledger.failures[0]!;
  if (isKept) ledger.change(message, { kept: 1 });
  const route = routerFor(destination)(subject, demand);
  const planned = ledger.failures.map((one) => ({ message: one, route }));
  const plan = (isDirect = false, offer: DirectOffer = { kind: 'offered' }) => ({
    ...countPlan(planned, { isDirect, removesOriginals: true, rate: null }, ledger, () => offer),
    mayRepeat: 0,
  });
  return { route, ways: waysOf(message, route, ledger), plan };
}

const both = [consumer('A'), consumer('B')];
const transform = { source: 's.*', destination: 't.{{wildcard(1)}}' };

describe('the way of a message', () => {
  it.each<[string, Case, string, string]>([
    ['one consumer', {}, 'publish', 'publish'],
    ['another with another filter', { consumers: [consumer('A'), consumer('B', 's.b')] }, 'publish', 'publish'],
    ['another that has failed it too', { consumers: both, failedBy: ['A', 'B'] }, 'publish', 'publish'],
    ['another that would get it twice', { consumers: both }, 'publish', 'direct'],
    ['a mirror', { isMirrored: true }, 'publish', 'direct'],
    ['an interest stream', { consumers: both, config: { retention: 'interest' } }, 'publish', 'noDirect'],
    ['the same, kept', { consumers: both, config: { retention: 'interest' }, isKept: true }, 'publish', 'direct'],
    ['no consumer', { consumers: [] }, 'consumerGone', 'consumerGone'],
    ['a changed filter', { consumers: [consumer('A', 's.b')] }, 'filterChanged', 'direct'],
    [
      'a transform',
      { consumers: [consumer('A', 't.a')], config: { subjectTransform: transform } },
      'publish',
      'publish',
    ],
    ['other subjects', { config: { subjects: ['t.*'] } }, 'notListened', 'direct'],
    ['a sealed stream', { config: { sealed: true } }, 'sealed', 'direct'],
    ['a stream that does not acknowledge', { config: { noAck: true } }, 'noAck', 'direct'],
    ['a counter', { config: { allowMsgCounter: true } }, 'setting', 'direct'],
    ['an unknown setting', { unknown: [{ path: ['of_tomorrow'], value: true }] }, 'setting', 'direct'],
    ['an unknown setting that is off', { unknown: [{ path: ['of_tomorrow'], value: 0 }] }, 'publish', 'publish'],
    ['a TTL', { demand: 'ttl', config: { allowMsgTtl: true } }, 'publish', 'publish'],
    ['a TTL that the stream would ignore', { demand: 'ttl' }, 'unrepeatable', 'direct'],
    ['a delete marker', { demand: 'unrepeatable' }, 'unrepeatable', 'direct'],
    ['a bucket', { config: { name: 'KV_b' } }, 'bucket', 'direct'],
  ])('with %s', (_, situation, usual, direct) => {
    const { ways } = given(situation);
    expect([chooseWay(ways, false, true), chooseWay(ways, true, true)]).toEqual([usual, direct]);
  });

  it('is never a subject of the servers', () => {
    const { route } = given({ config: { subjects: ['$JS.EVENT.>'] } }, '$JS.EVENT.ADVISORY.X');
    expect(route.obstacle).toBe('serverSubject');
  });
});

it.each<[string, Case, number]>([
  ['a limits stream', {}, 0],
  ['a work queue', { config: { retention: 'workqueue' } }, 1],
  ['a stream that denies deletes', { config: { retention: 'workqueue', denyDelete: true } }, 0],
  ['an interest stream', { config: { retention: 'interest' }, consumers: both }, 1],
  [
    'a consumer still needs it',
    { config: { retention: 'interest' }, consumers: [consumer('A'), consumer('B', '>', 4)] },
    0,
  ],
  [
    'acks count for all before',
    { config: { retention: 'interest' }, consumers: [consumer('A', '>', 9, { ackPolicy: 'all' })] },
    0,
  ],
])('originals that can be removed: %s', (_, situation, removable) => {
  expect(given(situation).plan().removable).toBe(removable);
});

describe('a plan', () => {
  it('names who gets a duplicate, and sends one copy for two consumers that have failed', () => {
    const plan = given({ consumers: [...both, consumer('C')], failedBy: ['A', 'B'] }).plan();
    expect(plan.messages).toBe(1);
    expect(plan.publishing[0]?.receivers.map(({ duplicates }) => duplicates)).toEqual([0, 0, 1]);
  });

  it('does not fall back on publishing if direct delivery is chosen but not offered', () => {
    const plan = given({ consumers: both }).plan(true, { kind: 'shortLivedInboxes' });
    expect(plan).toMatchObject({ messages: 0, publishing: [], skipped: { noDirect: 1 } });
  });

  const twins = { consumers: both, failedBy: ['A', 'B'] };
  it.each<[string, Case, Case, boolean]>([
    ['nothing has changed', { consumers: both }, { consumers: both }, true],
    ['a consumer has gone', { consumers: both }, {}, true],
    ['a consumer has come', {}, { consumers: both }, false],
    ['a consumer no longer needs the copy', twins, { consumers: both }, false],
    ['a mirror has come', {}, { isMirrored: true }, false],
  ])('covers a route if it has named everyone: %s', (_, before, after, isCovered) => {
    const { route, ways } = given(after);
    expect(isAgreed(given(before).plan(), route, ways)).toBe(isCovered);
  });

  it('has another basis with other receivers, but not with a fuller stream', () => {
    const basis = (situation: Case) => basisOf(given(situation).plan());
    expect(basis({ consumers: both })).not.toBe(basis({}));
    expect(basis({ config: { maxMsgs: 10 } })).toBe(basis({}));
  });
});
