import { expect, it } from 'vitest';
import { Watch } from '#testing/rule-table.ts';
import { link, position, serverTime, twoStreams, work, worker, type WorkChange } from '#testing/work-states.ts';

const holding = (firstSeq: number, lastSeq: number) => ({
  firstSeq,
  lastSeq,
  messages: lastSeq - firstSeq + 1,
  deleted: 0,
});
const source = (sequence: number, stored: number): WorkChange => ({
  config: { subjects: [], sourcesOf: ['UP'], other: { sources: [{ name: 'UP' }] } },
  sources: [link({ sequence })],
  state: holding(1, stored),
});
const mirror = (last: number): WorkChange => ({
  config: { subjects: [], mirrorOf: 'UP' },
  mirror: link(),
  state: holding(1, last),
});
const upstream = (first: number, last: number, created = 0): WorkChange => ({
  ...(created > 0 && { created: serverTime(created) }),
  config: { maxMessages: 100 },
  state: { ...holding(first, last), firstTime: serverTime(created + first), lastTime: serverTime(created + last) },
});
const after = (S: WorkChange) => new Watch().keep(work({ S, UP: upstream(1, 100) }), 20_000);
const codes = ({ replay }: Watch) => replay.findings.map(({ code }) => code);

it('a source is due all messages of an upstream that was created again', () => {
  const watch = after(source(100, 100))
    .keep(work({ S: source(100, 100), UP: upstream(1, 10, 20_000) }), 8000)
    .keep(work({ S: source(130, 200), UP: upstream(31, 130, 20_000) }), 40_000);
  expect(watch.find('upstreamSkipped')).toMatchObject({ values: { messages: 30 } });
});

it('that also holds if the source has read from it before Conclave sees it', () => {
  const watch = after(source(100, 100)).keep(work({ S: source(130, 200), UP: upstream(31, 130, 20_000) }), 40_000);
  expect(watch.find('upstreamSkipped')).toMatchObject({ values: { messages: 30 } });
});

it('a mirror has skipped messages of a new upstream that was past its position when it came into view', () => {
  const watch = after(mirror(100)).keep(work({ S: mirror(150), UP: upstream(51, 150, 20_000) }), 40_000);
  expect(codes(watch)).toEqual(['upstreamRecreated']);
});

it('a mirror’s position includes what it had read of the old upstream after Conclave last saw that', () => {
  const stored = (last: number, time: number) => ({
    ...mirror(last),
    state: { ...holding(1, last), lastTime: serverTime(time) },
  });
  const watch = after(mirror(100)).keep(work({ S: stored(120, 19_000), UP: upstream(1, 3, 20_000) }), 40_000);
  expect(watch.find('upstreamRecreated')).toMatchObject({ values: { position: 120 } });
  watch.keep(work({ S: stored(150, 20_150), UP: upstream(51, 150, 20_000) }), 40_000);
  expect(watch.find('upstreamRecreated')).toMatchObject({ values: { position: 120 } });
});

it('that also holds if the rules first see the mirror after its upstream was created again', () => {
  const S = { ...mirror(120), state: { ...holding(1, 120), lastTime: serverTime(19_000) } };
  const watch = new Watch()
    .keep(work({ UP: upstream(1, 100) }), 18_000)
    .keep(work({ S: mirror(100), UP: upstream(1, 100) }), 2000)
    .keep(work({ S, UP: upstream(1, 3, 20_000) }), 40_000);
  expect(watch.find('upstreamRecreated')).toMatchObject({ values: { position: 120 } });
});

it('an upstream that only reports another creation time after its restart is the same stream', () => {
  const restarted = work({ S: source(200, 200), UP: upstream(101, 200, 20_000) }, twoStreams.restart('n2', 20_000));
  const watch = after(source(100, 100)).keep(restarted, 60_000);
  expect(codes(watch)).toEqual([]);
  expect(watch.replay.balances.copies.all(watch.replay.model)).toMatchObject([{ copied: { least: 100, most: 100 } }]);
});

it('the consumer of a source, which the server resets when the link returns, has missed nothing', () => {
  const queue = (last: number, deliveries: number): WorkChange => {
    const at = { ...position(last), consumerSeq: deliveries };
    const consumers = [worker({ delivered: at, ackFloor: at }, { ackPolicy: 'flow_control' }, 'JS_SRC_1')];
    return { config: { retention: 'workqueue' }, state: holding(last + 1, last), consumers };
  };
  const watch = new Watch()
    .keep(work({ S: source(50, 50), UP: queue(50, 50) }), 20_000)
    .keep(work({ S: source(550, 550), UP: queue(550, 500) }), 60_000);
  expect(codes(watch)).toEqual([]);
  expect(watch.replay.balances.stream(watch.replay.stream('UP')!.key)?.removedUnread.least).toBe(0);
});
