/** The order of a handover's steps, and what follows from how far it has come. */
import type { ComeBackChoices, Handover, HandoverControl, HandoverStep } from './handover.ts';

type StepName = HandoverStep['name'];
type Course = Pick<Handover, 'kind' | 'steps' | 'step'>;

const inLeg = (leg: number, names: readonly StepName[]) => names.map((name) => ({ name, leg }));

/** The temporary stream of two snapshots stays closed, so applications only ever write to a stream of their own name. */
export function conversionSteps(way: 'mirror' | 'snapshot', legs: number): readonly HandoverStep[] {
  return Array.from({ length: legs }, (_, leg) => {
    const pause: StepName[] = leg === 0 ? ['pause'] : [];
    const copy: StepName[] =
      way === 'mirror' ? ['mirror', 'verify', ...pause, 'close'] : [...pause, 'close', 'snapshot', 'verify'];
    if (leg === legs - 1) return inLeg(leg, [...copy, 'open', 'place', 'resume', 'keep']);
    return inLeg(leg, way === 'mirror' ? [...copy, 'open', 'delete'] : [...copy, 'delete']);
  }).flat();
}

export function failoverSteps(closesOrigin: boolean): readonly HandoverStep[] {
  const closing: StepName[] = closesOrigin ? ['pause', 'close'] : [];
  return inLeg(0, [...closing, 'detach', 'open', 'place', 'resume']);
}

export function comeBackSteps(until: ComeBackChoices['until'], canPause: boolean): readonly HandoverStep[] {
  const later = { close: [], recover: ['recover'], mirror: ['recover', 'delete', 'mirrorAgain'] } as const;
  const pause: StepName[] = canPause ? ['pause'] : [];
  return inLeg(0, ['close', ...pause, ...later[until]]);
}

/** The index of the leg that is under way, or of the last. */
export function currentLeg({ steps, step }: Course): number {
  return (steps[step] ?? steps.at(-1))?.leg ?? 0;
}

/** Whether a step of the current leg has begun. */
export function hasReached(course: Course, name: StepName): boolean {
  const at = course.steps.findIndex((one) => one.name === name && one.leg === currentLeg(course));
  return at >= 0 && course.step >= at;
}

function hasPassed(course: Course, name: StepName): boolean {
  return hasReached(course, name) && course.steps[course.step]?.name !== name;
}

/** The step of the current leg after which the stream that gives cannot be used again. */
export function switchOf(course: Course): 'open' | 'delete' {
  return course.steps.some(({ name, leg }) => name === 'open' && leg === currentLeg(course)) ? 'open' : 'delete';
}

/** Whether publishers or consumers are waiting for the handover to go on. */
export function holdsApplications({ kind, steps, step }: Course): boolean {
  if (kind === 'comeBack') return false;
  const first = steps.findIndex(({ name }) => name !== 'mirror' && name !== 'verify');
  return step >= first && step <= steps.findIndex(({ name }) => name === 'resume');
}

/** Whether the stream that gives can still be made the one that applications use. */
export function isBeforeSwitch(course: Course & Pick<Handover, 'state'>): boolean {
  if (course.kind === 'comeBack') return !hasReached(course, 'delete');
  if (course.kind === 'failOver') return !hasReached(course, 'detach');
  // A switch that has stopped may not have happened. Taking it back looks at the copy first.
  return !(course.state === 'stopped' ? hasPassed : hasReached)(course, switchOf(course));
}

export function isOver({ state }: Pick<Handover, 'state'>): boolean {
  return state === 'done' || state === 'takenBack' || state === 'abandoned';
}

export function controlsOf(handover: Course & Pick<Handover, 'state' | 'isReturning'>): readonly HandoverControl[] {
  if (isOver(handover) || handover.state === 'takingBack') return [];
  const canTakeBack = handover.kind !== 'comeBack' && isBeforeSwitch(handover) && !handover.isReturning;
  const takeBack: HandoverControl[] = canTakeBack ? ['takeBack'] : [];
  return handover.state === 'running' ? takeBack : ['resume', ...takeBack, 'abandon'];
}

/** Where the messages are, and which of the current leg's two streams takes new ones. */
export function whereabouts(handover: Course & Pick<Handover, 'state' | 'mayStrand'>) {
  if (handover.state === 'takenBack') return 'inOld';
  if (handover.kind === 'comeBack') {
    if (hasPassed(handover, 'delete')) return hasPassed(handover, 'mirrorAgain') ? 'mirrored' : 'inNew';
    if (hasPassed(handover, 'recover')) return 'recovered';
    return hasPassed(handover, 'close') ? 'stranded' : 'twoOrigins';
  }
  if (hasPassed(handover, 'keep')) return 'converted';
  if (hasPassed(handover, 'open')) {
    if (handover.kind !== 'failOver') return 'switched';
    return handover.mayStrand ? 'promoted' : 'caughtUp';
  }
  if (hasReached(handover, 'detach')) return 'promoting';
  if (hasReached(handover, switchOf(handover))) return 'switching';
  return hasReached(handover, 'close') ? 'closed' : 'inOld';
}
