import { unloadedAccountsMarker, type Plan } from '#domain/actions/commands/command.ts';
import { type ServerName } from '#domain/base/ids.ts';
import { isLeafNode } from '#domain/cluster/model/client-list.ts';
import { formatBytes, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import { targetText } from '#widgets/command-text.ts';
import { describeAssetEffect } from './asset-effect-text.ts';
import type { Consequences } from './consequences.ts';
import { describeLostPositions, describeSideEffect } from './removal-text.ts';
import { nameList } from '#text/name-list.ts';

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 6;

/** Describes what a command will do. */
export function describeEffect(t: Translate, plan: Plan, nameOf: (account: string) => string): Consequences {
  const { lost = [], risk = [], ...rest } = describeOwnEffect(t, plan, nameOf);
  return {
    ...rest,
    lost: [...describeSideEffect(t, plan), ...lost, ...(plan.removes?.isRising ? [t('removal:rising')] : [])],
    risk: [...describeLostPositions(t, [plan]), ...risk],
  };
}

function describeOwnEffect(t: Translate, plan: Plan, nameOf: (account: string) => string): Consequences {
  const { command, basis, effect } = plan;
  switch (effect.kind) {
    case 'leaderChanges': {
      const { mayElect = [] } = effect;
      const all = [...effect.candidates, ...mayElect.map(({ server }) => server)];
      if (basis.leader === null || all.length === 0 || !isStepDown(command)) return {};
      const named = effect.chosen ?? command.preferred;
      const candidates = named === null ? nameList(t, all, maxNamesShown, 'or') : literal(named);
      return {
        unavailable: [t(`effects:election.${command.kind}`)],
        change: [t(`effects:${command.kind}`, { leader: literal(basis.leader), candidates })],
        risk: mayElect.map(({ server, why }) =>
          t(`effects:mayElect.${why === 'catchingUp' ? 'behind' : why}`, { server: literal(server) }),
        ),
      };
    }
    case 'copyGoes':
      return describeReplicaMove(t, command, effect);
    case 'serverGoes':
      return describeServerRemove(t, effect);
    case 'replicasChange':
      return describeScale(t, effect);
    case 'clientGoes':
      return { change: describeClientAction(t, command, effect, nameOf) };
    case 'quorumLowers':
      return describeRescue(t, effect);
    case 'configReloads':
      return { change: [t('effects:serverReload', { server: literal(effect.server) }), t('effects:reloadCheck')] };
    case 'serverEmpties':
      return { change: [t('effects:serverEvacuate', { server: literal(effect.server), count: effect.streams })] };
    case 'streamGoes':
      return {
        lost: [
          t('effects:streamDelete', {
            messages: formatCount(effect.messages),
            bytes: formatBytes(effect.bytes),
            consumers: `${effect.moreConsumers ? '≥ ' : ''}${formatCount(effect.consumers)}`,
          }),
          ...(effect.unseen ? [t('effects:unseen')] : []),
        ],
      };
    case 'streamComes':
    case 'streamChanges':
    case 'messagesGo':
    case 'messageGoes':
    case 'consumerComes':
    case 'consumerChanges':
    case 'consumerGoes':
    case 'consumerPauses':
    case 'consumerResets':
    case 'consumerUnpins':
      return describeAssetEffect(t, plan, effect);
    case 'changeEnds':
      return {
        change: [
          t('effects:streamCancelMove'),
          ...(effect.status === null ? [] : [t('effects:status', { status: literal(effect.status) })]),
        ],
      };
  }
}

function describeReplicaMove(
  t: Translate,
  command: Plan['command'],
  effect: Extract<Plan['effect'], { kind: 'copyGoes' }>,
): Consequences {
  if ((command.kind !== 'streamMove' && command.kind !== 'streamPeerRemove') || effect.candidates.length === 0)
    return {};
  const texts = {
    server: literal(effect.from),
    candidates: nameList(t, effect.candidates, maxNamesShown, 'or'),
    left: nameList(t, effect.left, maxNamesShown),
  };
  return {
    unavailable: effect.leads ? [t('effects:moveLeader')] : [],
    ...(command.kind === 'streamPeerRemove' && {
      underReplicated: [t('effects:untilInSync')],
      risk: [t('effects:consumersReset'), t('effects:peerRemoveWarning')],
    }),
    change: [
      t(`effects:${command.kind}`, texts),
      t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
      ...(effect.candidates.length > 1 ? [t('effects:choice')] : []),
      ...(command.kind === 'streamMove' && command.tag !== undefined
        ? [t('moves:tagged', { tag: literal(command.tag) })]
        : []),
    ],
  };
}

function describeServerRemove(t: Translate, effect: Extract<Plan['effect'], { kind: 'serverGoes' }>): Consequences {
  const { target, before, after, rebuilt, short, lost, unknownAccounts } = effect;
  const sizes = { of0: before.of, need0: before.need, of: after.of, need: after.need };
  const unread = unknownAccounts.filter((name) => name !== unloadedAccountsMarker);
  return {
    lost: [
      ...(lost.length > 0 ? [t('effects:lost', { count: lost.length })] : []),
      ...(unread.length > 0 ? [t('effects:unknownAccounts', { accounts: formatList(unread.map(literal)) })] : []),
      ...(unread.length < unknownAccounts.length
        ? [t('effects:notLoaded', { all: literal(unloadedAccountsMarker) })]
        : []),
    ],
    underReplicated: [
      ...(short > 0 ? [t('effects:underReplicated', { count: short })] : []),
      ...(rebuilt > short ? [t('effects:rebuilt', { count: rebuilt - short })] : []),
    ],
    quorum: [t('effects:metaQuorum', sizes)],
    risk: [t('effects:serverRemoveWarning'), ...(rebuilt > 0 ? [t('effects:consumersReset')] : [])],
    change: [
      t('effects:serverRemove', { server: literal(targetText(target)) }),
      ...(rebuilt + lost.length + unknownAccounts.length === 0 ? [t('effects:rebuilt', { count: 0 })] : []),
    ],
  };
}

function describeScale(t: Translate, effect: Extract<Plan['effect'], { kind: 'replicasChange' }>): Consequences {
  const { from, to, before, after, present, candidates } = effect;
  if (from === to || from === 0) return {};
  const more = to > from;
  const count = more ? to - present.length : Math.max(present.length - to, 0);
  const sizes = { of: after.of, need: after.need, of0: before.of, need0: before.need };
  const change = [
    ...(more && candidates.length > 0
      ? [
          t('effects:scaleUp', { count, candidates: nameList(t, candidates, maxNamesShown, 'comma') }),
          t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
          t('effects:choice'),
        ]
      : []),
    ...(more ? [] : [t('effects:scaleDown', { count, present: nameList(t, present, maxNamesShown) })]),
    t('effects:onlyReplicas'),
  ];
  if (to === 1) return { risk: [t('effects:singleReplica')], change };
  const noGain = to % 2 === 0 ? [t('effects:noGain', { of: to, less: to - 1 })] : [];
  return { quorum: [t('effects:quorum', { ...sizes, count: after.of - after.need }), ...noGain], change };
}

function describeRescue(t: Translate, effect: Extract<Plan['effect'], { kind: 'quorumLowers' }>): Consequences {
  const { survivors, missing, before, need, leaderless } = effect;
  if (survivors.length === 0) return {};
  const unidentified = Math.max(before.of - survivors.length - missing.length, 0);
  const isLower = need < before.need;
  return {
    quorum: [
      isLower
        ? t('effects:metaRescue', {
            survivors: nameList(t, survivors, maxNamesShown),
            need,
            need0: before.need,
            of0: before.of,
          })
        : t('effects:emptyVotes', { survivors: nameList(t, survivors, maxNamesShown), need }),
      ...(leaderless === null ? [] : [t('effects:leaderless', { duration: formatDuration(leaderless) })]),
    ],
    risk: [
      ...splitBrainWarning(t, missing.map(literal), unidentified),
      t(isLower ? 'effects:rescueThen' : 'effects:emptyVotesThen'),
    ],
  };
}

/** The risk that a missing peer is still running. `count` is the number of missing peers whose names are unknown. */
function splitBrainWarning(t: Translate, names: readonly string[], count: number): readonly string[] {
  if (count === 0) return names.length === 0 ? [] : [t('effects:splitBrain', { missing: formatList(names, 'or') })];
  if (names.length === 0) return [t('effects:splitBrainUnidentified', { count })];
  return [t('effects:splitBrainMixed', { missing: formatList(names, 'comma'), count })];
}

function describeClientAction(
  t: Translate,
  command: Plan['command'],
  { client, server }: Extract<Plan['effect'], { kind: 'clientGoes' }>,
  nameOf: (account: string) => string,
): readonly string[] {
  if (client === null || (command.kind !== 'clientNudge' && command.kind !== 'clientClose')) return [];
  const texts = {
    client: literal(client.name ?? `#${String(client.cid)}`),
    user: literal(client.user ?? unknownText),
    account: literal(client.account === null ? unknownText : nameOf(client.account)),
    server: literal(server),
  };
  return isLeafNode(client)
    ? [t('effects:leafNode', texts), t('effects:leafNodeClose')]
    : [t('effects:client', texts), t(`effects:${command.kind}`)];
}

function isStepDown(
  command: Plan['command'],
): command is Extract<Plan['command'], { readonly preferred: ServerName | null }> {
  return 'preferred' in command;
}
