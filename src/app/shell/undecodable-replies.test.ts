import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { recentUndecodable } from './undecodable-replies.ts';

const undecodable = [{ what: 'JSZ', reason: 'data: not an object', server: null }];
const round = (request: RoundModel['request'], endedAt: number, unread = undecodable): RoundModel => ({
  request,
  endedAt: localMs(endedAt),
  expected: 3,
  answered: [],
  late: [],
  unresponsive: [],
  undecodable: unread,
  interrupted: false,
});

it('counts the undecodable replies in the latest poll of each request', () => {
  const rounds = [round('summary', 900_000), round('placement', 880_000), round('liveness', 900_000, [])];
  expect(recentUndecodable(rounds, localMs(900_000))).toEqual([...undecodable, ...undecodable]);
});

it('ignores undecodable replies to a request that is no longer sent', () => {
  expect(recentUndecodable([round('account', 0)], localMs(120_000))).toEqual([]);
});
