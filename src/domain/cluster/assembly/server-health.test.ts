import { expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const sick = (cluster: TestCluster, ms: number) => cluster.healthOf('n3', ms, { text: 'b' }, { text: 'a' });
const healthIn = ({ model }: Replay) => model.servers.get(serverName('n3'))?.health;

it("is the server's latest health report, dated from when it first reported that state", () => {
  const replay = new Replay();
  replay.then(100, three.poll(0), [three.healthOf('n3', 50)]);
  expect(healthIn(replay)).toEqual({ ok: true, errors: [], count: 0, since: at(50), asOf: at(50) });
  replay.then(5_100, three.poll(5_000), [sick(three, 5_050)]);
  replay.then(10_100, three.poll(10_000), [sick(three, 10_050), three.healthOf('n3', 4_000)]);
  expect(healthIn(replay)).toMatchObject({
    ok: false,
    errors: [{ text: 'a' }, { text: 'b' }],
    count: 2,
    since: at(5_050),
    asOf: at(10_050),
  });
});

it('is unknown if the server has not reported, is not responding, has restarted, or has no recent report', () => {
  const reported = [...three.poll(0), sick(three, 50)];
  const seen = (...later: readonly (readonly [number, TestCluster])[]) => {
    const replay = new Replay();
    replay.then(100, reported);
    for (const [ms, cluster] of later) replay.then(ms + 100, cluster.poll(ms));
    return healthIn(replay);
  };
  expect(seen([2_000, three])).toMatchObject({ ok: false });
  expect(seen([2_000, three.kill('n3')])).toBeNull();
  expect(seen([2_000, three.restart('n3', 1_000)])).toBeNull();
  expect(seen([91_000, three])).toBeNull();
  expect(healthIn(new Replay())).toBeUndefined();
});
