import { describe, expect, it } from 'vitest';
import type { Observation } from '#domain/replies/observation.ts';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { TestTopology } from '#testing/topology.ts';
import { LinkPolls, LinkSurvey } from './link-survey.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const mesh = new TestTopology().mesh('C1', ['n1', 'n2', 'n3']);

/** A model every second. */
function watch({ isAllowed = true, isVisible = true } = {}) {
  const replay = new Replay(undefined, []);
  const survey = new LinkSurvey();
  let [ms, isAsked] = [0, false];
  const pollLinks = () => {
    isAsked = true;
    return Promise.resolve(isAllowed);
  };
  const polls = new LinkPolls({ isVisible, pollLinks }, (error) => expect.unreachable(String(error)));

  /** Resolves with the seconds in which the links were polled. */
  return async (seconds: number, cluster: TestCluster, links: TestTopology, change = (one: Observation) => one) => {
    const polled: number[] = [];
    for (let second = 0; second < seconds; second += 1, ms += 1000) {
      const model = replay.then(ms, cluster.poll(ms - 50).map(change));
      polls.see(model, () => survey.read(replay.facts, model));
      if (isAsked) polled.push(second);
      if (isAsked && isAllowed) replay.then(ms + 20, links.poll(cluster, ms - 5));
      isAsked = false;
      await new Promise(setImmediate);
    }
    return polled;
  };
}

const fewerRoutes = (one: Observation): Observation =>
  one.kind === 'statsz' ? { ...one, reply: { ...one.reply, load: { ...one.reply.load, routes: 0 } } } : one;

describe('the links are polled for the rules', () => {
  it('at the start, then once a minute', async () => {
    expect(await watch()(150, three, mesh)).toEqual([0, 60, 120]);
  });

  it('at once when a route count changes, and often while a route is missing', async () => {
    const keep = watch();
    await keep(10, three, mesh);
    const cut = mesh.link('n1', 'n2', { seenBy: 'nobody' });
    expect(await keep(30, three, cut, fewerRoutes)).toEqual([0, 1, 2, 3, 5, 8, 12, 18, 24]);
    expect(await keep(100, three, mesh)).toEqual([0, 12, 24, 36, 54, 81]);
  });

  it('often while a server that does not respond is listed, and seldom once it is not', async () => {
    const keep = watch();
    await keep(10, three, mesh);
    expect((await keep(60, three.kill('n3'), mesh)).length).toBeGreaterThan(10);
    const dead = mesh.link('n1', 'n3', { seenBy: 'nobody' }).link('n2', 'n3', { seenBy: 'nobody' });
    await keep(120, three.kill('n3'), dead);
    expect(await keep(120, three.kill('n3'), dead)).toHaveLength(2);
  });

  it('never in a hidden tab, and only once if that is denied', async () => {
    expect(await watch({ isVisible: false })(100, three, mesh)).toEqual([]);
    expect(await watch({ isAllowed: false })(100, three, mesh)).toEqual([0]);
  });
});
