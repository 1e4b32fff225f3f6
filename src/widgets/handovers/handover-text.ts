import { streamPlace } from '#domain/base/ids.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import { currentLeg, whereabouts } from '#domain/handovers/course.ts';
import type { Handover, Leg, StreamInCluster } from '#domain/handovers/handover.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#text/translator.ts';

/** Names the two streams of a leg, each with as much of its place as tells it from the other. */
export function namesOfLeg(leg: Leg | undefined, accountName: (end: StreamInCluster) => string) {
  if (leg === undefined) return { from: '', to: '' };
  const [from, to] = [streamPlace(leg.from.stream), streamPlace(leg.to.stream)];
  const nameOf = (end: StreamInCluster) => {
    const { name, domain } = streamPlace(end.stream);
    const places = [
      end.cluster ?? '',
      from.domain === to.domain ? '' : domain,
      from.account === to.account ? '' : accountName(end),
    ];
    const place = places.filter((one) => one !== '').join(' / ');
    return fullName(place === '' ? name : `${name} (${place})`);
  };
  return { from: nameOf(leg.from), to: nameOf(leg.to) };
}

/** Where the messages are now, and whether publishers are served. */
export function describeWhereabouts(
  t: Translate,
  handover: Handover,
  accountName: (end: StreamInCluster) => string,
): string {
  return t(`handovers:where.${whereabouts(handover)}`, namesOfLeg(handover.legs[currentLeg(handover)], accountName));
}

/** What a failover would leave behind in the origin. A mirror that is cut off reports no lag, so that proves nothing. */
export function describeFailoverLoss(t: Translate, { state, outOfView, waiting }: CopyBalance): string {
  if (outOfView === null && (state === 'even' || state === 'behind')) return t('handovers:loss.none');
  if (waiting.least === 0) return t('handovers:loss.unknown');
  const isKnown = outOfView === null && waiting.most !== Infinity;
  return t(isKnown ? 'handovers:loss.counted' : 'handovers:loss.atLeast', {
    count: isKnown ? waiting.most : waiting.least,
  });
}
