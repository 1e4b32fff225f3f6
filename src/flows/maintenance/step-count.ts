import { isPassed, type ChecklistStep } from '#domain/actions/maintenance/checklist.ts';
import { assetsOf, tagOf } from '#domain/actions/maintenance/stop-impact.ts';
import { hasHealthyReplicas } from '#domain/cluster/model/health.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import type { Translate } from '#ui/translate.ts';
import type { MaintenanceState } from './use-maintenance.ts';

/** What a step has achieved, in numbers. `null` if there is nothing to count, or not yet. */
export function describeStepCount(t: Translate, step: ChecklistStep, state: MaintenanceState): string | null {
  if (step.state === 'locked' || step.state === 'unknown') return null;
  const streams = state.cluster.streams.filter(({ domain }) => domain === state.domain);
  const movedOf = (all: number, left: number) =>
    all === 0 ? t('maintenance:count.none') : t('maintenance:count.moved', { done: all - left, of: all });
  switch (step.id) {
    case 'ready': {
      // While the server is away, the streams' health says nothing about this step.
      if (step.state === 'skipped' || state.server === null || !isInService(state.server.presence)) return null;
      const healthy = streams.filter(hasHealthyReplicas).length;
      return t('maintenance:count.healthy', { healthy, count: streams.length });
    }
    case 'impact':
      return step.state === 'done' ? describeAccepted(t, state) : null;
    case 'leaders': {
      const { all, left } = state.leaders;
      if (step.state === 'done' || left > 0) return movedOf(all, left);
      return step.staying > 0 && state.impact !== null ? t('maintenance:count.stay', { count: step.staying }) : null;
    }
    case 'copies': {
      const left = state.figures.now.replicas ?? 0;
      const all = Math.max(state.figures.before.replicas ?? 0, left);
      if (isPassed(step) && left > 0) return t('maintenance:count.staying', { moved: all - left, count: left });
      return step.state === 'skipped' ? null : movedOf(all, left);
    }
    case 'whole':
      return step.state === 'done' ? t('maintenance:count.streams', { count: streams.length }) : null;
    case 'balance':
      return /^\d{1,9}$/.test(state.balanced) ? movedOf(Number(state.balanced), 0) : null;
    case 'meta':
    case 'stop':
    case 'start':
    case 'remove':
      return null;
  }
}

function describeAccepted(t: Translate, { choices: { prepared }, server, impact, moved }: MaintenanceState) {
  if (prepared === null || prepared.server !== server?.name) return null;
  const gone = moved.filter(({ replicas }) => replicas.every((replica) => replica.server !== server.name));
  const stopping = impact === null ? [...prepared.accepted] : assetsOf(impact).map(tagOf);
  const accepted = stopping.filter((tag) => prepared.accepted.has(tag) && gone.every(({ key }) => tagOf(key) !== tag));
  if (gone.length + accepted.length === 0) return t('maintenance:count.noStops');
  return t('maintenance:count.accepted', { moved: gone.length, accepted: accepted.length });
}
