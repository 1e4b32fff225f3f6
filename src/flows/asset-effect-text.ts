import type { AssetEffect } from '#domain/actions/commands/asset-commands.ts';
import type { Command, Effect, Plan } from '#domain/actions/commands/command.ts';
import { add, compare } from '#domain/base/count.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { ConfigChange, ConfigProblem } from '#domain/config/schema/compare-config.ts';
import { formatBytes, formatCount, formatDuration } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#ui/translate.ts';
import { narrowingOf, type Dependents } from './plan/dependents.ts';
import type { Answer, PlanText } from './plan/plan-text.ts';

/** Maximum names listed in a risk, and in the answer to a question; the rest are counted. */
const [maxAtRisk, maxNamesShown] = [12, 5];
/** Maximum characters shown of one value. */
const maxValueLength = 120;

type EffectOf<Kind extends Effect['kind']> = Extract<Effect, { readonly kind: Kind }>;

/** Describes the effect of a stream or consumer command. */
export function describeAssetEffect(
  t: Translate,
  { command, removes }: Plan,
  effect: AssetEffect,
  dependents: Dependents,
): PlanText {
  switch (effect.kind) {
    case 'streamComes':
      return {
        changes: effect.replicas > 0 ? [t('effects:streamCreate', { count: effect.replicas })] : [],
        risks: describeProblems(t, effect.problems),
        details:
          effect.candidates.length > 0
            ? [t('effects:streamPlaced', { candidates: nameList(t, effect.candidates, maxAtRisk) })]
            : [],
      };
    case 'streamChanges':
      return describeStreamUpdate(t, effect, removes, dependents);
    case 'messagesGo':
      return describePurge(t, effect, removes, dependents);
    case 'messageGoes':
      return describeMessageDelete(t, command, effect, dependents);
    case 'consumerComes':
      return { changes: [t('effects:consumerCreate')], risks: describeProblems(t, effect.problems) };
    case 'consumerChanges':
      return { ...describeChanges(t, effect), clients: [t('effects:consumerUpdate')] };
    case 'consumerGoes':
      return describeConsumerDelete(t, effect, removes);
    case 'consumerPauses':
      return describePause(t, command, effect);
    case 'consumerResets':
      return describeReset(t, effect);
    case 'consumerUnpins':
      return describeUnpin(t, command, effect);
  }
}

function describeProblems(t: Translate, problems: readonly ConfigProblem[]): readonly string[] {
  if (problems.length === 0) return [];
  const fields = [...new Set(problems.map(({ field }) => field))].filter((field) => field !== '');
  return fields.length === 0
    ? [t('effects:notJson')]
    : [t('effects:problems', { fields: nameList(t, fields, maxAtRisk) })];
}

function describeChanges(
  t: Translate,
  { changes, problems }: { readonly changes: readonly ConfigChange[]; readonly problems: readonly ConfigProblem[] },
) {
  const finals = changes.filter(({ isFinal }) => isFinal).map(({ field }) => field);
  return {
    changes: changes.length > 0 ? [t('effects:settings', { count: changes.length })] : [],
    risks: [
      ...describeProblems(t, problems),
      ...(finals.length > 0 ? [t('effects:final', { fields: nameList(t, finals, maxAtRisk) })] : []),
    ],
  };
}

/** Names the mirrors and sources that will get no more messages. */
export function describeCutOff(t: Translate, copies: readonly string[]): readonly string[] {
  return copies.length > 0
    ? [t('effects:cutOff', { count: copies.length, streams: nameList(t, copies, maxAtRisk) })]
    : [];
}

/** Fewer replicas discard some, and so may a new placement. */
export function discardsByUpdate({ moves, changes }: EffectOf<'streamChanges'>): boolean {
  return (
    moves &&
    changes.some(
      ({ field, before, after }) =>
        field === 'placement' || (field === 'num_replicas' && Number(after ?? 1) < Number(before ?? 1)),
    )
  );
}

export function leavesOne({ changes }: EffectOf<'streamChanges'>): boolean {
  return changes.some(
    ({ field, before, after }) => field === 'num_replicas' && Number(before ?? 1) > 1 && Number(after ?? 1) <= 1,
  );
}

