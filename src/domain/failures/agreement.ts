import { fingerprint } from '#lib/fingerprint.ts';
import type { ConsumerKey } from '#domain/base/ids.ts';
import type { Ways } from './choose-way.ts';
import type { ResendPlan } from './resend.ts';
import type { PublishRoute } from './routing.ts';

type Promised = Pick<ResendPlan, 'messages' | 'publishing' | 'direct' | 'mayRepeat'>;

/** Changes with whatever a person would want to confirm anew, but not with the stream's own traffic. `replayedTo`: the time of a replay's last message. */
export function basisOf(
  { messages, publishing, direct, mayRepeat }: Promised,
  replayedTo: number | null = null,
): string {
  return fingerprint(JSON.stringify([replayedTo, messages, mayRepeat, publishing, direct.filter(isOffered)]));
}

/** Whether the plan has named everyone who would now get a message that is published on this route. */
export function isAgreed({ publishing }: Promised, { destination, receivers }: PublishRoute, ways: Ways): boolean {
  const planned = publishing.find(({ stream }) => stream === destination.stream);
  const named = (key: ConsumerKey) => planned?.receivers.find(({ consumer }) => consumer === key);
  return (
    planned !== undefined &&
    (planned.isRepublished || destination.config.republish === null) &&
    destination.copiedTo.every((stream) => planned.copiedTo.includes(stream)) &&
    receivers.every(({ key }) => named(key) !== undefined) &&
    ways.bystanders.every(({ key }) => (named(key)?.duplicates ?? 0) > 0)
  );
}

export function isOffered({ offer }: ResendPlan['direct'][number]): boolean {
  return offer.kind === 'offered';
}
