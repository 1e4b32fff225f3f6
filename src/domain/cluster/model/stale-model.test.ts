import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { ConsumerModel } from './cluster-model.ts';
import { toStaleConsumer, toStaleMeta, toStaleServer, toStaleStream } from './stale-model.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('ORDERS', ['n1', 'n2', 'n3']);

function pictures() {
  const live = new Replay();
  live.then(100, three.poll(0));
  const down = new Replay();
  down.then(100, three.poll(0));
  down.then(200, [{ kind: 'link', at: at(150), link: 'stale' }]);
  return { live: live.model, down: down.model };
}

describe('a row that is no longer updated', () => {
  it('for a stream matches the model built while the connection is down', () => {
    const { live, down } = pictures();
    const [before] = [...live.streams.values()];
    const [after] = [...down.streams.values()];
    expect(before).toMatchObject({ mark: 'ok', health: 'healthy' });
    const unseen = toStaleStream(before!);
    expect(unseen).toMatchObject({ mark: 'unknown', health: 'unknown', spare: null });
    expect(unseen.group.leadership).toEqual(after!.group.leadership);
    expect(unseen.group.quorum.have).toEqual(after!.group.quorum.have);
    expect(unseen.replicas.map(({ mark, presence, contact }) => ({ mark, presence, contact }))).toEqual(
      after!.replicas.map(({ mark, presence, contact }) => ({ mark, presence, contact })),
    );
  });

  it("for a stream keeps its replicas' servers and state", () => {
    const [before] = [...pictures().live.streams.values()];
    const after = toStaleStream(before!);
    expect(after.state).toBe(before!.state);
    expect(after.asOf).toBe(before!.asOf);
    expect(after.replicas.map(({ server, state, asOf }) => ({ server, state, asOf }))).toEqual(
      before!.replicas.map(({ server, state, asOf }) => ({ server, state, asOf })),
    );
  });

  it('for a server does not show it as responding, leading or healthy', () => {
    const { live, down } = pictures();
    for (const [name, server] of live.servers) {
      const { presence, mark, leads, health } = toStaleServer(server);
      expect({ presence, mark }).toEqual({
        presence: down.servers.get(name)!.presence,
        mark: down.servers.get(name)!.mark,
      });
      expect([leads, health]).toEqual([null, null]);
    }
  });

  it('for the meta group has only a last known leader and no healthy peer', () => {
    const { live, down } = pictures();
    const [before] = [...live.metas.values()];
    const [expected] = [...down.metas.values()];
    const after = toStaleMeta(before!);
    expect(after.leadership).toEqual(expected!.leadership);
    expect(after.quorum).toEqual(expected!.quorum);
    expect(after.peers.map(({ server, mark, presence }) => ({ server, mark, presence }))).toEqual(
      expected!.peers.map(({ server, mark, presence }) => ({ server, mark, presence })),
    );
  });

  it("remembers a replica's last lag in entries without presenting it as current", () => {
    const [stream] = [...pictures().live.streams.values()];
    const late = { ...stream!.replicas[0]!, log: { kind: 'behind', entries: 7, lasting: true } as const };
    const [replica] = toStaleStream({ ...stream!, replicas: [late] }).replicas;
    expect(replica).toMatchObject({ log: { kind: 'unknown', lastEntries: 7 }, store: { kind: 'unknown' } });
    expect(toStaleStream({ ...stream!, replicas: [replica!] }).replicas[0]!.log).toEqual(replica!.log);
  });

  it('for a consumer keeps its positions and drops leader-only data', () => {
    const [stream] = [...pictures().live.streams.values()];
    const consumer = { ...stream!, pending: 12, ackPending: 3, mark: 'ok' } as unknown as ConsumerModel;
    expect(toStaleConsumer(consumer)).toMatchObject({ pending: null, ackPending: 3, mark: 'unknown' });
  });
});