function describeStreamUpdate(
  t: Translate,
  effect: EffectOf<'streamChanges'>,
  removes: Removal | undefined,
  dependents: Dependents,
): PlanText {
  const text = describeNewSettings(t, effect, dependents);
  const discards = discardsByUpdate(effect);
  const consumers = consumersText(t, null, dependents);
  const isMissed = removes !== undefined && dependents.consumers?.length !== 0;
  return {
    ...(discards && leavesOne(effect) && { loss: singleReplicaLoss(t) }),
    ...text,
    removed: [...(discards ? [t('effects:leftReplicas')] : []), ...(removes ? describeKept(t, dependents) : [])],
    clients: [...(text.clients ?? []), ...(isMissed ? [t('effects:purgeConsumers', { consumers })] : [])],
  };
}

export function singleReplicaLoss(t: Translate): Answer {
  return { tone: 'warn', title: t('effects:leavesOne'), more: [t('effects:singleReplica')] };
}

function describeNewSettings(t: Translate, effect: EffectOf<'streamChanges'>, dependents: Dependents): PlanText {
  const { changes, risks } = describeChanges(t, effect);
  const { dropped, unsourced, starved } = narrowingOf(effect.changes, dependents);
  const { copies } = dependents;
  const all = [...changes, ...(effect.moves ? [t('effects:moves')] : [])];
  if (effect.seals)
    return {
      loss: { tone: 'warn', title: t('effects:seal.final'), more: [t('effects:sealed')] },
      changes: all,
      clients: [t('effects:publishersFail')],
      risks: [...describeProblems(t, effect.problems), ...describeCutOff(t, copies)],
    };
  if (dropped.length + unsourced.length === 0) return { changes: all, risks };
  return {
    changes: all,
    clients: [
      ...(dropped.length > 0 ? [t('effects:dropped', { subjects: nameList(t, dropped, maxNamesShown) })] : []),
      ...(unsourced.length > 0 ? [t('effects:unsourced', { streams: nameList(t, unsourced, maxNamesShown) })] : []),
    ],
    risks: [
      ...risks,
      ...(starved === undefined && dropped.length > 0 ? [t('effects:starvedUnknown')] : []),
      ...(starved?.length
        ? [t('effects:starved', { count: starved.length, consumers: nameList(t, starved, maxAtRisk) })]
        : []),
      ...(copies.length > 0 ? [t('effects:copiesGetLess', { streams: nameList(t, copies, maxAtRisk) })] : []),
    ],
  };
}

/** Their names, or their number while not all of them have been read. */
function consumersText(t: Translate, count: number | null, { consumers }: Dependents, isMore = false): string {
  const names = consumers?.map(({ name }) => name) ?? [];
  if (names.length > 0 && names.length >= (count ?? 0)) return nameList(t, names, maxNamesShown);
  return `${isMore ? '≥ ' : ''}${formatCount(count)}`;
}

export function describeStreamDelete(t: Translate, effect: EffectOf<'streamGoes'>, dependents: Dependents): PlanText {
  const { messages, bytes, consumers, moreConsumers, unseen } = effect;
  return {
    loss: {
      tone: 'crit',
      title:
        messages === null
          ? t('removal:uncounted')
          : t('effects:deletesAll', { count: messages, bytes: formatBytes(bytes) }),
      more: [t('effects:onlyBackup'), ...(unseen ? [t('effects:unseen')] : [])],
    },
    removed: [t('effects:streamDelete', { consumers: consumersText(t, consumers, dependents, moreConsumers) })],
    clients: [t('effects:publishersFail'), t('effects:consumersEnd')],
    risks: describeCutOff(t, dependents.copies),
  };
}

function describePurge(
  t: Translate,
  { before, consumers }: EffectOf<'messagesGo'>,
  removes: Removal | undefined,
  dependents: Dependents,
): PlanText {
  if (before === null) return {};
  const { atLeast, atMost } = removes ?? { atLeast: 0, atMost: 0 };
  const counts = { count: atMost ?? before.messages, of: formatCount(before.messages) };
  return {
    loss: {
      tone: removes === undefined ? 'ok' : 'crit',
      title: t(atLeast === atMost ? 'effects:purge' : 'effects:purgeAtMost', counts),
    },
    changes: [t('effects:purgeThen')],
    removed: [t('effects:purged'), ...describeKept(t, dependents)],
    clients: consumers ? [t('effects:purgeConsumers', { consumers: consumersText(t, consumers, dependents) })] : [],
  };
}

