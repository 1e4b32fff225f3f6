import type { StopDecision } from '#domain/actions/maintenance/stop-decision.ts';
import { isEmptiedByStop } from '#domain/actions/maintenance/stop-impact.ts';
import { describeBlocker, describeDamage } from '#text/blocker-text.ts';
import { formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import type { Tone } from '#ui/tone.ts';
import type { Translate } from '#ui/translate.ts';
import { nameList } from '#text/name-list.ts';
import { describeChecklistStep, stepTone, type StepContext } from './checklist-step-text.ts';
import type { MaintenanceState } from './use-maintenance.ts';

type VerdictKind =
  | ('unknown' | 'wait' | 'prepare' | 'safe' | 'stopping' | 'down')
  | ('syncing' | 'balance' | 'ended' | 'removed' | 'absent');

interface MaintenanceVerdict {
  readonly kind: VerdictKind;
  readonly tone: Tone;
  readonly sentences: readonly string[];
}

const maxNamesShown = 4;

/** `safe` only while the cluster shows that every step before the stop is done or may be skipped. */
export function verdictOf(t: Translate, state: MaintenanceState, context: StepContext): MaintenanceVerdict {
  const { current: step, choices, server, impact, cluster } = state;
  const name = { server: literal(context.server ?? '') };
  if (step === null && choices.mode === 'remove')
    return { kind: 'removed', tone: 'ok', sentences: [t('maintenance:removed')] };
  if (step === null)
    return { kind: 'ended', tone: 'ok', sentences: [t('maintenance:whole.done'), ...remarks(t, state, name)] };
  if (server === null && choices.server !== null && choices.mode !== 'remove' && cluster.link === 'live')
    return { kind: 'absent', tone: 'unknown', sentences: [t('maintenance:absent', name)] };
  const sentences = describeChecklistStep(t, step, context);
  const plain = (kind: VerdictKind) => ({ kind, tone: stepTone[step.state], sentences });
  if (step.state === 'unknown') return plain('unknown');
  const stops =
    impact === null || state.decision === null
      ? []
      : [...describeLoss(t, state), ...describeStopImpact(t, state.decision)];
  const noAccess = describeMissingAccess(t, state);
  switch (step.id) {
    case 'ready':
      return plain('wait');
    case 'impact':
      return {
        ...plain('prepare'),
        sentences: [
          ...stops,
          ...noAccess,
          t(noAccess.length > 0 ? 'maintenance:impact.prepareRest' : 'maintenance:impact.prepare', {
            ...name,
            period: formatDuration(state.mutePeriod),
          }),
        ],
      };
    case 'leaders':
      return { ...plain(step.state === 'blocked' ? 'wait' : 'prepare'), sentences: [...noAccess, ...sentences] };
    case 'copies':
    case 'meta':
      return plain('prepare');
    case 'stop': {
      if (step.state !== 'open') return plain('stopping');
      const staying = state.steps.flatMap((one) =>
        one.id === 'leaders' ? describeChecklistStep(t, one, context) : [],
      );
      return { kind: 'safe', tone: 'ok', sentences: [...stops, ...staying] };
    }
    case 'start':
    case 'remove':
      return plain('down');
    case 'whole':
      return plain('syncing');
    case 'balance':
      return plain('balance');
  }
}

function describeLoss(t: Translate, { decision, cluster }: MaintenanceState): readonly string[] {
  const stopping = new Set(decision?.stops.streams.map(({ key }) => key));
  const names = cluster.streams.filter((one) => stopping.has(one.key) && isEmptiedByStop(one)).map(({ name }) => name);
  return names.length === 0 ? [] : [t('maintenance:impact.lost', { names: nameList(t, names, maxNamesShown) })];
}

function describeMissingAccess(t: Translate, { inaccessible, cluster }: MaintenanceState): readonly string[] {
  const names = inaccessible.map((account) => cluster.accounts.find(({ id }) => id === account)?.name ?? account);
  return names.length === 0 ? [] : [t('maintenance:leaders.noAccess', { accounts: nameList(t, names, maxNamesShown) })];
}

function remarks(t: Translate, { balance, choices, lacksAccess }: MaintenanceState, name: { readonly server: string }) {
  return [
    ...(balance.steers ? [] : [t('leaders:tooOld')]),
    ...(lacksAccess ? [t('maintenance:balance.noAccess')] : []),
    ...(choices.mode === 'offline' ? [t('maintenance:staysEmpty', name)] : []),
  ];
}

function describeStopImpact(t: Translate, { server, stops, damaged, remarks }: StopDecision): readonly string[] {
  const name = { server: literal(server) };
  const damagedKeys = new Set(damaged.map(({ key }) => key));
  const stopping = [...stops.streams.filter(({ key }) => !damagedKeys.has(key)), ...stops.consumers];
  const values = {
    ...name,
    names: nameList(
      t,
      stopping.map((one) => one.name),
      maxNamesShown,
    ),
  };
  // With another server away, more may be unavailable than what stops with this one.
  const isAllWell = damaged.length + remarks.length === 0;
  return [
    ...remarks.map((one) => describeBlocker(t, one)),
    ...describeDamage(t, server, damaged),
    stopping.length === 0
      ? t(isAllWell ? 'maintenance:impact.none' : 'maintenance:impact.noMore', name)
      : t(isAllWell ? 'maintenance:impact.only' : 'maintenance:impact.also', values),
    ...(stops.stopsMeta ? [t('maintenance:impact.meta', name)] : []),
  ];
}
