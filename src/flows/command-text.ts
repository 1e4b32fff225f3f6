import { unloadedAccountsMarker, type Outcome, type Plan } from '../domain/actions/commands/command';
import { subjectOf } from '../domain/actions/commands/subject';
import { streamPlace, type ServerName } from '../domain/base/ids';
import type { OpError } from '../domain/session/access/errors';
import type { Result } from '../lib/result';
import { isLeafNode } from '../domain/cluster/model/client-list';
import { formatList } from '../ui/locale';
import type { Tone } from '../ui/tone';
import type { Translate } from '../ui/translate';
import { describeOutcome, targetText } from '../widgets/command-text';
import { formatBytes, formatCount, formatDuration, unknownText } from '../widgets/format';
import { literal } from '../widgets/literal';
import { describeServiceRefusal } from '../widgets/service-refusal';
import { describeAssetEffect, losesMessages } from './asset-effect-text';
import { nameList } from './name-list';

/** Maximum names listed; the rest are counted. */
const maxNamesShown = 6;

/** What the confirm button names: the command's subject, or the part of it that changes. `null`: no leader is known. */
export function commandTargetName({ command, basis }: Pick<Plan, 'command' | 'basis'>): string | null {
  if ('preferred' in command || command.kind === 'streamCancelMove' || command.kind === 'metaRescue')
    return basis.leader;
  if (command.kind === 'streamPeerRemove') return command.server;
  if (command.kind === 'streamMove') return command.from;
  if (command.kind === 'streamScale') return String(command.replicas);
  if (command.kind === 'messageDelete') return String(command.sequence);
  return subjectOf(command).names.at(-1) ?? null;
}

/** Returns the text that the user must type to confirm; `null` if none. */
export function confirmationText({ command, effect, basis }: Plan): string | null {
  if (effect.kind === 'quorumLowers') return effect.cluster;
  if (command.kind === 'streamScale') return command.replicas === 1 ? streamPlace(command.stream).name : null;
  if (command.kind === 'streamDelete') return streamPlace(command.stream).name;
  if (command.kind === 'streamPeerRemove') return command.server;
  if (losesMessages(command, effect)) return commandTargetName({ command, basis });
  if (command.kind !== 'serverRemove' || effect.kind !== 'serverGoes') return null;
  const name = targetText(command.target);
  return effect.lost.length === 0 ? name : `${name} ${String(effect.lost.length)}`;
}

/** Describes a command's effect, one sentence per entry. */
export function describeEffect(
  t: Translate,
  { command, basis, effect }: Plan,
  nameOf: (account: string) => string,
): readonly string[] {
  switch (effect.kind) {
    case 'leaderChanges': {
      if (basis.leader === null || effect.candidates.length === 0 || !isStepDown(command)) return [];
      const candidates =
        command.preferred === null ? nameList(t, effect.candidates, maxNamesShown, 'or') : literal(command.preferred);
      return [t(`effects:${command.kind}`, { leader: literal(basis.leader), candidates })];
    }
    case 'copyGoes': {
      if ((command.kind !== 'streamMove' && command.kind !== 'streamPeerRemove') || effect.candidates.length === 0)
        return [];
      const server = literal(effect.from);
      const texts = {
        server,
        candidates: nameList(t, effect.candidates, maxNamesShown, 'or'),
        left: nameList(t, effect.left, maxNamesShown),
      };
      return [
        t(`effects:${command.kind}`, texts),
        ...(effect.leads ? [t('effects:moveLeader')] : []),
        t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
        t('effects:choice'),
        ...(command.kind === 'streamMove' && command.tag !== undefined
          ? [t('moves:tagged', { tag: literal(command.tag) })]
          : []),
        ...(command.kind === 'streamPeerRemove' ? [t('effects:consumersReset'), t('effects:peerRemoveWarning')] : []),
      ];
    }
    case 'serverGoes':
      return describeServerRemove(t, effect);
    case 'replicasChange':
      return describeScale(t, effect);
    case 'clientGoes':
      return describeClientAction(t, command, effect, nameOf);
    case 'quorumLowers':
      return describeRescue(t, effect);
    case 'configReloads':
      return [t('effects:serverReload', { server: literal(effect.server) }), t('effects:reloadCheck')];
    case 'serverEmpties':
      return [t('effects:serverEvacuate', { server: literal(effect.server), count: effect.streams })];
    case 'streamGoes':
      return [
        t('effects:streamDelete', {
          messages: formatCount(effect.messages),
          bytes: formatBytes(effect.bytes),
          consumers: `${effect.moreConsumers ? '≥ ' : ''}${formatCount(effect.consumers)}`,
        }),
        ...(effect.unseen ? [t('effects:unseen')] : []),
      ];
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
      return describeAssetEffect(t, command, effect);
    case 'changeEnds':
      return [
        t('effects:streamCancelMove'),
        ...(effect.status === null ? [] : [t('effects:status', { status: literal(effect.status) })]),
      ];
  }
}

