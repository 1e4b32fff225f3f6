import type { ChannelObstacle, ConsumerPlan, MoveCaveat, MoveError, SwitchError } from '#domain/streaming/move/move.ts';
import type { ChannelLimits } from '#domain/streaming/system/channel.ts';
import type { MoveFailure } from '#state/actions/use-move.ts';
import { formatBytes, formatDuration } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts, joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { describeOutcome } from '#widgets/command-text.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { nameList } from '#text/name-list.ts';

const maxClientsShown = 50;

export function describeMoveFailure(t: Translate, failure: MoveFailure): string {
  if (!('kind' in failure)) return describeQueryFailure(t, failure);
  if (failure.kind === 'target')
    return joinSentences([describeQueryFailure(t, failure.failure), t('streaming-move:refused.target')]);
  if (failure.kind === 'cannotConnect')
    return joinSentences([
      t('streaming-move:refused.cannotConnect', { subject: literal(failure.subject) }),
      failure.detail === null ? '' : t('streaming-move:trouble.detail', { text: literal(failure.detail) }),
    ]);
  if (failure.kind !== 'targetTooOld') return t(`streaming-move:refused.${failure.kind}`);
  const { server, version } = failure;
  return t('streaming-move:refused.targetTooOld', { server: literal(server), version: literal(version) });
}

export function describeObstacle(t: Translate, obstacle: ChannelObstacle): string {
  if (obstacle.kind === 'streamAhead') return t('streaming-plan:obstacle.channelReplaced');
  if (obstacle.kind === 'byteLimit')
    return t('streaming-plan:obstacle.byteLimit', { limit: formatBytes(obstacle.limit) });
  const values = Object.entries<string | number>(obstacle).map(
    ([name, value]) => [name, typeof value === 'string' ? literal(value) : value] as const,
  );
  return t(`streaming-plan:obstacle.${obstacle.kind}`, Object.fromEntries(values));
}

export function describeCaveat(t: Translate, caveat: MoveCaveat): string {
  if (caveat.kind === 'sharedClients')
    return t('streaming-plan:caveat.sharedClients', { names: nameList(t, caveat.clients, maxClientsShown) });
  if (caveat.kind === 'byteLimits')
    return t('streaming-plan:caveat.byteLimits', { count: caveat.count, bytes: formatBytes(caveat.bytes) });
  return t(`streaming-plan:caveat.${caveat.kind}`, 'count' in caveat ? { count: caveat.count } : {});
}

export function describeTrouble(t: Translate, trouble: MoveError): string {
  switch (trouble.kind) {
    case 'sourceSilent':
      return joinSentences([
        t('streaming-move:trouble.sourceSilent'),
        trouble.detail === null ? '' : t('streaming-move:trouble.detail', { text: literal(trouble.detail) }),
      ]);
    case 'targetRefused':
      return joinSentences([t('streaming-move:trouble.targetRefused'), describeQueryFailure(t, trouble.failure)]);
    case 'actionFailed':
      return joinSentences([
        t('streaming-move:trouble.actionFailed', { asset: literal(trouble.asset) }),
        describeOutcome(t, trouble.outcome).text,
      ]);
    case 'obstacle':
      return describeObstacle(t, trouble.obstacle);
    case 'monitorSilent':
    case 'twoActive':
    case 'targetSilent':
    case 'channelGone':
    case 'differs':
      return t(`streaming-move:trouble.${trouble.kind}`);
  }
}

export function describeHindrance(t: Translate, hindrance: SwitchError): string {
  if (hindrance.kind !== 'trouble') return t(`streaming-move:hindrance.${hindrance.kind}`);
  const { trouble } = hindrance;
  // At the switch, a failed action does not end the channel's copy.
  if (trouble.kind !== 'actionFailed') return describeTrouble(t, trouble);
  return joinSentences([t('streaming-move:hindrance.rejected'), describeOutcome(t, trouble.outcome).text]);
}

/** The engine writes `>` for what hinders every channel. */
export function hinderedName(t: Translate, hindrance: SwitchError): string {
  if (hindrance.kind === 'durableOnline') return `${hindrance.channel}/${hindrance.consumer}`;
  return hindrance.channel === '>' ? t('streaming-move:allChannels') : hindrance.channel;
}

/** The limits that a stream takes over. */
export function describeLimits(t: Translate, { maxMessages, maxAge }: ChannelLimits, maxBytes: number): string {
  const limits = joinFacts([
    maxMessages === 0 ? '' : t('streaming-move:limit.messages', { count: maxMessages }),
    maxBytes === 0 ? '' : formatBytes(maxBytes),
    maxAge === 0 ? '' : formatDuration(maxAge),
  ]);
  return limits === '' ? t('streaming-move:limit.none') : limits;
}

/** Whose durable it is. `show` makes a name fit for where it is shown. */
export function describeOwner(
  t: Translate,
  { clientId, queue }: Pick<ConsumerPlan, 'clientId' | 'queue'>,
  show: (name: string) => string = literal,
): string {
  if (queue !== null) return t('streaming-move:owner.queue', { name: show(queue) });
  return t('streaming-move:owner.client', { name: show(clientId ?? '') });
}
