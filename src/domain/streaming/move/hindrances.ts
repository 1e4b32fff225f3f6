import { isAtPosition } from './durables.ts';
import type {
  BlockedChannel,
  ChannelObstacle,
  ChannelPlan,
  MovedDurable,
  MovePlan,
  MoveError,
  SwitchError,
} from './move.ts';

/** Whether the channel cannot be read, so that it may have grown unseen. */
export function hidesChannel({ kind }: MoveError): boolean {
  return kind === 'sourceSilent' || kind === 'monitorSilent' || kind === 'twoActive';
}

/** Whether trying again can help. A standby that is taking over may not list a channel yet. */
export function isPassing(trouble: MoveError): boolean {
  return hidesChannel(trouble) || trouble.kind === 'targetSilent' || trouble.kind === 'channelGone';
}

const ofSwitchOnly: ReadonlySet<ChannelObstacle['kind']> = new Set([
  'subscriptionLimit',
  'pendingLimit',
  'consumerExists',
  'clientConnected',
]);

/** The others come and go with the applications, so a copy may start in spite of them. */
export function stopsCopy(obstacle: ChannelObstacle | null): boolean {
  return obstacle !== null && !ofSwitchOnly.has(obstacle.kind);
}

export function blockedIn(plan: MovePlan): readonly BlockedChannel[] {
  return unswitched(plan).flatMap(({ channel, obstacle }) => (obstacle === null ? [] : [{ channel, obstacle }]));
}

/** The channels that a switch has yet to handle. */
export function unswitched({ channels }: MovePlan): readonly ChannelPlan[] {
  return channels.filter(({ isSkipped, progress }) => !isSkipped && progress.kind !== 'switched');
}

/**
 * Whatever has changed in NATS Streaming between two plans, or could change any moment. `moved`: by channel, once its
 * durables have their consumers.
 */
export function hindrancesBetween(
  before: MovePlan,
  now: MovePlan,
  moved: ReadonlyMap<string, readonly MovedDurable[]> | null,
): readonly SwitchError[] {
  const lastSeqs = new Map(before.channels.map(({ channel, lastSeq }) => [channel, lastSeq]));
  const listed = new Set(now.channels.map(({ channel }) => channel));
  const gone = unswitched(before).filter(({ channel }) => !listed.has(channel));
  const ofListed = unswitched(now).flatMap(({ channel, lastSeq, consumers, obstacle }): SwitchError[] => {
    const placed = moved?.get(channel) ?? [];
    const busy = consumers.filter(
      (durable) => durable.isOnline || (moved !== null && !placed.some((one) => isAtPosition(durable, one))),
    );
    // A client may come back for its other channels once its durables have their consumers.
    const isClear = obstacle === null || (moved !== null && obstacle.kind === 'clientConnected');
    return [
      ...(isClear ? [] : [{ kind: 'trouble', channel, trouble: { kind: 'obstacle', obstacle } } as const]),
      ...(lastSeqs.get(channel) === lastSeq ? [] : [{ kind: 'stillPublishing', channel } as const]),
      ...busy.map(({ consumer }) => ({ kind: 'durableOnline', channel, consumer }) as const),
    ];
  });
  return [...ofListed, ...gone.map(({ channel }) => ({ kind: 'changed', channel }) as const)];
}
