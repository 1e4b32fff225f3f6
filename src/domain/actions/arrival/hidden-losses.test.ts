import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { serverMs } from '#domain/base/time.ts';
import type { StreamWithState } from '#domain/cluster/losses/compare.ts';
import { mayHideLoss } from './hidden-losses.ts';

it.for([
  { storage: 'memory', on: ['n1'], restarted: ['n1'], firstTime: 900, expected: true },
  { storage: 'memory', on: ['n1'], restarted: ['n1'], firstTime: null, expected: true },
  { storage: 'memory', on: ['n1'], restarted: ['n1'], firstTime: 500, expected: false },
  { storage: 'memory', on: ['n1'], restarted: ['n2'], firstTime: 900, expected: false },
  { storage: 'file', on: ['n1'], restarted: ['n1'], firstTime: 900, expected: false },
  { storage: 'memory', on: ['n1', 'n2', 'n3'], restarted: ['n1'], firstTime: 900, expected: false },
  { storage: 'memory', on: ['n1', 'n2', 'n3'], restarted: ['n1', 'n2'], firstTime: 900, expected: true },
] as const)(
  'in $storage on $on, after a restart of $restarted and with a first message of $firstTime: $expected',
  ({ storage, on, restarted, firstTime, expected }) => {
    const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('S', on, { config: true });
    const row = streamIn(modelOf(cluster.poll(0), 200), 'S') as StreamWithState;
    const old = { ...row, config: { ...row.config!, storage }, state: { ...row.state, lastTime: serverMs(500) } };
    const state = { ...row.state, firstTime: firstTime && serverMs(firstTime), messages: firstTime === null ? 0 : 5 };
    const model = modelOf(restarted.reduce((all, name) => all.restart(name, 4000), cluster).poll(9000), 9200);
    expect(mayHideLoss(model, { stream: old, consumers: [], at: at(200) }, { ...old, state })).toBe(expected);
  },
);

it.for([
  { version: '2.12.15', on: ['n1'], restarted: 'n1', stored: 3, expected: true },
  { version: '2.12.15', on: ['n1'], restarted: 'n1', stored: 0, expected: false },
  { version: '2.12.15', on: ['n1'], restarted: 'n2', stored: 3, expected: false },
  { version: '2.12.15', on: ['n1', 'n2', 'n3'], restarted: 'n1', stored: 3, expected: false },
  { version: '2.15.4', on: ['n1'], restarted: 'n1', stored: 3, expected: false },
] as const)(
  'in files on $on of $version, after a restart of $restarted and $stored new messages: $expected',
  ({ version, on, restarted, stored, expected }) => {
    const cluster = ['n1', 'n2', 'n3']
      .reduce((all, name) => all.withServer(name, { version }), aCluster())
      .withStream('S', on, { config: true, lastSeq: 50 });
    const old = streamIn(modelOf(cluster.poll(0), 200), 'S') as StreamWithState;
    const model = modelOf(cluster.restart(restarted, 4000).poll(9000), 9200);
    const now = { ...old, state: { ...old.state, lastSeq: 50 + stored } };
    expect(mayHideLoss(model, { stream: old, consumers: [], at: at(200) }, now)).toBe(expected);
  },
);
