import { expect, it } from 'vitest';
import type { ConsumerModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersAtRisk } from './ack-all-fault.ts';

it.each([
  ['2.12.15', 'all', 5, 1],
  ['2.14.10', 'all', 5, 1],
  ['2.14.11', 'all', 5, 0],
  ['2.15.3', 'all', 5, 1],
  ['2.15.4', 'all', 5, 0],
  [null, 'all', 5, 1],
  ['2.15.3', 'all', 0, 0],
  ['2.15.3', 'explicit', 5, 0],
])('on %s, with the ack policy %s and %i outstanding acks, %i is at risk', (version, ackPolicy, ackPending, count) => {
  const consumer = { config: { ackPolicy }, ackPending, replicas: [{ server: 'n1' }] } as unknown as ConsumerModel;
  const servers = [
    { name: 'n1', version },
    { name: 'elsewhere', version: '2.15.0' },
  ] as ServerModel[];
  expect(consumersAtRisk([consumer], servers)).toHaveLength(count);
});
