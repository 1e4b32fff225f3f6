import { expect, it } from 'vitest';
import { listedStreams } from './listed.ts';

const state = { messages: 0, bytes: 0, first_seq: 0, last_seq: 0 };
const row = (name: string, cluster: object) => ({ config: { name, num_replicas: 1 }, state, cluster });

function itemsOf(page: object) {
  const decoded = listedStreams.decode(page);
  return decoded.ok ? Object.fromEntries(decoded.value) : decoded.error;
}

it('does not take the made-up row of a missing stream for an empty stream', () => {
  const streams = [row('A', { replicas: [{ name: 'n3', peer: 'p', offline: true }] })];
  expect(itemsOf({ streams, missing: ['A', 'B', 'C'], offline: { C: 'unsupported' } })).toEqual({
    A: { kind: 'missing', holders: ['n3'], offline: null },
    B: { kind: 'missing', holders: [], offline: null },
    C: { kind: 'missing', holders: [], offline: 'unsupported' },
  });
});

it('prefers the leader’s row to those of peers without a leader', () => {
  const streams = [row('A', {}), row('A', { leader: 'n1' }), row('A', {})];
  expect(itemsOf({ streams })).toMatchObject({ A: { detail: { group: { leader: 'n1' } } } });
});
