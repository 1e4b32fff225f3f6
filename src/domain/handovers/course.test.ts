import { expect, it } from 'vitest';
import { controlsOf, conversionSteps, failoverSteps, holdsApplications, whereabouts } from './course.ts';
import type { Handover } from './handover.ts';

function course(kind: Handover['kind'], steps: Handover['steps'], mayStrand = true) {
  return steps.map(({ name }, step) => {
    const at = { kind, steps, step, state: 'running', isReturning: false, mayStrand } as const;
    return [name, whereabouts(at), holdsApplications(at) && 'holds', ...controlsOf(at)].filter(Boolean).join(' ');
  });
}

it('a conversion that keeps its name can be taken back before each of its two switches', () => {
  expect(course('convert', conversionSteps('mirror', 2))).toEqual([
    'mirror inOld takeBack',
    'verify inOld takeBack',
    'pause inOld holds takeBack',
    'close closed holds takeBack',
    'open switching holds',
    'delete switched holds',
    'mirror inOld holds takeBack',
    'verify inOld holds takeBack',
    'close closed holds takeBack',
    'open switching holds',
    'place switched holds',
    'resume switched holds',
    'keep switched',
  ]);
});

it('one by two snapshots keeps its temporary stream closed', () => {
  expect(course('convert', conversionSteps('snapshot', 2)).slice(3, 9)).toEqual([
    'verify closed holds takeBack',
    'delete switching holds',
    'close closed holds takeBack',
    'snapshot closed holds takeBack',
    'verify closed holds takeBack',
    'open switching holds',
  ]);
});

it('a failover can be taken back until the mirror stops mirroring', () => {
  expect(course('failOver', failoverSteps(true))).toEqual([
    'pause inOld holds takeBack',
    'close closed holds takeBack',
    'detach promoting holds',
    'open promoting holds',
    'place promoted holds',
    'resume promoted holds',
  ]);
});

it('a failover whose mirror had to catch up speaks of no messages left behind', () => {
  expect(course('failOver', failoverSteps(true), false).at(-1)).toBe('resume caughtUp holds');
});