function describeKept(t: Translate, { copies }: Dependents): readonly string[] {
  return copies.length > 0 ? [t('effects:copiesKeep', { streams: nameList(t, copies, maxNamesShown) })] : [];
}

function describeMessageDelete(
  t: Translate,
  command: Command,
  { message }: EffectOf<'messageGoes'>,
  dependents: Dependents,
): PlanText {
  if (message === null || command.kind !== 'messageDelete') return {};
  const time = formatExact(Date.parse(message.time));
  return {
    removed: [
      t('effects:message', { subject: fullName(message.subject), time, bytes: formatBytes(message.bytes) }),
      t(command.erase ? 'effects:messageErase' : 'effects:messageKeep'),
      ...describeKept(t, dependents),
    ],
    clients: dependents.consumers?.length === 0 ? [] : [t('effects:messageConsumers')],
  };
}

function describeConsumerDelete(
  t: Translate,
  effect: EffectOf<'consumerGoes'>,
  removes: Removal | undefined,
): PlanText {
  const { ackPending, pending, waiting, isBound } = effect;
  const counts = { ackPending: formatCount(ackPending), pending: formatCount(pending), waiting: formatCount(waiting) };
  return {
    loss: removes ? undefined : { tone: 'warn', title: t('effects:losesPosition'), more: [t('effects:messagesStay')] },
    removed: [
      t('effects:consumerDelete'),
      ackPending === null ? t('effects:consumerUnread') : t('effects:consumerDeleteCounts', counts),
    ],
    clients: [...(isBound ? [t('effects:consumerBound')] : []), t('effects:consumerRecreated')],
  };
}

function describePause(t: Translate, command: Command, effect: EffectOf<'consumerPauses'>): PlanText {
  if (command.kind !== 'consumerPause') return {};
  const { pausedUntil, left, pending } = effect;
  const paused = pausedUntil === null ? [] : [t('effects:consumerPausedUntil', { until: formatMoment(pausedUntil) })];
  if (command.until === null)
    return { changes: [...paused, t('effects:consumerResume', { pending: formatCount(pending) })] };
  return {
    changes: [
      t('effects:consumerPause', { until: formatExact(command.until) }),
      ...(left === null || left <= 0 ? [] : [t('effects:consumerPauseLeft', { left: formatDuration(left) })]),
      ...paused,
    ],
    clients: [t('effects:pausedClients')],
  };
}

function describeReset(t: Translate, { to, before }: EffectOf<'consumerResets'>): PlanText {
  if (to === null || before === null) return {};
  const passes = ({ streamSeq }: typeof before.ackFloor) => compare(to, add(streamSeq, 1)) > 0;
  const skips = passes(before.ackPending === 0 ? before.delivered : before.ackFloor);
  return {
    loss: skips ? { tone: 'warn', title: t('effects:resetSkips', { to: String(to) }) } : undefined,
    changes: [
      t('effects:consumerReset', { to: String(to) }),
      t('effects:consumerResetBefore', {
        delivered: String(before.delivered.streamSeq),
        floor: String(before.ackFloor.streamSeq),
        ackPending: formatCount(before.ackPending),
      }),
    ],
    clients: [
      ...(skips ? [t('effects:resetSkipped')] : []),
      ...(compare(to, before.delivered.streamSeq) <= 0 ? [t('effects:resetClients')] : []),
    ],
  };
}

function describeUnpin(t: Translate, command: Command, effect: EffectOf<'consumerUnpins'>): PlanText {
  if (command.kind !== 'consumerUnpin' || effect.client === null) return {};
  const pin = { group: literal(command.group), client: literal(shorten(effect.client, maxValueLength)) };
  return {
    changes: [
      effect.since === null
        ? t('effects:consumerUnpin', pin)
        : t('effects:consumerUnpinSince', { ...pin, since: formatMoment(effect.since) }),
    ],
    clients: [t('effects:nextPinned')],
  };
}
