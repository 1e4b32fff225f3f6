import type { ChecklistStep, ChecklistStepState, SelfReportedHealth } from '#domain/actions/maintenance/checklist.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { LameDuck, Presence } from '#domain/cluster/model/cluster-model.ts';
import { describeBlocker, describeWaysOn, serverNames } from '#text/blocker-text.ts';
import { formatAge } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { withLabel } from '#text/locale.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { describeRemaining } from '#flows/evacuation/evacuation-text.ts';

export const stepTone: Readonly<Record<ChecklistStepState, Tone>> = {
  done: 'ok',
  skipped: 'unknown',
  open: 'busy',
  busy: 'busy',
  blocked: 'warn',
  locked: 'unknown',
  unknown: 'unknown',
};

export interface StepContext {
  /** `null` for all servers. */
  readonly server: ServerName | null;
  /** Browser time in ms. */
  readonly now: number;
}

/** Describes an unfinished step, one sentence per entry. */
export function describeChecklistStep(
  t: Translate,
  step: ChecklistStep,
  { server, now }: StepContext,
): readonly string[] {
  const name = { server: literal(server ?? '') };
  if (step.state === 'unknown') return [t('maintenance:unknown')];
  switch (step.id) {
    case 'ready':
    case 'whole':
      return [
        ...step.blockers.map((one) => describeBlocker(t, one)),
        ...(step.state === 'busy' ? [t('maintenance:waiting')] : []),
        ...describeWaysOn(t, step.blockers),
        ...(step.selfReported ? describeReportedHealth(t, step.selfReported, now) : []),
      ];
    case 'impact':
      return [];
    case 'balance':
      return [t('maintenance:whole.done'), t('maintenance:balance.open')];
    case 'leaders':
      return describeLeadersStep(t, step, name);
    case 'copies':
      return describeReplicasStep(t, step);
    case 'meta':
      return [t('maintenance:meta.open', name)];
    case 'stop':
      return describeStopStep(t, step, name, now);
    case 'start':
      return [
        t('maintenance:start.open', name),
        ...(step.others.length > 0 ? [t('maintenance:start.others', { servers: serverNames(t, step.others) })] : []),
      ];
    case 'remove': {
      const { have, need, of } = step.quorum ?? { have: null, need: 0, of: 0 };
      return [
        ...(step.state === 'blocked' ? [t('maintenance:hindrance.noMetaLeader')] : []),
        t('maintenance:remove.open', { ...name, have: have ?? '?', need, of }),
      ];
    }
  }
}

type StepOf<Id extends ChecklistStep['id']> = Extract<ChecklistStep, { readonly id: Id }>;

/** Describes the health that the servers report for themselves, and names those that have not reported. */
function describeReportedHealth(
  t: Translate,
  { healthy, unreported, asOf }: SelfReportedHealth,
  now: number,
): readonly string[] {
  if (asOf === null) return [t('maintenance:health.none')];
  const age = formatAge(Math.max(0, now - asOf));
  return [
    ...(healthy > 0 ? [t('maintenance:health.healthy', { count: healthy, age })] : []),
    ...(unreported.length > 0
      ? [t('maintenance:health.unreported', { count: unreported.length, servers: serverNames(t, unreported) })]
      : []),
  ];
}

function describeLeadersStep(
  t: Translate,
  { streams, staying, leadsMeta, lacksSystemUser }: StepOf<'leaders'>,
  name: { readonly server: string },
): readonly string[] {
  return [
    ...(streams > 0 ? [t('maintenance:leaders.streams', { count: streams })] : []),
    ...(leadsMeta
      ? [lacksSystemUser ? t('maintenance:leaders.noSystemUser', name) : t('maintenance:leaders.meta')]
      : []),
    ...(staying > 0 ? [t('maintenance:leaders.staying', { count: staying })] : []),
  ];
}

function describeReplicasStep(t: Translate, { remains, moving, staying }: StepOf<'copies'>): readonly string[] {
  if (remains.kind === 'notKnown') return [t('maintenance:unknown')];
  const left = describeRemaining(t, remains);
  return [
    ...(left === null ? [] : [withLabel(t('maintenance:replicas.remaining'), left)]),
    ...(moving > 0 ? [t('maintenance:replicas.moving', { count: moving })] : []),
    ...(staying > 0 ? [t('maintenance:replicas.blocked', { count: staying })] : []),
  ];
}

function describeStopStep(
  t: Translate,
  { presence }: StepOf<'stop'>,
  name: { readonly server: string },
  now: number,
): readonly string[] {
  if (presence.kind === 'silent') return [describeNotResponding(t, presence, name, now)];
  if (presence.kind === 'answering' && presence.leaving) return [describeLameDuck(t, presence.leaving, name, now)];
  if (presence.kind === 'answering' && presence.late)
    return [t('maintenance:stop.missedPoll', { ...name, age: formatAge(Math.max(0, now - presence.late.since)) })];
  return [];
}

function describeLameDuck(t: Translate, { since }: LameDuck, name: { readonly server: string }, now: number): string {
  if (since === null) return t('maintenance:stop.offline', name);
  return t('maintenance:stop.draining', { ...name, age: formatAge(Math.max(0, now - since)) });
}

function describeNotResponding(
  t: Translate,
  { since, announced }: Extract<Presence, { kind: 'silent' }>,
  name: { readonly server: string },
  now: number,
): string {
  const texts = { ...name, age: formatAge(Math.max(0, now - since)) };
  if (announced !== null) return t(`maintenance:stop.${announced}`, texts);
  return t('maintenance:stop.stopped', texts);
}
