import { expect, it } from 'vitest';
import { periods } from '#collect/rounds/periods.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { EngineStatus } from '#engine/protocol.ts';
import { interruptionOf, lateAfter, staleAfter, type Circumstances, type Interruption } from './condition.ts';

const problem = (code: ConnectProblem['code']) => ({ code, url: null, detail: null });
const status = (link: EngineStatus['link'], code?: ConnectProblem['code']) =>
  ({ link, problem: code === undefined ? null : problem(code) }) as EngineStatus;
const well: Circumstances = {
  ...{ home: 'service', health: 'answering', status: status('live'), sessionLost: false, wrongBuild: false },
  ...{ isOnline: true, isClusterGone: false, probe: null, problem: null, age: 0 },
};

it('data is late after two polls and stale after six', () => {
  expect([lateAfter, staleAfter]).toEqual([2 * periods.liveness, 6 * periods.liveness]);
});

it.each<[Partial<Circumstances>, Interruption | null]>([
  [{ age: staleAfter }, null],
  [{ age: staleAfter + 1 }, 'noResponses'],
  [{ isOnline: false }, null],
  [{ health: 'starting', status: null, age: null }, null],
  [{ status: status('closed'), age: null }, null],
  [{ status: status('closed', 'unreachable'), age: null }, 'cluster'],
  [{ status: status('reconnecting') }, 'cluster'],
  [{ sessionLost: true }, 'cluster'],
  [{ status: status('refused') }, 'rejected'],
  [{ home: 'worker', status: status('closed'), problem: problem('wrongPassword'), age: null }, 'rejected'],
  [{ home: 'worker', status: status('reconnecting'), isOnline: false }, 'network'],
  [{ home: 'worker', health: 'stopped' }, 'worker'],
  [{ health: 'silent' }, 'serviceSilent'],
  [{ health: 'restarting', probe: 'silent' }, 'serviceSilent'],
  [{ health: 'restarting', probe: 'ended' }, 'serviceDown'],
  [{ health: 'restarting', probe: 'ended', isOnline: false }, 'network'],
  [{ health: 'restarting', isClusterGone: true }, 'unknownCluster'],
  [{ health: 'starting', wrongBuild: true }, 'otherVersion'],
])('%j is %s', (change, interruption) => {
  expect(interruptionOf({ ...well, ...change })).toBe(interruption);
});
