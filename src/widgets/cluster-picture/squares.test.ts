import { expect, it } from 'vitest';
import { replicasPerSquare, squaresOf } from './squares.ts';

const server = (replicaCount: number | null, leads = 0) =>
  ({ replicaCount, leads, presence: { kind: 'answering' } }) as Parameters<typeof squaresOf>[0];
const lag = (behind: number) => ({ behind, damaged: 0, unknown: 0 }) as Parameters<typeof squaresOf>[1];

it.each([
  [null, 1],
  [40, 1],
  [41, 2],
  [200, 5],
  [201, 10],
  [6000, 200],
])('with %s replicas on the fullest server, a square stands for %i', (replicas, expected) => {
  expect(replicasPerSquare([server(0), server(replicas)], 40)).toBe(expected);
});

it('shows one lagging replica among thousands', () => {
  const squares = squaresOf(server(6000, 2000), lag(1), 200);
  expect(squares.filter((kind) => kind === 'behind')).toHaveLength(1);
  expect(squares).toHaveLength(31);
});

it('does not show followers as in sync before their lag is known', () => {
  expect(squaresOf(server(3, 1), undefined, 1)).toEqual(['leader', 'unknown', 'unknown']);
});
