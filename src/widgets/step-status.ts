import type { SequenceStepState, StopReason } from '#domain/actions/steps/run-steps.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { literal } from '#text/literal.ts';
import type { Translate } from '#text/translator.ts';
import { describeServiceRefusal } from './service-refusal.ts';

export function stepStatus(
  t: Translate,
  state: SequenceStepState,
): { readonly mark: HealthMark; readonly word: string } {
  switch (state.kind) {
    case 'waiting':
      return { mark: 'unknown', word: '' };
    case 'running':
      return { mark: 'busy', word: t('leaders:running') };
    case 'rateLimited':
      return { mark: 'busy', word: t('leaders:rateLimited') };
    case 'verified':
      return {
        mark: 'ok',
        word: state.leader === null ? t('bulk:verified') : t('leaders:verified', { leader: literal(state.leader) }),
      };
    case 'skipped':
      return { mark: 'ok', word: t('leaders:skipped') };
    case 'stopped':
      return { mark: state.why.kind === 'failed' ? 'crit' : 'warn', word: describeStopReason(t, state.why) };
  }
}

function describeStopReason(t: Translate, why: StopReason): string {
  switch (why.kind) {
    case 'refused':
      return t(`refusals:${why.reason}`);
    case 'notVerified':
      return why.reason === 'running' ? t('runs:copyingStep') : t(`actions:notVerified.${why.reason}`);
    case 'failed':
      return t('actions:failed', { description: literal(why.description) });
    case 'silent':
      return t('leaders:notResponding', { server: literal(why.server) });
    case 'interrupted':
      return t('runs:interruptedStep');
    case 'maintenance':
      return t('maintenance:mute.title', { server: literal(why.server) });
    case 'called':
      return t('leaders:cancelled');
    case 'notSent':
      return describeServiceRefusal(t, why.error) ?? t('leaders:notSent');
  }
}
