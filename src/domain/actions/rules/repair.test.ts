import { expect, it } from 'vitest';
import { aCluster, type StreamSpec } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { nextRepairStep, type RepairWay } from './repair.ts';

const three = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('S', ['n1', 'n2', 'n3'], { config: true, lastSeq: 320 });
const damaged = (name: string) => ({ states: { [name]: { messages: 195 } } });

/** n1 leads. */
function stepFor(spec: Partial<StreamSpec>, ...ruledOut: readonly RepairWay[]) {
  return nextRepairStep(streamIn(modelOf(three.changeStream('S', spec).poll(0), 200), 'S')!, 3, ruledOut);
}

it('a damaged leader steps down before any replica is discarded or copied', () => {
  expect(stepFor(damaged('n1'))).toMatchObject({ kind: 'streamStepDown' });
  expect(stepFor({ ...damaged('n1'), on: ['n1', 'n2'], replicas: 2 })).toMatchObject({ kind: 'streamStepDown' });
});

it('a damaged follower is replaced in the way that keeps the most intact replicas', () => {
  expect(stepFor(damaged('n3'))).toMatchObject({ kind: 'streamMove', from: 'n3' });
  expect(stepFor(damaged('n3'), 'streamMove')).toMatchObject({ kind: 'streamScale', replicas: 2 });
  expect(stepFor(damaged('n3'), 'streamMove', 'streamScale')).toMatchObject({ kind: 'streamScale', replicas: 1 });
});

it('a stream that lacks a replica keeps those that it has', () => {
  expect(stepFor({ on: ['n1', 'n2'] })).toMatchObject({ kind: 'streamScale', replicas: 2 });
});

it('a stream that was scaled down is scaled back', () => {
  expect(stepFor({ on: ['n1'], replicas: 1 })).toMatchObject({ kind: 'streamScale', replicas: 3 });
});

it('no replica of a whole stream is discarded', () => {
  expect(stepFor({})).toBeNull();
});
