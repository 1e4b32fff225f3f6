import type { FailureImpact } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import type { Translate } from '#ui/translate.ts';

/** Returns the tone of the worst consequence. */
export function barTone({ metas, streams, notKnown }: FailureImpact, streamsKnown: boolean): HealthMark {
  if (metas.some(({ fate }) => fate === 'stops') || streams.stops.length > 0) return 'crit';
  if (!streamsKnown || notKnown.length + streams.notKnown.length > 0 || metas.some(({ fate }) => fate === 'notKnown'))
    return 'unknown';
  return streams.moves.length > 0 || metas.some(({ moves }) => moves !== null) ? 'busy' : 'ok';
}

/** First how many are chosen, then what their loss stops: `2 servers selected`, `3 streams would stop`. */
export function describeImpactBar(
  t: Translate,
  consequence: FailureImpact,
  chosen: number,
  streamsKnown: boolean,
): readonly string[] {
  const { metas, streams, unresponsive, notKnown } = consequence;
  const stops = metas.some(({ fate }) => fate === 'stops');
  const unknown = streams.notKnown.length;
  const moves = streams.moves.length + metas.filter((meta) => meta.moves !== null).length;
  return [
    t('what-if:bar.selected', { count: chosen }),
    ...(stops ? [t('what-if:bar.meta')] : []),
    ...(!streamsKnown
      ? [t('what-if:streamsUnread')]
      : streams.stops.length > 0 || (!stops && unknown === 0)
        ? [t('what-if:bar.stop', { count: streams.stops.length })]
        : []),
    ...(unknown > 0 ? [t('what-if:bar.streamsUnknown', { count: unknown })] : []),
    ...(streams.unreachable.length > 0 ? [t('what-if:bar.unreachable', { count: streams.unreachable.length })] : []),
    ...(moves > 0 ? [t('what-if:bar.moves', { count: moves })] : []),
    ...(unresponsive.length > 0 ? [t('what-if:bar.notResponding', { count: unresponsive.length })] : []),
    ...(notKnown.length > 0 ? [t('what-if:bar.unknown', { count: notKnown.length })] : []),
  ];
}
