import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { Reconnection } from './reconnection.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const whole = modelOf(three.poll(0), 200);
const down = modelOf([...three.poll(0), ...three.kill('n3').rounds(2000, 3)], 6200);
const n3 = serverName('n3');
const unseen: ServerModel = { ...down.servers.get(n3)!, seenBy: serverName('n1') };
const blind = { ...down, servers: new Map(down.servers).set(n3, unseen) };

/** The seconds of a minute at which it connects again. */
function tries(modelAt: (second: number) => ClusterModel, isWanted = true) {
  const reconnection = new Reconnection();
  return Array.from({ length: 60 }, (_, second) => second).filter((second) =>
    reconnection.isDue({ ...modelAt(second), now: at(second * 1000) }, isWanted),
  );
}

it('connects again while a running server is out of sight, at most once for each server', () => {
  expect(tries(() => blind)).toEqual([5, 11, 17]);
  expect(tries((second) => (second < 7 ? blind : whole))).toEqual([5]);
});

it('tries anew when a route breaks again', () => {
  expect(tries((second) => (second === 40 ? whole : blind))).toEqual([5, 11, 17, 46, 52, 58]);
});

it('stays connected if nobody asks, or if the server has stopped', () => {
  expect(tries(() => blind, false)).toEqual([]);
  expect(tries((second) => (second < 4 ? blind : down))).toEqual([]);
});
