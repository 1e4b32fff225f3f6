import { expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { TestTopology } from '#testing/topology.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { stalledRoutes } from './stalled-routes.ts';

const pair = new TestTopology().mesh('C1', ['n1', 'n2']);

/** `polls` has what was sent and what was received at each poll, as in "10/10 12/10". */
function stalledAfter(polls: string, { period = 3000, age = 0, now = pair } = {}) {
  const counts = polls.split(' ').map((poll) => poll.split('/').map(Number));
  const words = counts.flatMap(([outMessages = 0, inMessages = 0], index) =>
    pair
      .link('n1', 'n2', { outMessages, inMessages })
      .server('n1', { said: index * period })
      .server('n2', { said: index * period })
      .words(),
  );
  const reports = words.reduce(observe, emptyFacts()).links;
  return stalledRoutes({ reports, servers: now.rows(), now: at((counts.length - 1) * period + age) });
}

it.each([
  ['a message has not arrived by the next poll', '10/10 11/10 11/10'],
  ['it was stalled before the first poll', '11/10 11/10'],
  ['it stalled under traffic', '100/98 200/199 300/250 400/250'],
  ['more is missing than the sender had dropped', '15/10 16/11 17/11 17/11'],
])('a route is stalled if %s', (_, polls) => {
  expect(stalledAfter(polls)).toEqual([['n1', 'n2']]);
});

it.each([
  ['it is idle', '10/10 10/10 10/10'],
  ['messages are in flight at each poll', '100/90 200/190 300/290'],
  ['the first message in a while is in flight', '10/10 10/10 11/10'],
  ['it delivers again', '10/10 11/10 11/10 12/12'],
  ['it has reconnected, and counts from zero', '500/500 600/600 3/3'],
  ['the sender once dropped messages that it had counted', '15/10 16/11 16/11 16/11'],
  ['there is only one poll', '11/10'],
])('a route is not stalled if %s', (_, polls) => {
  expect(stalledAfter(polls)).toEqual([]);
});

it('a message gets a second to arrive', () => {
  expect(stalledAfter('11/10 11/10', { period: 900 })).toEqual([]);
});

it('says nothing of a route whose reports are old, or whose end is silent or has restarted', () => {
  expect(stalledAfter('11/10 11/10', { age: 10_000 })).toEqual([]);
  expect(stalledAfter('11/10 11/10', { now: pair.server('n2', { presence: 'silent' }) })).toEqual([]);
  expect(stalledAfter('11/10 11/10', { now: pair.server('n2', { run: 2 }) })).toEqual([]);
});
