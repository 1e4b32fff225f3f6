import { unloadedAccountsMarker, type Plan } from '#domain/actions/commands/command.ts';
import { type ServerName } from '#domain/base/ids.ts';
import { isLeafNode } from '#domain/cluster/model/client-list.ts';
import { formatBytes, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { nameList } from '#text/name-list.ts';
import type { Translate } from '#ui/translate.ts';
import { targetText } from '#widgets/command-text.ts';
import { describeAssetEffect, describeStreamDelete, discardsByUpdate, singleReplicaLoss } from './asset-effect-text.ts';
import type { Dependents } from './plan/dependents.ts';
import type { Answer, PlanText } from './plan/plan-text.ts';
import { describeLostPositions, describeRemoval, describeSideEffect } from './removal-text.ts';

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 5;

type EffectOf<Kind> = Extract<Plan['effect'], { readonly kind: Kind }>;

/** Describes what a command will do. */
export function describeEffect(
  t: Translate,
  plan: Plan,
  nameOf: (account: string) => string,
  dependents: Dependents,
): PlanText {
  const own = describeOwnEffect(t, plan, nameOf, dependents);
  const { changes = [], removed = [], risks = [], details = [] } = own;
  return {
    ...own,
    loss: lossOf(t, plan, own.loss),
    isByCounts: discardsReplica(plan.effect),
    changes: [...(plan.backsUp && plan.permit.kind === 'allowed' ? [t('moves:backup.first')] : []), ...changes],
    removed: describeSideEffect(t, plan).length > 0 ? [t('removal:stored'), ...removed] : removed,
    risks: [...describeLostPositions(t, [plan]), ...(plan.detour ? [t('moves:detour.risk')] : []), ...risks],
    details: [...(plan.detour ? [t('moves:detour.how')] : []), ...details],
  };
}

export function discardsReplica(effect: Plan['effect']): boolean {
  if (effect.kind === 'streamChanges') return discardsByUpdate(effect);
  return effect.kind === 'copyGoes' || (effect.kind === 'replicasChange' && effect.to < effect.from);
}

/** Whatever its kind, a plan that removes messages begins with that. */
function lossOf(t: Translate, plan: Plan, own: Answer | undefined): Answer | undefined {
  const { removes, effect } = plan;
  const isUncompared = discardsReplica(effect) && plan.isByLeader;
  if (removes === undefined)
    return own ?? (isUncompared ? { tone: 'unknown', title: t('effects:notCompared') } : undefined);
  const sideEffect = describeSideEffect(t, plan);
  const counted = sideEffect.length > 0 || own?.tone === 'crit' ? sideEffect : [describeRemoval(t, removes)];
  const [title = '', ...more] = [...counted, ...(own ? [own.title, ...(own.more ?? [])] : [])];
  return { tone: 'crit', title, more: removes.isRising ? [...more, t('removal:rising')] : more };
}

function describeOwnEffect(
  t: Translate,
  plan: Plan,
  nameOf: (account: string) => string,
  dependents: Dependents,
): PlanText {
  const { command, basis, effect } = plan;
  switch (effect.kind) {
    case 'leaderChanges': {
      const { mayElect = [] } = effect;
      const all = [...effect.candidates, ...mayElect.map(({ server }) => server)];
      if (basis.leader === null || all.length === 0 || !isStepDown(command)) return {};
      const named = effect.chosen ?? command.preferred;
      const candidates = named === null ? nameList(t, all, maxNamesShown, 'or') : literal(named);
      return {
        changes: [t(`effects:${command.kind}`, { leader: literal(basis.leader), candidates })],
        clients: [t(`effects:election.${command.kind}`)],
        risks: mayElect.map(({ server, why }) =>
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
      return describeClientAction(t, command, effect, nameOf);
    case 'quorumLowers':
      return describeRescue(t, effect);
    case 'configReloads':
      return {
        changes: [t('effects:serverReload', { server: literal(effect.server) }), t('effects:reloadCheck')],
        clients: [t('effects:reloadClients')],
      };
    case 'serverEmpties':
      return {
        changes: [t('effects:serverEvacuate', { count: effect.streams })],
        removed: [t('effects:replicasOn', { server: literal(effect.server) })],
        clients: [t('effects:leadersMove')],
      };
    case 'streamGoes':
      return describeStreamDelete(t, effect, dependents);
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
      return describeAssetEffect(t, plan, effect, dependents);
    case 'changeEnds':
      return {
        changes: [
          t('effects:streamCancelMove'),
          ...(effect.status === null ? [] : [t('effects:status', { status: literal(effect.status) })]),
        ],
        removed: [t('effects:newReplicas')],
      };
  }
}

function describeReplicaMove(t: Translate, command: Plan['command'], effect: EffectOf<'copyGoes'>): PlanText {
  if ((command.kind !== 'streamMove' && command.kind !== 'streamPeerRemove') || effect.candidates.length === 0)
    return {};
  const server = literal(effect.from);
  const isMove = command.kind === 'streamMove';
  return {
    changes: [
      t(`effects:${command.kind}`, {
        candidates: nameList(t, effect.candidates, maxNamesShown, 'or'),
        left: nameList(t, effect.left, maxNamesShown),
      }),
      t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
    ],
    removed: [t(isMove ? 'effects:movedReplica' : 'effects:removedReplica', { server })],
    clients: [t(effect.leads ? 'effects:moveLeader' : 'effects:staysAvailable')],
    risks: isMove ? [] : [t('effects:peerRemoveWarning'), t('effects:consumersReset')],
    details: [
      ...(effect.candidates.length > 1 ? [t('effects:choice')] : []),
      ...(isMove && command.tag !== undefined ? [t('moves:tagged', { tag: literal(command.tag) })] : []),
    ],
  };
}

function describeServerRemove(t: Translate, effect: EffectOf<'serverGoes'>): PlanText {
  const { target, before, after, rebuilt, short, lost, unknownAccounts } = effect;
  const server = literal(targetText(target));
  const unread = unknownAccounts.filter((name) => name !== unloadedAccountsMarker);
  const more = [
    ...(lost.length > 0 ? [t('effects:lost', { count: lost.length })] : []),
    ...(unread.length > 0 ? [t('effects:unknownAccounts', { accounts: formatList(unread.map(literal)) })] : []),
    ...(unread.length < unknownAccounts.length
      ? [t('effects:notLoaded', { all: literal(unloadedAccountsMarker) })]
      : []),
  ];
  const title = lost.length > 0 ? t('effects:losesStreams', { count: lost.length }) : t('removal:uncounted');
  return {
    loss: more.length > 0 ? { tone: 'crit', title, more } : undefined,
    changes: [
      t('effects:serverRemove', { server }),
      t('effects:metaQuorum', { of0: before.of, need0: before.need, of: after.of, need: after.need }),
      ...(rebuilt > short || rebuilt + more.length === 0 ? [t('effects:rebuilt', { count: rebuilt - short })] : []),
    ],
    removed: rebuilt + more.length > 0 ? [t('effects:replicasOn', { server })] : [],
    risks: [
      ...(short > 0 ? [t('effects:underReplicated', { count: short })] : []),
      t('effects:serverRemoveWarning'),
      ...(rebuilt > 0 ? [t('effects:consumersReset')] : []),
    ],
  };
}

function describeScale(t: Translate, effect: EffectOf<'replicasChange'>): PlanText {
  const { from, to, after, present, candidates } = effect;
  if (from === to || from === 0) return {};
  const isUp = to > from;
  const count = isUp ? to - present.length : Math.max(present.length - to, 0);
  const isPlaced = isUp && candidates.length > 0;
  return {
    loss: to === 1 ? singleReplicaLoss(t) : undefined,
    changes: [
      ...(isPlaced
        ? [
            t('effects:scaleUp', { count, candidates: nameList(t, candidates, maxNamesShown, 'comma') }),
            t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
          ]
        : []),
      t('effects:quorum', { of: after.of, count: after.of - after.need }),
      ...(to % 2 === 0 ? [t('effects:noGain', { of: to, less: to - 1 })] : []),
    ],
    removed: isUp ? [] : [t('effects:scaleDown', { count, present: nameList(t, present, maxNamesShown) })],
    clients: [t('effects:staysAvailable')],
    details: isPlaced ? [t('effects:choice')] : [],
  };
}

function describeRescue(t: Translate, effect: EffectOf<'quorumLowers'>): PlanText {
  const { missing, before, need, leaderless } = effect;
  if (effect.survivors.length === 0) return {};
  const unidentified = Math.max(before.of - effect.survivors.length - missing.length, 0);
  const survivors = nameList(t, effect.survivors, maxNamesShown);
  const isLower = need < before.need;
  return {
    loss: {
      tone: 'crit',
      title: t('effects:canLoseData'),
      more: [
        ...splitBrainWarning(t, missing.map(literal), unidentified),
        ...(isLower ? [] : [t('effects:emptyVotesLoss')]),
      ],
    },
    changes: [
      ...(leaderless === null ? [] : [t('effects:leaderless', { duration: formatDuration(leaderless) })]),
      isLower
        ? t('effects:metaRescue', { survivors, need, need0: before.need, of0: before.of })
        : t('effects:emptyVotes', { survivors, need }),
    ],
    risks: [t('effects:rescueThen')],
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
  { client, server }: EffectOf<'clientGoes'>,
  nameOf: (account: string) => string,
): PlanText {
  if (client === null || (command.kind !== 'clientNudge' && command.kind !== 'clientClose')) return {};
  const texts = {
    client: literal(client.name ?? `#${String(client.cid)}`),
    user: literal(client.user ?? unknownText),
    account: literal(client.account === null ? unknownText : nameOf(client.account)),
    server: literal(server),
  };
  const isLeaf = isLeafNode(client);
  return {
    changes: [t(isLeaf ? 'effects:leafNode' : 'effects:client', texts), t(`effects:${command.kind}`)],
    clients: [t(isLeaf ? 'effects:leafNodeClose' : `effects:reconnects.${command.kind}`)],
  };
}

function isStepDown(
  command: Plan['command'],
): command is Extract<Plan['command'], { readonly preferred: ServerName | null }> {
  return 'preferred' in command;
}
