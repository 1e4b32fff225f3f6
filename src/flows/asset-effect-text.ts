import type { AssetEffect } from '#domain/actions/commands/asset-commands.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { ConfigChange, ConfigProblem } from '#domain/config/schema/compare-config.ts';
import { formatBytes, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Translate } from '#ui/translate.ts';
import type { Consequences } from './consequences.ts';
import { nameList } from '#text/name-list.ts';

/** Maximum names, fields or changes listed; the rest are counted. */
const maxItemsShown = 12;
/** Maximum characters shown of one value. */
const maxValueLength = 120;

type EffectOf<Kind extends AssetEffect['kind']> = Extract<AssetEffect, { readonly kind: Kind }>;

/** Describes the effect of a stream or consumer command. */
export function describeAssetEffect(t: Translate, { command, removes }: Plan, effect: AssetEffect): Consequences {
  switch (effect.kind) {
    case 'streamComes':
      return {
        change: [
          ...describeProblems(t, effect.problems),
          ...(effect.replicas > 0 ? [t('effects:streamCreate', { count: effect.replicas })] : []),
          ...(effect.candidates.length > 0
            ? [t('effects:streamPlaced', { candidates: nameList(t, effect.candidates, maxItemsShown) })]
            : []),
        ],
      };
    case 'streamChanges':
      return describeStreamUpdate(t, effect);
    case 'messagesGo':
      return { lost: describePurge(t, effect, removes) };
    case 'messageGoes':
      return { lost: describeMessageDelete(t, command, effect) };
    case 'consumerComes':
      return { change: [...describeProblems(t, effect.problems), t('effects:consumerCreate')] };
    case 'consumerChanges':
      return {
        change: [
          ...describeProblems(t, effect.problems),
          ...describeChanges(t, effect.changes),
          t('effects:consumerUpdate'),
        ],
      };
    case 'consumerGoes':
      return { lost: describeConsumerDelete(t, effect, removes) };
    case 'consumerPauses':
      return { change: describePause(t, command, effect) };
    case 'consumerResets':
      return { change: describeReset(t, effect) };
    case 'consumerUnpins':
      return { change: describeUnpin(t, command, effect) };
  }
}

function describeProblems(t: Translate, problems: readonly ConfigProblem[]): readonly string[] {
  if (problems.length === 0) return [];
  const fields = [...new Set(problems.map(({ field }) => field))].filter((field) => field !== '');
  return fields.length === 0
    ? [t('effects:notJson')]
    : [t('effects:problems', { fields: nameList(t, fields, maxItemsShown) })];
}

function describeChanges(t: Translate, changes: readonly ConfigChange[]): readonly string[] {
  const rest = changes.length - maxItemsShown;
  const finals = changes.filter(({ isFinal }) => isFinal).map(({ field }) => field);
  return [
    ...changes.slice(0, maxItemsShown).map((change) => changeText(t, change)),
    ...(rest > 0 ? [t('effects:moreChanges', { count: rest })] : []),
    ...(finals.length > 0 ? [t('effects:final', { fields: nameList(t, finals, maxItemsShown) })] : []),
  ];
}

function changeText(t: Translate, { field, before, after }: ConfigChange): string {
  const value = (text: string | null) => literal(shorten(text ?? unknownText, maxValueLength));
  const values = { field: literal(field), before: value(before), after: value(after) };
  if (before === null) return t('effects:changeFromDefault', values);
  return t(after === null ? 'effects:changeToDefault' : 'effects:change', values);
}

function describeStreamUpdate(t: Translate, effect: EffectOf<'streamChanges'>): Consequences {
  return {
    risk: effect.seals ? [t('effects:sealed')] : [],
    change: [
      ...describeProblems(t, effect.problems),
      ...describeChanges(t, effect.changes),
      ...(effect.moves ? [t('effects:moves')] : []),
    ],
  };
}

function describePurge(t: Translate, effect: EffectOf<'messagesGo'>, removes: Removal | undefined): readonly string[] {
  const { before, consumers } = effect;
  if (before === null) return [];
  const of = formatCount(before.messages);
  const { atLeast, atMost } = removes ?? { atLeast: 0, atMost: 0 };
  return [
    t(atLeast === atMost ? 'effects:purge' : 'effects:purgeAtMost', { count: atMost ?? before.messages, of }),
    t('effects:purgeThen'),
    ...(consumers === null || consumers === 0 ? [] : [t('effects:purgeConsumers', { count: consumers })]),
  ];
}

function describeMessageDelete(
  t: Translate,
  command: Command,
  { message }: EffectOf<'messageGoes'>,
): readonly string[] {
  if (message === null || command.kind !== 'messageDelete') return [];
  const time = formatExact(Date.parse(message.time));
  return [
    t('effects:message', {
      subject: fullName(message.subject),
      time,
      bytes: formatBytes(message.bytes),
    }),
    t(command.erase ? 'effects:messageErase' : 'effects:messageKeep'),
  ];
}

function describeConsumerDelete(
  t: Translate,
  effect: EffectOf<'consumerGoes'>,
  removes: Removal | undefined,
): readonly string[] {
  const { ackPending, pending, waiting, isBound } = effect;
  const counts = {
    ackPending: formatCount(ackPending),
    pending: formatCount(pending),
    waiting: formatCount(waiting),
  };
  return [
    t('effects:consumerDelete'),
    ...(removes === undefined ? [t('effects:messagesStay')] : []),
    ackPending === null ? t('effects:consumerUnread') : t('effects:consumerDeleteCounts', counts),
    ...(isBound ? [t('effects:consumerBound')] : []),
    t('effects:consumerRecreated'),
  ];
}

function describePause(t: Translate, command: Command, effect: EffectOf<'consumerPauses'>): readonly string[] {
  if (command.kind !== 'consumerPause') return [];
  const { pausedUntil, left, pending } = effect;
  const paused = pausedUntil === null ? [] : [t('effects:consumerPausedUntil', { until: formatMoment(pausedUntil) })];
  if (command.until === null) return [...paused, t('effects:consumerResume', { pending: formatCount(pending) })];
  return [
    t('effects:consumerPause', { until: formatExact(command.until) }),
    ...(left === null || left <= 0 ? [] : [t('effects:consumerPauseLeft', { left: formatDuration(left) })]),
    ...paused,
  ];
}

function describeReset(t: Translate, { to, before }: EffectOf<'consumerResets'>): readonly string[] {
  if (to === null || before === null) return [];
  return [
    t('effects:consumerReset', { to: String(to) }),
    t('effects:consumerResetBefore', {
      delivered: String(before.delivered.streamSeq),
      floor: String(before.ackFloor.streamSeq),
      ackPending: formatCount(before.ackPending),
    }),
  ];
}

function describeUnpin(t: Translate, command: Command, effect: EffectOf<'consumerUnpins'>): readonly string[] {
  if (command.kind !== 'consumerUnpin' || effect.client === null) return [];
  const pin = { group: literal(command.group), client: literal(shorten(effect.client, maxValueLength)) };
  return [
    effect.since === null
      ? t('effects:consumerUnpin', pin)
      : t('effects:consumerUnpinSince', { ...pin, since: formatMoment(effect.since) }),
  ];
}
