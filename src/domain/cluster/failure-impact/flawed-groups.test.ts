import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { assessedModel, streamIn } from '#testing/replay.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { serverName } from '#domain/base/ids.ts';
import { flawsOf } from '#domain/cluster/diagnosis/report/flaws.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { usableVotes, type Cut } from '#domain/cluster/model/usable-votes.ts';
import { criticalSetSteps } from './critical-sets.ts';
import { exposedToDamage, failureImpactOf } from './failure-impact.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
const rowsOf = ({ servers, metas, streams }: ClusterModel) => ({
  servers: [...servers.values()],
  metas: [...metas.values()],
  streams: [...streams.values()],
});

function stoppedBy(model: ClusterModel, name: string) {
  const { streams, metas } = failureImpactOf(rowsOf(model), [serverName(name)]);
  return [...streams.stops.map((one) => one.name), ...metas.flatMap(({ fate }) => (fate === 'stops' ? ['meta'] : []))];
}

function criticalSetsOf(model: ClusterModel) {
  const steps = criticalSetSteps(rowsOf(model), 20);
  for (;;) {
    const { done, value } = steps.next();
    if (done) return value.sets.map(({ servers }) => servers.join(' '));
  }
}

describe('a quorum counts only peers that reach each other and are intact', () => {
  it('so the only server that joins the other two cannot be spared', () => {
    const model = assessedModel(three, { cuts: ['n2 n3'] });
    expect(['n1', 'n2', 'n3'].map((name) => stoppedBy(model, name))).toEqual([['S', 'meta'], [], []]);
    expect(model.summary).toMatchObject({
      surviveOne: 0,
      nextLoss: [{ server: 'n1', stops: 1 }],
      metaNextLoss: ['n1'],
      resilience: { survives: 0 },
    });
    expect(criticalSetsOf(model)).toEqual(['n1', 'n2 n3']);
    expect(flawsOf('redundancy', sourcesOf(model, emptyFacts()), null)).toMatchObject([{ servers: ['n1'] }]);
  });

  it('so the intact replicas beside a damaged one cannot be spared', () => {
    const model = assessedModel(three, { damage: { S: ['n2'] } });
    expect(['n1', 'n2', 'n3'].map((name) => stoppedBy(model, name))).toEqual([['S'], [], ['S']]);
    const exposed = (name: string) => exposedToDamage(failureImpactOf(rowsOf(model), [serverName(name)])).length;
    expect(['n1', 'n2'].map(exposed)).toEqual([1, 0]);
    expect(streamIn(model, 'S')).toMatchObject({ spare: 0, health: 'healthy' });
    expect(model.summary).toMatchObject({ surviveOne: 0, metaNextLoss: [] });
  });

  it('and a group that is already short of one stops only with a server that it still needs', () => {
    const model = assessedModel(three, { damage: { S: ['n2', 'n3'] } });
    expect(['n1', 'n2'].map((name) => stoppedBy(model, name))).toEqual([['S'], []]);
  });

  it('for every way to cut the routes among five peers', () => {
    const voters = ['a', 'b', 'c', 'd', 'e'].map(serverName);
    const routes = voters.flatMap((one, at) => voters.slice(at + 1).map((other): Cut => [one, other]));
    const chosen = <T>(all: readonly T[], bits: number) => all.filter((_, at) => bits & (1 << at));
    const subsets = Array.from({ length: 32 }, (_, bits) => chosen(voters, bits));
    const wrong = Array.from({ length: 1024 }, (_, bits) => chosen(routes, bits)).filter((cuts) => {
      const joined = subsets.filter((set) => !cuts.some((cut) => cut.every((end) => set.includes(end))));
      const vote = { voters, have: 5, need: 3, flaws: { cuts, damaged: [] } };
      return usableVotes(vote, new Set()) !== Math.max(...joined.map(({ length }) => length));
    });
    expect(wrong).toEqual([]);
  });
});