function describeServerRemove(
  t: Translate,
  effect: Extract<Plan['effect'], { kind: 'serverGoes' }>,
): readonly string[] {
  const { target, before, after, rebuilt, short, lost, unknownAccounts } = effect;
  const sizes = { of0: before.of, need0: before.need, of: after.of, need: after.need };
  const unread = unknownAccounts.filter((name) => name !== unloadedAccountsMarker);
  return [
    t('effects:serverRemove', { server: literal(targetText(target)), ...sizes }),
    t('effects:serverRemoveWarning'),
    // Report zero only if no other streams could be affected.
    ...(rebuilt + lost.length + unknownAccounts.length === 0 || rebuilt > 0
      ? [t('effects:rebuilt', { count: rebuilt })]
      : []),
    ...(short > 0 ? [t('effects:underReplicated', { count: short })] : []),
    ...(rebuilt > 0 ? [t('effects:consumersReset')] : []),
    ...(lost.length > 0 ? [t('effects:lost', { count: lost.length })] : []),
    ...(unread.length > 0 ? [t('effects:unknownAccounts', { accounts: formatList(unread.map(literal)) })] : []),
    ...(unread.length < unknownAccounts.length
      ? [t('effects:notLoaded', { all: literal(unloadedAccountsMarker) })]
      : []),
  ];
}

function describeScale(t: Translate, effect: Extract<Plan['effect'], { kind: 'replicasChange' }>): readonly string[] {
  const { from, to, before, after, present, candidates } = effect;
  if (from === to || from === 0) return [];
  const more = to > from;
  const count = more ? to - present.length : Math.max(present.length - to, 0);
  const sizes = { of: after.of, need: after.need, of0: before.of, need0: before.need };
  return [
    ...(more && candidates.length > 0
      ? [
          t('effects:scaleUp', { count, candidates: nameList(t, candidates, maxNamesShown, 'comma') }),
          t('effects:amount', { messages: formatCount(effect.messages), bytes: formatBytes(effect.bytes) }),
          t('effects:choice'),
        ]
      : []),
    ...(more ? [] : [t('effects:scaleDown', { count, present: nameList(t, present, maxNamesShown) })]),
    to === 1 ? t('effects:singleReplica') : t('effects:quorum', { ...sizes, count: after.of - after.need }),
    ...(to % 2 === 0 ? [t('effects:noGain', { of: to, less: to - 1 })] : []),
    t('effects:onlyReplicas'),
  ];
}

function describeRescue(t: Translate, effect: Extract<Plan['effect'], { kind: 'quorumLowers' }>): readonly string[] {
  const { survivors, missing, before, need, leaderless } = effect;
  if (survivors.length === 0) return [];
  const unidentified = Math.max(before.of - survivors.length - missing.length, 0);
  const isLower = need < before.need;
  return [
    isLower
      ? t('effects:metaRescue', {
          survivors: nameList(t, survivors, maxNamesShown),
          need,
          need0: before.need,
          of0: before.of,
        })
      : t('effects:emptyVotes', { survivors: nameList(t, survivors, maxNamesShown), need }),
    ...splitBrainWarning(t, missing.map(literal), unidentified),
    t(isLower ? 'effects:rescueThen' : 'effects:emptyVotesThen'),
    ...(leaderless === null ? [] : [t('effects:leaderless', { duration: formatDuration(leaderless) })]),
  ];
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

/** Describes an outcome: the notice's tone, its text, and the state that tests and tools read. */
export function describeCommandResult(
  t: Translate,
  answer: Result<Outcome, OpError>,
): { readonly tone: Tone; readonly text: string; readonly state: string } {
  if (!answer.ok)
    return {
      tone: 'unknown',
      text: describeServiceRefusal(t, answer.error) ?? t('actions:workerLost'),
      state: answer.error.code,
    };
  return { ...describeOutcome(t, answer.value), state: answer.value.kind };
}

/** Describes the peers' responses to a rescue, and the required next step if any of them accepted it. */
export function describeRescueResponses(t: Translate, outcome: Outcome): readonly string[] {
  const responses = outcome.kind === 'aborted' ? [] : (outcome.rescue ?? []);
  const refused = responses.flatMap(({ server, refused: why }) =>
    why === null ? [] : [t('effects:rescue.refused', { server: literal(server), description: literal(why) })],
  );
  return responses.length > refused.length ? [...refused, t('effects:rescue.remove')] : refused;
}
